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
@SuppressWarnings("FutureReturnValueIgnored") // failed writes and closes show as channelInactive
final class AttackWire extends ChannelInboundHandlerAdapter {
    /** Longest piece that is sent at once. */
    static final int MAX_MESSAGE_BYTES = 16_384;

    /** What an attacker may have waiting for a server that does not read. */
    static final int MAX_WAITING_BYTES = 65_536;

    /** So many submits without an answer are more than may wait for a server that does not read. */
    private static final MinerSettings MINERS = MinerSettings.plain("attacker.{n}", 1_000);

    /** Counts the connections of a seat's attack. */
    final int number;

    private final AttackRun run;
    private final Channel channel;

    private final int seat;

    /** Given as soon as it is on the channel. */
    Attacker attacker = () -> {};

    private long openedNs;
    private boolean answered;
    private boolean leaving;
    private boolean speaksItself;

    AttackWire(AttackRun run, Channel channel, int seat, int number) {
        this.seat = seat;
        this.run = run;
        this.channel = channel;
        this.number = number;
    }

    // ---- what attackers do

    /** Sends one message; false when nothing was sent, because the server does not read or the budget is spent. */
    boolean send(byte[] bytes) {
        if (!maySend(bytes.length)) {
            return false;
        }
        channel.writeAndFlush(channel.alloc().buffer(bytes.length).writeBytes(bytes), channel.voidPromise());
        return true;
    }

    /** As {@link #send(byte[])}. */
    boolean send(String text) {
        return send(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Takes what one message needs from the budget; the caller sends it by other means. */
    boolean maySend(int bytes) {
        if (leaving
                || !channel.isActive()
                || channel.unsafe().outboundBuffer() == null
                || channel.unsafe().outboundBuffer().totalPendingWriteBytes() > MAX_WAITING_BYTES
                || !run.budget.maySend(bytes)) {
            return false;
        }
        run.count.messages++;
        run.count.bytesSent += bytes;
        return true;
    }

    boolean isOpen() {
        return channel.isActive();
    }

    /** Ends the connection. */
    void leave() {
        leaving = true;
        channel.close();
    }

    /** Reads nothing, and lets the kernel take only so much of what comes back. Before it connects. */
    void stopReading(int bufferBytes) {
        channel.config().setOption(ChannelOption.SO_RCVBUF, bufferBytes);
        channel.config().setAutoRead(false);
    }

    /** Lets a miner speak Stratum V1; what the server sends goes there. */
    Miner mine() {
        speaksItself = true;
        Miner miner = new Miner(MINERS, number, (from, submit, code, message) -> {
            run.count.sharesAccepted += code == 0 ? 1 : 0;
            run.count.sharesRejected += code == 0 ? 0 : 1;
        });
        miner.join(channel);
        return miner;
    }

    SplittableRandom random() {
        return run.random;
    }

    /** Milliseconds that the connection has stood. */
    long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - openedNs);
    }

    // ---- what the run and the socket tell

    void onTurn() {
        if (!leaving && channel.isActive()) {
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
        answered = true;
        run.count.bytesReceived += bytes.readableBytes();
        if (speaksItself) {
            context.fireChannelRead(bytes);
            return;
        }
        try {
            if (!leaving) {
                attacker.onBytes(bytes);
            }
        } finally {
            bytes.release();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        context.fireChannelInactive();
        run.onClosed(seat, leaving, answered);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close(); // resets are how servers end attackers
    }
}
