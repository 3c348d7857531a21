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
     * Client to server, the first message of a connection: what the client speaks and who made it.
     *
     * @param protocol see Protocol
     * @param flags what the client needs: see SetupFlags
     * @param endpointHost name or address that the client dialled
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
     * @param usedVersion within what the client offered
     * @param flags what the server needs: see SetupFlags
     */
    public record SetupConnectionSuccess(int usedVersion, long flags) implements Message {}

    /**
     * Server to client, which then closes: the connection cannot be used.
     *
     * @param flags all that are not supported; 0 when the cause is another
     * @param errorCode see ErrorCodes; others may come and are only for the log
     */
    public record SetupConnectionError(long flags, String errorCode) implements Message {}

    /** Server to client: another endpoint answers for this channel; what extensions had agreed is void. */
    public record ChannelEndpointChanged(long channelId) implements Message {}

    /**
     * Server to client: come back there, and demand a certificate by the same authority.
     *
     * @param newHost empty: the same
     * @param newPort 0: the same
     */
    public record Reconnect(String newHost, int newPort) implements Message {}
}
