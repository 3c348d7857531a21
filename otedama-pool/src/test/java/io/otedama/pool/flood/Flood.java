package io.otedama.pool.flood;

import static org.awaitility.Awaitility.await;

import io.otedama.memory.MemoryBudget;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Strangers who commit every {@link Abuse} in random order, each kind for the same number of bytes. */
final class Flood implements AutoCloseable {
    private static final int STRANGERS = 6;

    private final ExecutorService threads = Executors.newFixedThreadPool(STRANGERS);
    private final List<Stranger> strangers;
    private final Random random;

    Flood(FloodedPool pool, Random random) {
        this.random = random;
        this.strangers = Stream.generate(() -> new Stranger(pool, random.nextLong()))
                .limit(STRANGERS)
                .toList();
    }

    /** Starts to ask for this multiple of the pool's budget. The connections of earlier waves stay open. */
    Wave start(double budgets) {
        double bytesEach = budgets * MemoryBudget.defaultBytes(FloodedPool.HEAP_BYTES) / Abuse.values().length;
        List<Abuse> order = new ArrayList<>();
        Arrays.stream(Abuse.values())
                .forEach(abuse -> order.addAll(Collections.nCopies((int) Math.ceil(bytesEach / abuse.bytes), abuse)));
        Collections.shuffle(order, random);
        Queue<Abuse> remaining = new ConcurrentLinkedQueue<>(order);
        return new Wave(strangers.stream()
                .map(stranger -> threads.submit((Callable<Void>) () -> commit(remaining, stranger)))
                .toList());
    }

    private static Void commit(Queue<Abuse> remaining, Stranger stranger) {
        for (Abuse abuse = remaining.poll(); abuse != null; abuse = remaining.poll()) {
            try {
                abuse.action.run(stranger);
            } catch (SocketTimeoutException e) {
                throw new AssertionError("the pool neither served nor closed a connection: " + abuse, e);
            } catch (IOException closedByPool) {
                // That is how the pool defends itself.
            }
        }
        return null;
    }

    record Wave(List<Future<Void>> strangers) {
        void awaitEnd() throws InterruptedException, ExecutionException {
            await().until(() -> strangers.stream().allMatch(Future::isDone));
            for (Future<Void> stranger : strangers) {
                stranger.get();
            }
        }
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (Stranger stranger : strangers) {
            stranger.close();
        }
    }
}
