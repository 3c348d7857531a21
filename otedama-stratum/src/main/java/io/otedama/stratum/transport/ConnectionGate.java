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
    private final AddressCounter others;
    private final AddressCounter exempt;
    private final List<AddressRange> exemptNetworks;

    public ConnectionGate(StratumLimits limits, List<AddressRange> exemptNetworks) {
        this(limits.maxConnectionsPerAddress(), limits.maxConnections(), List.copyOf(exemptNetworks));
    }

    private ConnectionGate(int maxPerAddress, int maxTotal, List<AddressRange> exemptNetworks) {
        this.others = new AddressCounter(maxPerAddress, maxTotal);
        this.exempt = new AddressCounter(maxTotal, maxTotal);
        this.exemptNetworks = exemptNetworks;
    }

    /** A gate for what connections carry, with the same exempt networks; it counts from zero. */
    public ConnectionGate inside(int maxPerAddress, int maxTotal) {
        return new ConnectionGate(maxPerAddress, maxTotal, exemptNetworks);
    }

    /** Counts a connection that opens, unless a limit is met. */
    public AddressVerdict enter(InetAddress address) {
        return counterOf(address).acquire(address);
    }

    /** Closes a connection that is not admitted, and tells the operator. */
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of a connection that never was
    public static void refuse(Channel channel, InetAddress address, String reason, RepeatLog log) {
        String from = address.getHostAddress();
        log.warn(from + reason, "blocked a connection from " + from + ": " + reason);
        channel.close();
    }

    /** An admitted connection ended. */
    public void leave(InetAddress address) {
        counterOf(address).release(address);
    }

    /** True when more than half of the places are taken: those of the address, or all. */
    public boolean isCrowded(InetAddress address) {
        return counterOf(address).isCrowded(address);
    }

    /** Connections open now. */
    public int open() {
        return others.total() + exempt.total();
    }

    private AddressCounter counterOf(InetAddress address) {
        return exemptNetworks.stream().anyMatch(network -> network.contains(address)) ? exempt : others;
    }
}
