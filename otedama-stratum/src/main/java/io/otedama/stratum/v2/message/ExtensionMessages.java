package io.otedama.stratum.v2.message;

/**
 * The messages of extension 1, Extensions Negotiation. A response repeats its request's id.
 *
 * <pre>
 *   client                          server
 *     | RequestExtensions            |  -&gt; .Success | .Error | no response if unsupported
 *     |-----------------------------&gt;|
 * </pre>
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are written or read once, and never compared.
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
     * @param unsupportedExtensions the requested extensions that are not supported
     * @param requiredExtensions the extensions that the server requires
     */
    public record RequestExtensionsError(int requestId, int[] unsupportedExtensions, int[] requiredExtensions)
            implements Message {}
}
