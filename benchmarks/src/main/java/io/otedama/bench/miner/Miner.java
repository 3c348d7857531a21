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
@SuppressWarnings("FutureReturnValueIgnored") // A closed connection is reported through onClosed.
public final class Miner {
    /** Receives miner events, on the miner's event loop. */
    public interface Listener {
        /** Called once per connection, when the server has authorized the miner and sent its first job. */
        default void onWork(Miner miner) {}

        /** Called when a later job builds on a different block. */
        default void onNewBlock(Miner miner) {}

        /**
         * Called for the first job on a new block that has transactions besides the coinbase. The jobs of a Stratum V2 standard
         * channel do not show that.
         */
        default void onTransactions(Miner miner) {}

        /**
         * Called with the response to a submit.
         *
         * @param code 0 if accepted, otherwise the server's error code; Stratum V2 errors are mapped to the equivalent
         *     V1 code
         */
        void onReply(Miner miner, Submit submit, int code, String message);

        /** Called for a response that matches no outstanding submit. */
        default void onUnsolicitedReply() {}

        /** Called at the end of a socket read. Shares submitted during the read are then sent in one write. */
        default void onReadComplete() {}

        /** Called before {@link #onClosed} if the connection could not be established. */
        default void onConnectFailed() {}

        /** Called when the connection has closed, or could not be established. */
        default void onClosed(Miner miner, int unanswered, String reason) {}
    }

    /** A share in flight. Instances are reused; times are {@code System.nanoTime()}. */
    public static final class Submit {
        public ShareKind kind = ShareKind.GOOD;
        public long dueNs;
        public long sentNs;
        public int nonce;

        /** Reset to 0 once the response has arrived. */
        private long id;
    }

    public final int number;
    final MinerSettings settings;
    final Listener listener;

    /**
     * Indexed by ID and filled lazily. It is larger than the number of outstanding submits, because responses may
     * arrive out of order.
     */
    private final @Nullable Submit[] submits;

    private @Nullable MinerSocket connection;
    private @Nullable ShareSource source;
    private Hash256 previousBlock = Hash256.ZERO;
    private boolean hadWork;
    private boolean awaitsTransactions;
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

    /**
     * Connects to a server.
     *
     * @param from the source address; null lets the system choose
     */
    public void connect(EventLoop loop, SocketAddress server, @Nullable SocketAddress from) {
        connectNs = System.nanoTime();
        MinerLoops.dial(loop, this::attach).connect(server, from).addListener(done -> {
            if (!done.isSuccess()) {
                listener.onConnectFailed();
                onClosed(String.valueOf(done.cause()));
            }
        });
    }

    /** Attaches this miner to a channel that the caller is about to connect. */
    public void attach(Channel channel) {
        MinerSettings.Sv2 sv2 = settings.sv2();
        connection = sv2 == null ? new V1Socket(channel, this) : new V2Socket(channel, this, sv2);
        channel.pipeline().addLast(connection);
        hadWork = false;
        awaitsTransactions = false;
        lastId = 0;
        acceptedThrough = 0;
    }

    /** Returns when the most recent connection attempt started. */
    public long connectNs() {
        return connectNs;
    }

    public boolean isConnected() {
        return connection != null;
    }

    /** Returns whether the miner received a job on its most recent connection, which may have closed. */
    public boolean hadWork() {
        return hadWork;
    }

    /** Returns the block that the current job builds on. */
    public Hash256 previousBlock() {
        return previousBlock;
    }

    /** Returns the number of submits that await a response. */
    public int outstanding() {
        return outstanding;
    }

    /** Returns whether the miner can submit now. */
    public boolean hasRoom() {
        return source != null && outstanding < settings.depth() && slot(lastId + 1).id == 0;
    }

    /** Mines the given number of valid shares for the current job before the measurement starts. */
    public void premine(int shares) {
        if (source != null) {
            source.premine(shares);
        }
    }

    /** Like {@link #submit(ShareKind, long, long)}, for a share that is due now. */
    public Submit submit(ShareKind kind) {
        long now = System.nanoTime();
        return submit(kind, now, now);
    }

    /**
     * Buffers one submit; the caller must check {@link #hasRoom} first and flush afterwards. A share that had to be
     * mined is timed from when it was found and is sent at once, because the next search may take long.
     *
     * @param dueNs the scheduled time; {@code nowNs} for a share that is due when it is sent
     */
    public Submit submit(ShareKind requestedKind, long dueNs, long nowNs) {
        ShareSource shares = Objects.requireNonNull(source);
        Submit submit = slot(lastId + 1);
        submit.kind = requestedKind == ShareKind.DUPLICATE && !sentGood ? ShareKind.GOOD : requestedKind;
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

    /** Sends the buffered submits, with one system call if the socket has room. */
    public void flush() {
        if (connection != null) {
            connection.flush();
        }
    }

    /** Stops reading, like a miner that has hung. */
    public void stopReading() {
        if (connection != null) {
            connection.channel.config().setAutoRead(false);
        }
    }

    /** Shuts down the output. The connection closes once the server has noticed. */
    public void shutdownOutput() {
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

    // ---- callbacks from the connection

    void onJob(AssignedJob job) {
        boolean isNewBlock = !job.tip().previousBlock().equals(previousBlock);
        previousBlock = job.tip().previousBlock();
        source = new ShareSource(job, settings);
        sentGood = false; // The same extranonce2 and nonce are not a duplicate in another job.
        if (!hadWork) {
            hadWork = true;
            listener.onWork(this);
        } else if (isNewBlock) {
            awaitsTransactions = true;
            listener.onNewBlock(this);
        }
        if (awaitsTransactions && !job.shared().branch().isEmpty()) {
            awaitsTransactions = false;
            listener.onTransactions(this);
        }
    }

    void onReply(long id, int code, String message) {
        Submit submit = slot(id);
        if (id <= 0 || submit.id != id) {
            listener.onUnsolicitedReply();
            return;
        }
        submit.id = 0;
        outstanding--;
        listener.onReply(this, submit, code, message);
    }

    /** Handles a Stratum V2 acknowledgement, which accepts all submits up to the given ID that were not rejected. */
    void onAcceptedThrough(long id) {
        for (long last = Math.min(id, lastId); acceptedThrough < last; ) {
            if (slot(++acceptedThrough).id == acceptedThrough) {
                onReply(acceptedThrough, 0, "");
            }
        }
    }

    void onClosed(String reason) {
        int unanswered = outstanding;
        connection = null;
        source = null;
        outstanding = 0;
        Arrays.fill(submits, null);
        listener.onClosed(this, unanswered, reason);
    }
}
