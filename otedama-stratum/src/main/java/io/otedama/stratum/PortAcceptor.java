package io.otedama.stratum;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelInitializer;
import io.otedama.security.AddressVerdict;
import io.otedama.security.GuardVerdict;
import io.otedama.stratum.transport.NewcomerLimit;
import io.otedama.stratum.transport.ProxyGate;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * Takes accepted connections of one port, each on its own event loop.
 *
 * <pre>
 *   accepted -- from a configured proxy --&gt; ProxyGate --\
 *            -- from anybody else -------------------------&gt; guard and gate, by the client's own address --&gt; ProtocolDetection
 * </pre>
 *
 * <p>Nothing is read of it before the {@link NewcomerLimit} says so.
 */
@Sharable
@SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of a connection that never was
final class PortAcceptor extends ChannelInitializer<Channel> {
    private final ProxyGate proxies;
    private final ProtocolStack stack;
    private final StratumPort port;
    private final NewcomerLimit newcomers;

    PortAcceptor(ProxyGate proxies, ProtocolStack stack, StratumPort port, NewcomerLimit newcomers) {
        this.proxies = proxies;
        this.stack = stack;
        this.port = port;
        this.newcomers = newcomers;
    }

    @Override
    protected void initChannel(Channel channel) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress from) || from.getAddress() == null) {
            channel.close(); // gone already
            return;
        }
        if (proxies.isProxy(from.getAddress())) {
            proxies.await(channel, from.getAddress(), this::admit);
        } else {
            admit(channel, from.getAddress());
        }
        newcomers.enter(channel);
    }

    /**
     * Lets a connection in, or closes it. Whatever serves it says {@code leave} to the gate when it ends.
     *
     * @param address of the client itself, also behind a proxy: what it is counted by
     */
    private void admit(Channel channel, InetAddress address) {
        GuardVerdict guarded = stack.terms().guard().admit(address);
        if (guarded != GuardVerdict.ADMITTED) {
            refuse(channel, address, guarded.name());
            return;
        }
        AddressVerdict verdict = stack.terms().gate().enter(address);
        if (verdict == AddressVerdict.ADMITTED) {
            channel.pipeline().addLast(new ProtocolDetection(stack, port, channel, address));
        } else {
            refuse(channel, address, verdict.name());
        }
    }

    private void refuse(Channel channel, InetAddress address, String reason) {
        stack.terms().metrics().refused.increment();
        String from = address.getHostAddress();
        stack.terms().log().warn(from + reason, "refused a connection from " + from + ": " + reason);
        channel.close();
    }
}
