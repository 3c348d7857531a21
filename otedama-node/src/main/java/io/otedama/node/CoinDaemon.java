package io.otedama.node;

import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.internal.Backoff;
import io.otedama.node.notify.LongPollTarget;
import io.otedama.node.rpc.CallCircuit;
import io.otedama.node.rpc.CircuitOpenException;
import io.otedama.node.rpc.CircuitState;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.ForbiddenException;
import io.otedama.node.rpc.HeaderState;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcException;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One configured coin daemon: its RPC connection, its latest {@link Probe}, and the time at which it may be asked for a
 * template again after a failure. Thread-safe; {@link TemplateFeed} sets the retry times and {@link DaemonWatch} clears
 * them.
 */
final class CoinDaemon implements AutoCloseable {
    private final JsonRpcClient client;
    private final JsonRpcClient longPollClient; // of its own, so that giving up a long poll breaks nothing else
    private final CallCircuit circuit;
    private final CoinRpc rpc;
    private final CoinRpc longPollRpc;
    private final ChainGuard guard;
    private final Backoff backoff; // feed thread only

    /** Its block 0 was last seen to be ours. Silence does not change that: a found block waits for nobody who was known. */
    private volatile boolean ours;

    /** Whether no call has failed since the chain was verified; after a failure, another daemon may be at the address. */
    private volatile boolean verified;

    /** It was asked for all that tells its chain from others. */
    private volatile boolean settled;

    private final long pieceNs; // of a wait for a new block
    private final long rememberNs; // a failure: longer than until the next attempt

    /** Until then a wait that was given up, by us or by whoever used the node before us, may still be busy there. */
    private volatile long waitBusyUntilNs;

    private volatile boolean cannotWait;
    private volatile Probe probe = Probe.NONE;
    private volatile boolean failing;
    private volatile String failure = "";
    private volatile long failedAtNs;
    private volatile long retryAtNs;
    private volatile long latencyNs = -1;

    CoinDaemon(NodeEndpoint endpoint, NodeTiming timing, ChainGuard guard, Backoff backoff, PoolClock clock) {
        this.circuit = new CallCircuit(endpoint.name(), timing.circuit(), clock::nanoTime);
        this.client = JsonRpcClient.forWork(endpoint, timing.rpc(), circuit);
        this.longPollClient = JsonRpcClient.forWork(endpoint, timing.rpc(), circuit);
        this.rpc = new CoinRpc(client);
        this.longPollRpc = new CoinRpc(longPollClient);
        this.guard = guard;
        this.backoff = backoff;
        this.pieceNs = timing.longPoll().toNanos();
        this.rememberNs = 2 * timing.returnAfter().toNanos();
        this.waitBusyUntilNs = System.nanoTime() + pieceNs;
    }

    /** {@code host:port}. */
    String name() {
        return client.name();
    }

    /** A judgement on its chain, asked for even of a node that did not answer lately: nothing works before the chain is known. */
    ChainGuard.@Nullable Mismatch mismatchUrgently() {
        return guard.mismatch(rpc.genesisUrgently(), rpc);
    }

    /**
     * Asks the node for block 0 again, and for more after any trouble. What was known of it stays while it is asked, and when it
     * does not answer.
     *
     * @throws NodeException when it does not answer or is of another chain
     */
    void verify() {
        try {
            recognise(rpc.genesis(), verified && settled ? null : rpc);
            settled = true;
        } catch (NodeException e) {
            verified = false;
            throw e;
        }
    }

    /** A node that still downloads may not have the block yet that tells its chain from another. */
    void verifyWhollyAgain() {
        settled = false;
    }

    private void recognise(Hash256 genesis, @Nullable CoinRpc more) {
        ChainGuard.Mismatch mismatch = guard.mismatch(genesis, more);
        ours = mismatch == null;
        if (mismatch != null) {
            throw new NodeException(
                    name() + " is not used: " + mismatch.problem(), "Configure a daemon of the pool's chain", null);
        }
        verified = true;
    }

    /**
     * A call to a node that is sure to be on our chain. After any trouble on the way the chain is checked again, for
     * another node may answer at that address now.
     *
     * @throws CircuitOpenException when the node has not answered for a while and was not asked now
     * @throws NodeException when the node cannot be asked or is on another chain
     */
    <T> T ask(Function<CoinRpc, T> call) {
        if (!verified) {
            verify();
        }
        return verifiedCall(call);
    }

    /**
     * The verdict on a block. It goes out whatever the circuit says: a node that was silent a moment ago may be the one that
     * carries it. A node that was of our chain when it last said so gets it at once; were it another by now, it would refuse
     * the block as one whose parent it does not know.
     *
     * @throws NodeException when the node does not answer or is on another chain
     */
    <T> T submit(Function<CoinRpc, T> call) {
        if (!ours) {
            recognise(rpc.genesisUrgently(), null);
        }
        return verifiedCall(call);
    }

    /** Like {@link #ask}, for a block that is being submitted; bypasses the circuit breaker. */
    Optional<HeaderState> headerUrgently(Hash256 hash) {
        return verifiedCall(urgent -> urgent.headerUrgently(hash));
    }

    private <T> T verifiedCall(Function<CoinRpc, T> call) {
        try {
            return call.apply(rpc);
        } catch (RpcException | CircuitOpenException e) {
            throw e;
        } catch (NodeException e) {
            verified = false;
            throw e;
        }
    }

    /**
     * The wait for another best block than this, in pieces that the node ends by itself: a wait that we could only give up would
     * go on over there until the next block, and keep one of the node's few threads. There is never a second one beside it.
     */
    LongPollTarget longPoll(Hash256 tip) {
        return new LongPollTarget(name(), tip, this::awaitOtherThan, this::giveUpWait);
    }

    private Hash256 awaitOtherThan(Hash256 known) {
        if (System.nanoTime() - waitBusyUntilNs < 0) {
            throw new NodeException(name() + " may still be busy with an earlier long poll");
        }
        if (cannotWait) {
            throw new NodeException(name() + " does not support long polling for blocks");
        }
        while (true) {
            long askedNs = System.nanoTime();
            Hash256 tip = awaitPiece(known);
            if (!tip.equals(known)) {
                return tip;
            }
            if (System.nanoTime() - askedNs < pieceNs / 2) {
                throw new NodeException(name() + " ended the long poll without waiting for a new block");
            }
        }
    }

    /** Waits for another best block than this, a moment; false when there is none, or the node does not wait. */
    boolean sawOtherThan(Hash256 known) {
        try {
            return !cannotWait && !awaitPiece(known).equals(known);
        } catch (ForbiddenException | RpcException e) {
            return false;
        }
    }

    /** A node without the method, or without leave to call it, is not asked again: it logs each attempt. */
    private Hash256 awaitPiece(Hash256 known) {
        try {
            return longPollRpc.awaitBlock(Duration.ofNanos(pieceNs)).orElse(known);
        } catch (ForbiddenException e) {
            cannotWait = true;
            throw e;
        } catch (RpcException e) {
            cannotWait = e.code() == RpcException.UNKNOWN_METHOD;
            throw e;
        }
    }

    private void giveUpWait() {
        waitBusyUntilNs = System.nanoTime() + pieceNs;
        longPollClient.cancelAll();
    }

    /** How its calls fared. */
    CircuitState circuit() {
        return circuit.state();
    }

    /** Repeated calls that it could be burdened with now. */
    int retriesLeft() {
        return client.retries().left();
    }

    /** How long the watch last waited for an answer, -1 before the first. */
    long latencyNs() {
        return latencyNs;
    }

    void latencyNs(long measured) {
        latencyNs = measured;
    }

    /** Why it gave no work when it was last asked for some; empty when it did, or nobody has asked for long. */
    String failure(long nowNs) {
        return failing && nowNs - failedAtNs < rememberNs ? failure : "";
    }

    Probe probe() {
        return probe;
    }

    void probe(Probe seen) {
        probe = seen;
    }

    /** Work could not be had of this node: leaves it alone for a while. Feed thread. */
    void failed(long nowNs, String why) {
        failure = why;
        retryAtNs = nowNs + backoff.failed();
        failedAtNs = nowNs;
        failing = true;
    }

    /** Feed thread. */
    void succeeded() {
        backoff.succeeded();
        failing = false;
    }

    /** The daemon was unreachable, and may have restarted with a different configuration. */
    void cameBack() {
        cannotWait = false;
        failing = false;
    }

    boolean mayBeAsked(long nowNs) {
        return !failing || nowNs - retryAtNs >= 0;
    }

    /** True when this node has given no reason to leave it for so long. */
    boolean isGoodFor(long durationNs, long nowNs) {
        boolean noFailure = failedAtNs == 0 || nowNs - failedAtNs >= durationNs;
        return noFailure && probe.isUsable() && nowNs - probe.goodSinceNs() >= durationNs;
    }

    /** Breaks every call under way. */
    @Override
    public void close() {
        client.close();
        longPollClient.close();
    }

    @Override
    public String toString() {
        return name();
    }
}
