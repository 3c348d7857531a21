package io.otedama.pool.drill;

import io.otedama.internal.Threads;
import io.otedama.pool.demo.DemoChain;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs the failover drill's test miner ({@link AckMiner}) on its own thread against the current cluster leader, until
 * it is closed. The period spent mining at one leader is called a shift. Shifts are numbered, and consecutive shifts
 * mine for different accounts.
 */
final class LeaderMiner implements AutoCloseable {
    static final List<String> ACCOUNTS = Stream.concat(
                    Stream.of(DemoChain.BITCOIN_ADDRESS), DemoChain.ACCOUNTS.stream())
            .toList();

    /** The pause after each share. A hundred shares per second leave enough CPU time for the cluster nodes. */
    private static final Duration SHARE_INTERVAL = Duration.ofMillis(10);

    final Leader leader;
    final int shift;
    final AckMiner miner = new AckMiner(SHARE_INTERVAL);
    private final Thread thread = Threads.of("otedama-drill-miner", this::mine);
    private volatile boolean stopping;

    LeaderMiner(Leader leader, int shift) {
        this.shift = shift;
        this.leader = leader;
        thread.start();
    }

    static String accountOf(int shift) {
        return ACCOUNTS.get(shift % ACCOUNTS.size());
    }

    /** Returns the shift number in a worker name of the form {@code ACCOUNT.SHIFT.rig}. */
    static int shiftOf(String worker) {
        return Integer.parseInt(worker.substring(worker.indexOf('.') + 1, worker.lastIndexOf('.')));
    }

    private void mine() {
        try {
            miner.mine(leader.port(), accountOf(shift) + "." + shift, () -> stopping);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        stopping = true;
        Threads.joinUninterruptibly(thread);
    }
}
