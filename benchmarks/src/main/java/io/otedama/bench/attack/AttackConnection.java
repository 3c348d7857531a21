package io.otedama.bench.attack;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.otedama.bench.miner.Miner;
import io.otedama.bench.miner.MinerSettings;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** One attacker's socket, limited by the attack's budget. Confined to the event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // Failed writes and closes show up as channelInactive.
final class AttackConnection extends ChannelInboundHandlerAdapter {
    /** The largest message that is sent in one write. */
    static final int MAX_MESSAGE_BYTES = 16_384;

    /** The maximum number of bytes that may be queued for a server that does not read. */
    static final int MAX_QUEUED_BYTES = 65_536;

    /** Allows more pending submits than can be queued for a server that does not read. */
    private static final MinerSettings MINERS = MinerSettings.plain("attacker.{n}", 1_000);

    /** The sequence number of this connection within the attack. */
    final int number;

    private final AttackRun run;
    private final Channel channel;

    private final int slot;

    /** Set as soon as this handler has been added to the channel. */
    Attacker attacker = () -> {};

    private long openedNs;
    private boolean serverResponded;
    private boolean closing;
    private boolean hasMiner;

    AttackConnection(AttackRun run, Channel channel, int slot, int number) {
        this.slot = slot;
        this.run = run;
        this.channel = channel;
        this.number = number;
    }

    // ---- operations for attackers

    /**
     * Sends one message. Returns false if nothing was sent, because the server is not reading or the budget is
     * exhausted.
     */
    boolean send(byte[] bytes) {
        if (!tryAcquire(bytes.length)) {
            return false;
        }
        channel.writeAndFlush(channel.alloc().buffer(bytes.length).writeBytes(bytes), channel.voidPromise());
        return true;
    }

    /** Sends text like {@link #send(byte[])}. */
    boolean send(String text) {
        return send(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Takes one message from the budget, for a caller that sends it by other means. */
    boolean tryAcquire(int bytes) {
        if (closing
                || !channel.isActive()
                || channel.unsafe().outboundBuffer() == null
                || channel.unsafe().outboundBuffer().totalPendingWriteBytes() > MAX_QUEUED_BYTES
                || !run.budget.tryAcquireMessage(bytes)) {
            return false;
        }
        run.count.messages++;
        run.count.bytesSent += bytes;
        return true;
    }

    boolean isOpen() {
        return channel.isActive();
    }

    /** Closes the connection. */
    void disconnect() {
        closing = true;
        channel.close();
    }

    /** Stops reading, and limits the kernel's receive buffer. Call before connecting. */
    void stopReading(int bufferBytes) {
        channel.config().setOption(ChannelOption.SO_RCVBUF, bufferBytes);
        channel.config().setAutoRead(false);
    }

    /** Attaches a Stratum V1 miner, which receives everything that the server sends. */
    Miner attachMiner() {
        hasMiner = true;
        Miner miner = new Miner(MINERS, number, (from, submit, code, message) -> {
            run.count.sharesAccepted += code == 0 ? 1 : 0;
            run.count.sharesRejected += code == 0 ? 0 : 1;
        });
        miner.attach(channel);
        return miner;
    }

    SplittableRandom random() {
        return run.random;
    }

    /** Returns how long the connection has been open, in milliseconds. */
    long ageMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - openedNs);
    }

    // ---- callbacks from the run and the channel

    void onTurn() {
        if (!closing && channel.isActive()) {
            attacker.onTurn();
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        openedNs = System.nanoTime();
        context.fireChannelActive();
        attacker.onOpen();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        serverResponded = true;
        run.count.bytesReceived += bytes.readableBytes();
        if (hasMiner) {
            context.fireChannelRead(bytes);
            return;
        }
        try {
            if (!closing) {
                attacker.onBytes(bytes);
            }
        } finally {
            bytes.release();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        context.fireChannelInactive();
        run.onClosed(slot, closing, serverResponded);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close(); // Servers disconnect attackers with a reset, so this is expected.
    }
}
