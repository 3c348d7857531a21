package io.otedama.bench.load;

import io.otedama.bench.load.FanoutLog.Wave;
import io.otedama.error.NodeException;
import io.otedama.internal.Threads;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** When a daemon named each of its new blocks, to a thread that does nothing but wait for them. */
final class TipLog implements AutoCloseable {
    private static final Duration WAIT = Duration.ofSeconds(5);

    private final JsonRpcClient client;
    private final Map<String, Long> toldNs = new ConcurrentHashMap<>();

    private volatile boolean closed;
    private volatile @Nullable NodeException failure;

    TipLog(NodeEndpoint daemon) {
        client = new JsonRpcClient(daemon, RpcLimits.DEFAULT);
    }

    void start() {
        Threads.of("tips", this::listen).start();
    }

    private void listen() {
        CoinRpc rpc = new CoinRpc(client);
        try {
            while (!closed) {
                long askedNs = System.nanoTime();
                String tip = String.valueOf(rpc.awaitBlock(WAIT).orElse(null));
                long now = System.nanoTime();
                if (now - askedNs < WAIT.toNanos()) { // else it has only ended the wait
                    toldNs.putIfAbsent(tip, now);
                }
            }
        } catch (NodeException e) {
            failure = e;
        }
    }

    /** Nothing more is heard. */
    boolean isOver() {
        return failure != null;
    }

    /**
     * @throws IllegalStateException when the daemon does not tell of new blocks
     */
    void requireNode() {
        NodeException why = failure;
        if (why != null) {
            throw new IllegalStateException("--node: " + why.getMessage(), why);
        }
    }

    /** Those waves whose block the daemon has named here, by the time of that. */
    Map<Long, Wave> among(Map<String, Wave> waves) {
        Map<Long, Wave> named = new TreeMap<>();
        waves.forEach((block, wave) -> {
            Long told = toldNs.get(block);
            if (told != null) {
                named.put(told, wave);
            }
        });
        return named;
    }

    @Override
    public void close() {
        closed = true;
        client.close();
    }
}
