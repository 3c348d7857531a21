package io.otedama.stratum.v2.message;

/**
 * The messages of extension 1, Extensions Negotiation. A response repeats its request's id.
 *
 * <pre>
 *   client                          server
 *     | RequestExtensions            |  -&gt; .Success | .Error | nothing: not known there
 *     |-----------------------------&gt;|
 * </pre>
 */
@SuppressWarnings("ArrayRecordComponent") // written or read once, never compared
public final class ExtensionMessages {
    /** Id of this extension. */
    public static final int ID = 1;

    private ExtensionMessages() {}

    /** Client to server, right after the setup: extensions that the client would use. */
    public record RequestExtensions(int requestId, int[] requestedExtensions) implements Message {}

    /** Server to client: the extensions that may be used. */
    public record RequestExtensionsSuccess(int requestId, int[] supportedExtensions) implements Message {}

    /**
     * Server to client: none of the requested extensions is supported, or a required one is missing.
     *
     * @param unsupportedExtensions of those that were asked for
     * @param requiredExtensions those that the server insists on
     */
    public record RequestExtensionsError(int requestId, int[] unsupportedExtensions, int[] requiredExtensions)
            implements Message {}
}
