package io.otedama.stratum;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.otedama.internal.Threads;
import io.otedama.security.AddressRange;
import io.otedama.security.AddressVerdict;
import io.otedama.stratum.transport.ConnectionGate;
import io.otedama.stratum.transport.NewConnectionLimit;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/** Limits the {@link HeldConnections} of all ports together, and the pace at which they leave. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a connection that was never served to close.
final class WaitingRoom {
    private final ConnectionGate gate;
    private final Semaphore files;
    private final NewConnectionLimit pace;

    WaitingRoom(StratumConfig config, int spareFiles, List<EventLoop> loops) {
        // A load balancer's address stands for many miners.
        List<AddressRange> exempt = Stream.concat(config.exemptNetworks().stream(), config.proxies().stream())
                .map(AddressRange::parse)
                .toList();
        this.gate = new ConnectionGate(config.limits(), exempt);
        this.files = new Semaphore(spareFiles);
        this.pace = new NewConnectionLimit(loops);
    }

    /**
     * Returns false if the process cannot spare a new connection's file descriptor. Call on the accept thread, which may be
     * thousands of connections ahead of the event loops.
     */
    boolean reserveFile(Channel channel) {
        if (!files.tryAcquire()) {
            return false;
        }
        channel.closeFuture().addListener(closed -> files.release());
        return true;
    }

    /** Stops reading from a new connection, on its event loop. Returns false if there is no room for it. */
    boolean enter(Channel channel, InetAddress from) {
        if (gate.enter(from) != AddressVerdict.ADMITTED) {
            return false;
        }
        channel.closeFuture().addListener(closed -> gate.leave(from));
        channel.config().setAutoRead(false);
        channel.pipeline().addLast(new CloseOnError());
        return true;
    }

    /**
     * Runs {@code next} on the connection's event loop, unless it has closed. Connections leave no faster than a server starts to read
     * them, because it rejects those of a load balancer if too many PROXY headers are unread.
     */
    void leave(Channel channel, Runnable next) {
        Runnable onTurn = () -> {
            channel.pipeline().remove(CloseOnError.class);
            next.run();
        };
        Threads.offer(channel.eventLoop(), () -> pace.enter(channel, onTurn));
    }

    /** Without a handler, Netty logs a stack trace for each miner that resets its connection. */
    private static final class CloseOnError extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }
    }
}
