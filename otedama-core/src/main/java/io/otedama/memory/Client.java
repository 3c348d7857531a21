package io.otedama.memory;

import io.otedama.chain.Work;
import io.otedama.internal.Unsigned128;
import io.otedama.security.Source;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;

/** One connection's account with a {@link MemoryBudget}: the bytes that it holds, and the work that it has done. Thread-safe. */
public final class Client extends Holder {
    /** A client counts as working for this long after a share. The slowest miners need minutes for one. */
    static final long RECENT_NS = TimeUnit.MINUTES.toNanos(30);

    /** One early share is no measurement of a hashrate. */
    private static final long MIN_AGE_NS = TimeUnit.MINUTES.toNanos(1);

    private static final VarHandle HASHES = handleOf("hashes", double.class);
    private static final VarHandle LAST_WORK_NS = handleOf("lastWorkNs", long.class);

    private final Source source;
    final long admittedNs;
    final Runnable closer;
    final Lease price;

    // Guarded by the budget's lock.
    int index;
    boolean isLeaving;

    private final MemoryBudget budget;

    // Written without a fence, because they change with every share.
    private volatile double hashes;
    private volatile long lastWorkNs;

    Client(MemoryBudget budget, Source source, long nowNs, Runnable closer) {
        this.budget = budget;
        this.source = source;
        this.admittedNs = nowNs;
        this.closer = closer;
        this.price = new Lease(budget, this);
    }

    private static VarHandle handleOf(String field, Class<?> type) {
        try {
            return MethodHandles.lookup().findVarHandle(Client.class, field, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the field " + field + " is not accessible", e);
        }
    }

    public Source source() {
        return source;
    }

    /** Returns an empty lease for something that this connection holds. It cannot grow once the client is being closed. */
    public Lease lease() {
        return new Lease(budget, this);
    }

    /** Records valid work. It takes no lock and allocates nothing, so of two concurrent calls one may not count. */
    public void onWork(Work work) {
        LAST_WORK_NS.setRelease(this, budget.nowNs());
        HASHES.setRelease(this, hashes + Unsigned128.toDouble(work.hi(), work.lo()));
    }

    /** Releases the connection's price. Call it when the connection has closed; its leases are released separately. Idempotent. */
    public void leave() {
        budget.leave(this);
    }

    /** Returns its average hashes per nanosecond, or 0 if it has done no work recently. */
    double hashrate(long nowNs) {
        double total = hashes;
        return nowNs - lastWorkNs > RECENT_NS ? 0 : total / Math.max(nowNs - admittedNs, MIN_AGE_NS);
    }
}
