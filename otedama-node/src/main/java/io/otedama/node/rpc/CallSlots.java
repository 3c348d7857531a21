package io.otedama.node.rpc;

import io.otedama.node.rpc.CallGate.Kind;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits concurrent RPC calls to {@value #MAX_CALLS} per daemon, across all clients in this process. Daemons have four
 * RPC threads by default (16 since Bitcoin Core 29), so one always remains free for block submissions, which are exempt
 * from the limit.
 *
 * <p>One slot is reserved for the long poll that waits for a new block. All other calls share the remaining two.
 * Wallets and tools together may occupy only one of those two, so that fetching a block template never waits for them.
 *
 * <p>Thread-safe.
 */
final class CallSlots {
    /** The maximum number of concurrent calls to one daemon, not counting urgent ones. */
    static final int MAX_CALLS = 3;

    private static final long CANCEL_CHECK_MS = 100;

    /** The slots of each daemon. Only clients hold strong references, so an entry expires with its last client. */
    private static final Map<String, WeakReference<CallSlots>> BY_DAEMON = new HashMap<>();

    private final Semaphore longPollSlot = new Semaphore(1, true);
    private final Semaphore ordinarySlots = new Semaphore(MAX_CALLS - 1, true);
    private final Semaphore lowPrioritySlot = new Semaphore(1, true);

    private CallSlots() {}

    /**
     * Returns the slots shared by all clients of a daemon.
     *
     * @param daemon {@code host:port}
     */
    static CallSlots of(String daemon) {
        synchronized (BY_DAEMON) {
            BY_DAEMON.values().removeIf(slots -> slots.get() == null);
            WeakReference<CallSlots> existing = BY_DAEMON.get(daemon);
            CallSlots slots = existing == null ? null : existing.get();
            if (slots == null) {
                slots = new CallSlots();
                BY_DAEMON.put(daemon, new WeakReference<>(slots));
            }
            return slots;
        }
    }

    /**
     * Waits for a free slot.
     *
     * @param lowPriority whether the caller is a wallet or tool, rather than a client that fetches templates
     * @param isCancelled ends the wait early when it returns true
     * @return an action that releases the slot; null if none became free in time or the caller was interrupted
     */
    @Nullable
    Runnable take(Kind kind, boolean lowPriority, long timeoutNs, BooleanSupplier isCancelled) {
        List<Semaphore> needed = switch (kind) {
            case URGENT -> List.of();
            case PATIENT -> List.of(longPollSlot);
            case USUAL -> lowPriority ? List.of(lowPrioritySlot, ordinarySlots) : List.of(ordinarySlots);
        };
        long deadlineNs = System.nanoTime() + timeoutNs;
        for (int i = 0; i < needed.size(); i++) {
            if (!acquire(needed.get(i), deadlineNs, isCancelled)) {
                needed.subList(0, i).forEach(Semaphore::release);
                return null;
            }
        }
        return () -> needed.forEach(Semaphore::release);
    }

    private static boolean acquire(Semaphore slots, long deadlineNs, BooleanSupplier isCancelled) {
        try {
            while (!slots.tryAcquire(CANCEL_CHECK_MS, TimeUnit.MILLISECONDS)) {
                if (isCancelled.getAsBoolean() || System.nanoTime() - deadlineNs >= 0) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
