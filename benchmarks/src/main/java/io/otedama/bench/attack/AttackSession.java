package io.otedama.bench.attack;

import io.otedama.bench.run.Machine;
import io.otedama.bench.run.Programs;
import io.otedama.bench.run.ServerProcess;
import io.otedama.bench.run.Waits;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs attacks on one pool in sequence. Not thread-safe.
 *
 * <p>The honest miners connect first. For each attack, the session measures their performance without an attack,
 * reads the pool's heap size, and starts the attack while they keep mining. It takes measurements during the attack
 * and again after it has ended.
 */
final class AttackSession {
    /** The time that the pool gets to notice that the attackers have disconnected. */
    private static final long SETTLE_MILLIS = 300;

    private final Victim victim;
    private final HonestPlan honest;
    private final AttackLimits limits;
    private final double quietSeconds;
    private final long seed;

    /**
     * Creates a session.
     *
     * @param quietSeconds duration of the baseline before each attack
     * @param seed the random seed
     */
    AttackSession(Victim victim, HonestPlan honest, AttackLimits limits, double quietSeconds, long seed) {
        this.victim = victim;
        this.honest = honest;
        this.limits = limits;
        this.quietSeconds = quietSeconds;
        this.seed = seed;
    }

    /** Mines without measuring, to warm up the JIT compilers and caches on both sides. */
    void warmUp(double warmUpSeconds) {
        try (HonestMiners miners = new HonestMiners(victim, honest, warmUpSeconds)) {
            miners.connect();
            miners.mine(warmUpSeconds);
        }
    }

    /**
     * Runs one attack.
     *
     * @param index the attack's index in this session, which selects its source addresses
     * @param afterwards runs after the attackers have disconnected, while the honest miners are still connected
     */
    AttackRow run(Attack attack, int index, double attackSeconds, Runnable afterwards) {
        ServerHeap heap = new ServerHeap(victim.pid());
        if (victim.portFor(attack) == null) {
            return new AttackRow(attack, null);
        }
        try (HonestMiners miners = new HonestMiners(victim, honest, quietSeconds + attackSeconds)) {
            miners.connect();
            long heapQuiet = heap.liveBytes();
            HonestPhase quiet = miners.mine(quietSeconds);
            try (AttackRun run = new AttackRun(attack, index, victim, limits, seed + index)) {
                HonestPhase under = miners.mine(attackSeconds);
                long heapUnder = heap.liveBytes();
                long resident = heap.residentBytes();
                AttackCount count = run.stop();
                Waits.millis(SETTLE_MILLIS);
                afterwards.run();
                AttackRow.Heap memory = new AttackRow.Heap(heapQuiet, heapUnder, heap.liveBytes(), resident);
                return new AttackRow(attack, new AttackRow.Outcome(quiet, under, count, memory));
            }
        }
    }

    /**
     * Measures a pool's live heap, with the JDK's {@code jcmd}, and its resident memory. Each reading forces a full
     * garbage collection in the pool, so readings are taken between measurements.
     */
    record ServerHeap(@Nullable Long pid) {
        /** Unknown: the pool is not a Java process of this user, or no process ID was given. */
        static final long UNKNOWN = -1;

        private static final Pattern TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)\\s*$");

        /** Returns the size of all reachable objects, in bytes. */
        long liveBytes() {
            if (pid == null) {
                return UNKNOWN;
            }
            try {
                return pid == ProcessHandle.current().pid() ? Machine.liveHeapBytes() : totalBytes(histogram(pid));
            } catch (IOException e) {
                return UNKNOWN; // Not a Java process, or a runtime without the JDK's tools.
            }
        }

        /** Returns the process's resident memory, in bytes. */
        long residentBytes() {
            return pid != null && ServerProcess.exists(pid) ? new ServerProcess(List.of(pid)).residentBytes() : UNKNOWN;
        }

        private static String histogram(long pid) throws IOException {
            return Programs.output(List.of(Programs.ofJdk("jcmd"), Long.toString(pid), "GC.class_histogram"));
        }

        /** Parses the total from the last line of a class histogram. */
        static long totalBytes(String histogram) {
            Matcher total = TOTAL.matcher(histogram);
            return total.find() ? Long.parseLong(total.group(1)) : UNKNOWN;
        }
    }
}
