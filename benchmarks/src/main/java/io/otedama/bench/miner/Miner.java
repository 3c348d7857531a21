package io.otedama.bench.miner;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.DuplexChannel;
import io.otedama.chain.Hash256;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One simulated miner, with one connection at a time. Confined to its event loop.
 *
 * <pre>
 *   connect -> onWork -> submit, submit, flush ... onReply, onReply -> onClosed
 * </pre>
 */
@SuppressWarnings("FutureReturnValueIgnored") // the end of a connection shows as onClosed
public final class Miner {
    /** Receives miner events, on the miner's event loop. */
    public interface Listener {
        /** The server has taken the miner in and given it a job; once for each connection. */
        default void onWork(Miner miner) {}

        /** A later job builds on another block. */
        default void onNewBlock(Miner miner) {}

        /**
         * The answer to a submit.
         *
         * @param code 0: accepted; else the server's error code, for Stratum V2 that of Stratum V1 for the same reason
         */
        void onReply(Miner miner, Submit submit, int code, String message);

        /** An answer to what was not asked, or had been answered. */
        default void onUnasked() {}

        /** One read is over; what was submitted meanwhile goes out in one write. */
        default void onReadComplete() {}

        /** The connection has ended, or did not come about. */
        default void onClosed(Miner miner, int unanswered, String why) {}
    }

    /** A share in flight. Instances are reused; times are {@code System.nanoTime()}. */
    public static final class Submit {
        public ShareKind kind = ShareKind.GOOD;
        public long dueNs;
        public long sentNs;
        public int nonce;

        /** 0 once it is answered. */
        private long id;
    }

    public final int number;
    final MinerSettings settings;
    final Listener listener;

    /** By id; twice as many as may wait, because answers may come in another order. Made when first used. */
    private final @Nullable Submit[] submits;

    private @Nullable MinerSocket connection;
    private @Nullable ShareSource source;
    private Hash256 previousBlock = Hash256.ZERO;
    private boolean hadWork;
    private boolean sentGood;
    private int outstanding;
    private long lastId;
    private long acceptedThrough;
    private long connectNs;

    public Miner(MinerSettings settings, int number, Listener listener) {
        this.settings = settings;
        this.number = number;
        this.listener = listener;
        this.submits = new Submit[2 * Integer.highestOneBit(settings.depth())];
    }

    /** @param from null: the system chooses */
    public void connect(EventLoop loop, SocketAddress server, @Nullable SocketAddress from) {
        connectNs = System.nanoTime();
        MinerLoops.dial(loop, this::join).connect(server, from).addListener(done -> {
            if (!done.isSuccess()) {
                onClosed(String.valueOf(done.cause()));
            }
        });
    }

    /** Mines on a channel that somebody else is about to connect. */
    public void join(Channel channel) {
        MinerSettings.Sv2 sv2 = settings.sv2();
        connection = sv2 == null ? new V1Socket(channel, this) : new V2Socket(channel, this, sv2);
        channel.pipeline().addLast(connection);
        hadWork = false;
        lastId = 0;
        acceptedThrough = 0;
    }

    /** When the last attempt to connect began. */
    public long connectNs() {
        return connectNs;
    }

    public boolean isConnected() {
        return connection != null;
    }

    /** Whether it has had work on its last connection, which may have ended. */
    public boolean hadWork() {
        return hadWork;
    }

    /** What its job builds on. */
    public Hash256 previousBlock() {
        return previousBlock;
    }

    /** Submits without an answer. */
    public int outstanding() {
        return outstanding;
    }

    /** Whether it can submit now. */
    public boolean hasRoom() {
        return source != null && outstanding < settings.depth() && slot(lastId + 1).id == 0;
    }

    /** Finds so many good shares of its job before the clock runs. */
    public void premine(int shares) {
        if (source != null) {
            source.premine(shares);
        }
    }

    /** As {@link #submit(ShareKind, long, long)}, of a share that is due now. */
    public Submit submit(ShareKind kind) {
        long now = System.nanoTime();
        return submit(kind, now, now);
    }

    /**
     * Gathers one submit; the caller has asked {@link #hasRoom} and will flush. A share that had to be searched for counts from when it
     * was found, and leaves at once: the next search may take long.
     *
     * @param dueNs {@code nowNs} for one that is due when it is sent
     */
    public Submit submit(ShareKind wanted, long dueNs, long nowNs) {
        ShareSource shares = Objects.requireNonNull(source);
        Submit submit = slot(lastId + 1);
        submit.kind = wanted == ShareKind.DUPLICATE && !sentGood ? ShareKind.GOOD : wanted;
        boolean searched = shares.next(submit.kind);
        sentGood = submit.kind == ShareKind.GOOD || (sentGood && !searched);
        submit.id = ++lastId;
        submit.sentNs = searched ? System.nanoTime() : nowNs;
        submit.dueNs = dueNs == nowNs ? submit.sentNs : dueNs;
        submit.nonce = shares.nonce;
        outstanding++;
        Objects.requireNonNull(connection).submit(submit.id, submit.kind, shares.extranonce2, shares.nonce);
        if (searched) {
            flush();
        }
        return submit;
    }

    /** Sends what was gathered: one system call when the socket has room. */
    public void flush() {
        if (connection != null) {
            connection.flush();
        }
    }

    /** Reads no more, as a miner does that hangs. */
    public void stopReading() {
        if (connection != null) {
            connection.channel.config().setAutoRead(false);
        }
    }

    /** Sends nothing more; the connection ends when the server has noticed. */
    public void leave() {
        if (connection != null) {
            ((DuplexChannel) connection.channel).shutdownOutput();
        }
    }

    public void close() {
        if (connection != null) {
            connection.close("the run has ended");
        }
    }

    private Submit slot(long id) {
        int index = (int) id & (submits.length - 1);
        Submit submit = submits[index];
        if (submit == null) {
            submit = new Submit();
            submits[index] = submit;
        }
        return submit;
    }

    // ---- what the connection tells

    void onJob(AssignedJob job) {
        boolean isNewBlock = !job.tip().previousBlock().equals(previousBlock);
        previousBlock = job.tip().previousBlock();
        source = new ShareSource(job, settings);
        sentGood = false; // the same numbers are another share in another job
        if (!hadWork) {
            hadWork = true;
            listener.onWork(this);
        } else if (isNewBlock) {
            listener.onNewBlock(this);
        }
    }

    void onReply(long id, int code, String message) {
        Submit submit = slot(id);
        if (id <= 0 || submit.id != id) {
            listener.onUnasked();
            return;
        }
        submit.id = 0;
        outstanding--;
        listener.onReply(this, submit, code, message);
    }

    /** Stratum V2 acknowledges all submits up to one that it has not refused. */
    void onAcceptedThrough(long id) {
        for (long last = Math.min(id, lastId); acceptedThrough < last; ) {
            if (slot(++acceptedThrough).id == acceptedThrough) {
                onReply(acceptedThrough, 0, "");
            }
        }
    }

    void onClosed(String why) {
        int unanswered = outstanding;
        connection = null;
        source = null;
        outstanding = 0;
        Arrays.fill(submits, null);
        listener.onClosed(this, unanswered, why);
    }
}
