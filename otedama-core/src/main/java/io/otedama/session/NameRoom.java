package io.otedama.session;

import io.otedama.health.HealthCode;
import io.otedama.internal.Calls;
import io.otedama.internal.Log;
import io.otedama.internal.RecentMap;
import io.otedama.memory.Lease;
import io.otedama.memory.MemoryBudget;
import io.otedama.memory.Table;
import io.otedama.operation.Reload;
import io.otedama.security.AddressRange;
import io.otedama.security.RepeatLog;
import io.otedama.security.Source;
import io.otedama.spi.ComponentHealth;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may add a name to the ledger, which keeps it for good in {@link Table#NAMES}. Not thread-safe.
 *
 * <pre>
 *   from 70 %    health warns
 *   from 80 %    an address may have added an eighth of the room that is left, and its subnet a quarter
 *   from 90 %    a name's first share must also be harder, up to 4,096 times the starting difficulty
 *   at  100 %    no new name is admitted
 * </pre>
 *
 * <p>The third step holds against many addresses and across restarts, which the second does not. A name that has no share yet
 * counts while it is logged in, but never towards the last step, so the room cannot be closed without work.
 */
final class NameRoom {
    /** The result of {@link #doublingsFor} for a name that is not admitted. */
    static final int REFUSED = -1;

    static final int MAX_DOUBLINGS = 12;

    private static final double WARNING_FILL = 0.7;
    private static final double RATIONED_FILL = 0.8;
    private static final double RESERVE_FILL = 0.9;

    /** A few names, which an address may add however little room is left. */
    private static final long MIN_ADDRESS_BYTES = 2_048;

    private static final long MIN_SUBNET_BYTES = 4 * MIN_ADDRESS_BYTES;
    private static final int MAX_SOURCES = 1_024;
    private static final String COMPONENT = "worker names";
    private static final String REMEDY = "Raise the heap with -Xmx, or memoryBudget if you have set it, and "
            + Reload.advice() + "." + " If the log names an address that is not a farm of yours, ban it.";

    private final RepeatLog log = new RepeatLog(Log.of(WorkerTable.class));
    private final Lease lease;
    private final long limitBytes;
    private final Map<Source, Long> byAddress = RecentMap.byUse(MAX_SOURCES);
    private final Map<Source, Long> bySubnet = RecentMap.byUse(MAX_SOURCES);
    private long keptBytes;
    private long reservedBytes;

    /** The room that a name holds from its login until its first share. */
    record Reservation(Source source, int bytes) {}

    NameRoom(MemoryBudget budget) {
        this.lease = budget.lease(Table.NAMES);
        this.limitBytes = budget.limitBytes(Table.NAMES);
    }

    /** A front end may give a text that is no address. */
    static Source sourceOf(String address) {
        return Calls.parsed(() -> Source.of(AddressRange.parse(address).firstAddress()))
                .orElseGet(() -> new Source(false, 0));
    }

    /** Returns how often the starting difficulty must be doubled for this name's first share, or {@link #REFUSED}. */
    int doublingsFor(Reservation wanted) {
        long takenBytes = keptBytes + reservedBytes + wanted.bytes;
        double fill = (double) takenBytes / limitBytes;
        if (fill <= RATIONED_FILL) {
            return 0;
        }
        long freeBytes = limitBytes - takenBytes;
        Source source = wanted.source;
        if (keptBytes + wanted.bytes > limitBytes
                || byAddress.getOrDefault(source, 0L) > Math.max(freeBytes / 8, MIN_ADDRESS_BYTES)
                || bySubnet.getOrDefault(source.subnet(), 0L) > Math.max(freeBytes / 4, MIN_SUBNET_BYTES)) {
            return REFUSED;
        }
        double depth = (fill - RESERVE_FILL) / (1 - RESERVE_FILL);
        return (int) Math.ceil(MAX_DOUBLINGS * Math.min(Math.max(depth, 0), 1));
    }

    void onRefused(Source source) {
        log.warn(
                "refused",
                "The memory for worker names is " + percent() + "% full: not adding new names from " + source.network()
                        + ". " + REMEDY);
    }

    void reserve(Reservation reservation) {
        reservedBytes += reservation.bytes;
        count(reservation.source, reservation.bytes);
    }

    /** @param isKept whether the name has entered the ledger, so that it still counts against its address */
    void end(Reservation reservation, boolean isKept) {
        reservedBytes -= reservation.bytes;
        if (!isKept) {
            count(reservation.source, -reservation.bytes);
        }
    }

    private void count(Source source, long bytes) {
        byAddress.compute(source, (key, sum) -> plus(sum, bytes));
        bySubnet.compute(source.subnet(), (key, sum) -> plus(sum, bytes));
    }

    private static @Nullable Long plus(@Nullable Long sum, long bytes) {
        long total = bytes + (sum == null ? 0 : sum);
        return total > 0 ? total : null;
    }

    /** Charges a name that is in the ledger. */
    void keep(int bytes) {
        keptBytes += bytes;
        lease.force(keptBytes);
    }

    /** Returns the part of the room that is taken; above 1 if the ledger has more names than fit. */
    double fill() {
        return (double) (keptBytes + reservedBytes) / limitBytes;
    }

    private long percent() {
        return Math.round(100 * fill());
    }

    /** Returns null while there is ample room. */
    @Nullable
    ComponentHealth health() {
        if (fill() < WARNING_FILL) {
            return null;
        }
        String detail =
                "worker names take " + percent() + "% of their " + (limitBytes >> 20) + " MiB of memory; new names are"
                        + " limited from " + Math.round(100 * RATIONED_FILL) + "%, and known ones always log in";
        return ComponentHealth.degraded(COMPONENT, detail).dueTo(HealthCode.NAMES_NEARLY_FULL, REMEDY);
    }

    void close() {
        lease.release();
    }
}
