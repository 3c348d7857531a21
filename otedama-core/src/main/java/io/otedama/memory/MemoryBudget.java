package io.otedama.memory;

import io.otedama.security.Source;
import io.otedama.spi.PoolClock;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the sum of the memory that clients cause, which a limit on each message does not. Thread-safe; it has no thread, and
 * never blocks.
 *
 * <p>The top of the budget is divided into steps. Growth into the last step makes {@link Shedding} choose clients that hold about
 * one step, so its scan of all clients is paid for by the growth since the previous one. A chosen client is closed on its own
 * thread, and the last step holds what others need meanwhile. Its upper half is only for working clients.
 *
 * <pre>
 *   0 ............................ | step | step | limit
 *                            target^      ^threshold
 * </pre>
 */
public final class MemoryBudget {
    /** The smallest budget, which holds about a hundred miners. */
    public static final long MIN_BYTES = 1L << 20;

    /** The heap that the default budget leaves to the pool itself and to node responses, beside the jobs' quarter. */
    private static final long OWN_HEAP_BYTES = 256L << 20;

    private static final long MAX_STEP_BYTES = 8L << 20;

    /** How long a scan that found too little is not repeated, unless another step is taken. */
    private static final long RESCAN_NS = TimeUnit.SECONDS.toNanos(1);

    private final long limitBytes;
    private final long stepBytes;
    private final PoolClock clock;
    private final Shortages shortages;

    // Guarded by this.
    private final List<Client> clients = new ArrayList<>();
    private final Map<Table, TableHolder> tables = new EnumMap<>(Table.class);
    private final Holder trusted = new Holder();
    private long tableBytes;
    private long clientBytes;

    /** The part of {@link #clientBytes} that is held by clients that have closed, or have been told to. */
    private long leavingBytes;

    private boolean hasScanFailed;
    private long failedScanNs;
    private long failedScanBytes;

    private static final class TableHolder extends Holder {
        final Table table;

        TableHolder(Table table) {
            this.table = table;
        }
    }

    public MemoryBudget(long limitBytes, PoolClock clock) {
        this.limitBytes = limitBytes;
        this.stepBytes = Math.min(limitBytes / 16, MAX_STEP_BYTES);
        this.clock = clock;
        this.shortages = new Shortages(limitBytes, clock);
        for (Table table : Table.values()) {
            tables.put(table, new TableHolder(table));
        }
    }

    /** Returns a new budget of the default size for this JVM's heap. */
    public static MemoryBudget ofHeap(PoolClock clock) {
        return new MemoryBudget(defaultBytes(Runtime.getRuntime().maxMemory()), clock);
    }

    /** Returns three quarters of the heap above 256 MiB, but at least a quarter of the whole heap. */
    public static long defaultBytes(long heapBytes) {
        return Math.max(heapBytes / 4, (heapBytes - OWN_HEAP_BYTES) / 4 * 3);
    }

    /**
     * Admits a connection, or returns null if there is no room for it.
     *
     * @param address the client's own address, even behind a proxy
     * @param priceBytes what the connection holds for as long as it is open
     * @param closer starts to close the connection and returns at once. It runs at most once, on any thread and inside another
     *     client's call, so it should only queue a task
     */
    public @Nullable Client admit(InetAddress address, long priceBytes, Runnable closer) {
        Client client = new Client(this, Source.of(address.getAddress()), nowNs(), closer);
        synchronized (this) {
            client.index = clients.size();
            clients.add(client);
        }
        if (client.price.resize(priceBytes)) {
            return client;
        }
        client.leave();
        return null;
    }

    /** Returns an empty lease that grows while its table has room, and displaces clients if it has to. */
    public synchronized Lease lease(Table table) {
        return new Lease(this, holderOf(table));
    }

    /**
     * Returns an empty lease that is never refused, for the operator's requests and for found blocks. Its user must bound it. It
     * displaces only clients without recent work.
     */
    public Lease trustedLease() {
        return new Lease(this, trusted);
    }

    public long limitBytes() {
        return limitBytes;
    }

    /** Returns the most that a table may hold. */
    public long limitBytes(Table table) {
        return table.partOf(limitBytes);
    }

    /** Returns the bytes of all leases. Forced and trusted ones can take them above the limit. */
    public synchronized long usedBytes() {
        return tableBytes + clientBytes + trusted.bytes;
    }

    public synchronized long usedBytes(Table table) {
        return holderOf(table).bytes;
    }

    /** Returns the use at which health warns: before working clients can be closed, and at nine tenths at the latest. */
    long warningBytes() {
        return Math.min(targetBytes() - stepBytes, limitBytes / 10 * 9);
    }

    /** Returns the bytes that will stay in use, without the trusted leases. */
    synchronized long stayingBytes() {
        // Forced leases must not take the quarter that is left for connections, or no miner could log in.
        return Math.min(tableBytes, maxTableBytes()) + clientBytes - leavingBytes;
    }

    Shortages shortages() {
        return shortages;
    }

    long nowNs() {
        return clock.nanoTime();
    }

    private Holder holderOf(Table table) {
        return Objects.requireNonNull(tables.get(table));
    }

    private long maxTableBytes() {
        return limitBytes / 4 * 3;
    }

    private long thresholdBytes() {
        return limitBytes - stepBytes;
    }

    private long targetBytes() {
        return thresholdBytes() - stepBytes;
    }

    boolean request(Lease lease, long newBytes) {
        if (wouldHoard(lease, newBytes)) {
            shortages.onRefused();
            return false;
        }
        return resize(lease, newBytes, false);
    }

    private synchronized boolean wouldHoard(Lease lease, long newBytes) {
        long moreBytes = newBytes - lease.bytes;
        return moreBytes > 0
                && stayingBytes() + moreBytes > targetBytes()
                && lease.holder instanceof Client client
                && client.bytes + moreBytes > Shedding.ORDINARY_BYTES
                && client.hashrate(nowNs()) == 0;
    }

    boolean resize(Lease lease, long newBytes, boolean isForced) {
        Shortages.Closing closing;
        boolean isGranted;
        synchronized (this) {
            long oldBytes = lease.bytes;
            boolean mustFit = newBytes > oldBytes && !isForced;
            if (lease.users <= 0 || (mustFit && !mayGrow(lease.holder, newBytes - oldBytes))) {
                return false;
            }
            setBytes(lease, newBytes); // First, so that its client is judged by the new size.
            if (newBytes <= oldBytes) {
                return true;
            }
            closing = isScanDue() ? shed() : Shortages.Closing.NONE;
            isGranted = isForced || !(lease.holder instanceof Client client) || fits(client);
            if (!isGranted) {
                setBytes(lease, oldBytes);
            }
        }
        closing.clients().forEach(client -> client.closer.run());
        shortages.onClosed(closing);
        if (!isGranted) {
            shortages.onRefused();
        }
        return isGranted;
    }

    private boolean mayGrow(Holder holder, long moreBytes) {
        if (holder instanceof TableHolder held) {
            return held.bytes + moreBytes <= limitBytes(held.table) && tableBytes + moreBytes <= maxTableBytes();
        }
        return !(holder instanceof Client client && client.isLeaving);
    }

    private boolean fits(Client client) {
        long stayingBytes = stayingBytes();
        long heldBytes = stayingBytes + leavingBytes;
        if (client.isLeaving || heldBytes > limitBytes) {
            return false;
        }
        return (stayingBytes <= thresholdBytes() && heldBytes <= limitBytes - stepBytes / 2)
                || client.hashrate(nowNs()) > 0;
    }

    private boolean isScanDue() {
        long bytes = stayingBytes() + trusted.bytes;
        return bytes > thresholdBytes()
                && (!hasScanFailed || bytes >= failedScanBytes + stepBytes || nowNs() - failedScanNs >= RESCAN_NS);
    }

    private Shortages.Closing shed() {
        long nowNs = nowNs();
        long excessBytes = stayingBytes() - targetBytes();
        Shedding shedding = new Shedding(clients, nowNs);
        shedding.chooseIdle(excessBytes + trusted.bytes, stepBytes);
        shedding.chooseWorking(excessBytes, stepBytes);
        Shortages.Closing closing = Shortages.Closing.of(shedding.chosen());
        closing.clients().forEach(this::markLeaving);
        failedScanNs = nowNs;
        failedScanBytes = stayingBytes() + trusted.bytes;
        hasScanFailed = failedScanBytes > targetBytes() + stepBytes / 2;
        return closing;
    }

    private void setBytes(Lease lease, long bytes) {
        long change = bytes - lease.bytes;
        lease.bytes = bytes;
        lease.holder.bytes += change;
        if (lease.holder instanceof Client client) {
            clientBytes += change;
            leavingBytes += client.isLeaving ? change : 0;
        } else if (lease.holder instanceof TableHolder) {
            tableBytes += change;
        }
    }

    private void markLeaving(Client client) {
        if (!client.isLeaving) {
            client.isLeaving = true;
            leavingBytes += client.bytes;
            Client last = clients.remove(clients.size() - 1);
            if (!last.equals(client)) {
                last.index = client.index;
                clients.set(client.index, last);
            }
        }
    }

    synchronized void leave(Client client) {
        markLeaving(client);
        release(client.price);
    }

    synchronized void retain(Lease lease) {
        lease.users++;
    }

    synchronized void release(Lease lease) {
        if (--lease.users == 0) {
            setBytes(lease, 0);
        }
    }
}
