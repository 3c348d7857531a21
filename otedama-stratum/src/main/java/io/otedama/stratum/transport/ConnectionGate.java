package io.otedama.stratum.transport;

import io.netty.channel.Channel;
import io.otedama.security.AddressCounter;
import io.otedama.security.AddressRange;
import io.otedama.security.AddressVerdict;
import io.otedama.security.RepeatLog;
import java.net.InetAddress;
import java.util.List;

/**
 * Enforces the connection limits, per IP address and in total. Exempt networks have no per-address limit and a
 * separate total, so that a flood cannot lock the operator out. Thread-safe.
 */
public final class ConnectionGate {
    private final AddressCounter regular;
    private final AddressCounter exempt;
    private final List<AddressRange> exemptNetworks;

    public ConnectionGate(StratumLimits limits, List<AddressRange> exemptNetworks) {
        this(limits.maxConnectionsPerAddress(), limits.maxConnections(), List.copyOf(exemptNetworks));
    }

    private ConnectionGate(int maxPerAddress, int maxTotal, List<AddressRange> exemptNetworks) {
        this.regular = new AddressCounter(maxPerAddress, maxTotal);
        this.exempt = new AddressCounter(maxTotal, maxTotal);
        this.exemptNetworks = exemptNetworks;
    }

    /**
     * Returns a new gate with the same exempt networks and its own counters, for resources within connections, such as
     * channels.
     */
    public ConnectionGate newNestedGate(int maxPerAddress, int maxTotal) {
        return new ConnectionGate(maxPerAddress, maxTotal, exemptNetworks);
    }

    /** Counts a new connection, unless a limit has been reached. */
    public AddressVerdict enter(InetAddress address) {
        return counterOf(address).acquire(address);
    }

    /** Logs and closes a connection that is not admitted. */
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a rejected connection to close.
    public static void reject(Channel channel, InetAddress address, String reason, RepeatLog log) {
        String from = address.getHostAddress();
        log.warn(from + reason, "blocked a connection from " + from + ": " + reason);
        channel.close();
    }

    /** Releases the slot of an admitted connection that has closed. */
    public void leave(InetAddress address) {
        counterOf(address).release(address);
    }

    /** Returns whether more than half of the address's slots, or of all slots, are in use. */
    public boolean isCrowded(InetAddress address) {
        return counterOf(address).isCrowded(address);
    }

    /** Returns the number of open connections. */
    public int openCount() {
        return regular.total() + exempt.total();
    }

    private AddressCounter counterOf(InetAddress address) {
        return exemptNetworks.stream().anyMatch(network -> network.contains(address)) ? exempt : regular;
    }
}
