package io.otedama.stratum.v2.message;

import static io.otedama.stratum.v2.message.FieldType.U8;

/**
 * The messages common to all Stratum V2 subprotocols: connection setup and reconnection.
 *
 * <pre>
 *   client                        server
 *     | SetupConnection           |
 *     |--------------------------&gt;|
 *     |    .Success (or .Error)   |
 *     |&lt;--------------------------|
 *     |    Reconnect, ChannelEndpointChanged
 *     |&lt;--------------------------|
 * </pre>
 */
public final class CommonMessages {
    private CommonMessages() {}

    /**
     * Client to server, the first message of a connection: the client's protocol, version and device.
     *
     * @param protocol see Protocol
     * @param flags the features that the client requires; see SetupFlags
     * @param endpointHost name or address that the client connected to
     * @param vendor maker of the device
     * @param deviceId unique for the device, or empty
     */
    public record SetupConnection(
            @As(U8) int protocol,
            int minVersion,
            int maxVersion,
            long flags,
            String endpointHost,
            int endpointPort,
            String vendor,
            String hardwareVersion,
            String firmware,
            String deviceId)
            implements Message {}

    /**
     * Server to client: the connection may be used.
     *
     * @param usedVersion a version in the range that the client offered
     * @param flags the features that the server requires; see SetupFlags
     */
    public record SetupConnectionSuccess(int usedVersion, long flags) implements Message {}

    /**
     * Server to client: the setup failed, and the server closes the connection.
     *
     * @param flags the unsupported flags; 0 if the error has another cause
     * @param errorCode see ErrorCodes; unknown codes are only logged
     */
    public record SetupConnectionError(long flags, String errorCode) implements Message {}

    /** Server to client: the channel has a new endpoint, so negotiated extensions no longer apply. */
    public record ChannelEndpointChanged(long channelId) implements Message {}

    /**
     * Server to client: reconnect to this address, whose certificate must be signed by the same authority.
     *
     * @param newHost empty for the current host
     * @param newPort 0 for the current port
     */
    public record Reconnect(String newHost, int newPort) implements Message {}
}
