package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.account.Logins;
import io.otedama.chain.SeededRandom;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs pool, chain and payments in a separate process, mines from this one, and kills the pool repeatedly on one
 * directory, at the named points of {@link KillTrap} and at random moments. Between runs the payout scheme, wallet and
 * clock change, old copies of the directory or the whole host are restored, and two copies pay concurrently;
 * {@link KillOperator} acts during the runs. After every kill, all acknowledged shares are in the journal, nothing is
 * credited or paid twice, and the ledger balances. At the end every miner has received exactly what it was owed. Use
 * {@code -Dkills=N} for more kills and for all points instead of a few.
 */
@Tag(Tags.KILL)
class PoolKillIT {
    private static final int KILLS = Integer.getInteger("kills", 3);
    private static final int MAX_SHARES = 250;

    /** Before this many shares there is nothing to check. */
    private static final int FIRST_SHARES = 100;

    private static final int FEW_POINTS = 2;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) // The directory is kept after a failure, for diagnosis.
    Path data;

    @Test
    @Tag(Tags.PROCESS)
    void acknowledgedSharesSurviveEveryKill() throws Exception {
        long seed = SeededRandom.seedFor(PoolKillIT.class);
        System.out.println("PoolKillIT: kills " + KILLS);
        Random random = new Random(seed);
        KillRig rig = new KillRig(data, Logins.ADDRESSES);
        rig.runUntil(FIRST_SHARES);
        List<String> points = points(random);
        for (String point : points) {
            int hit = 1 + random.nextInt(hits(point));
            rig.runAndKill(point, hit, pool -> pool.out().contains("at " + point));
        }
        for (int kill = 0; kill < KILLS; kill++) {
            int shares = rig.acknowledged() + 1 + random.nextInt(MAX_SHARES);
            if (random.nextBoolean()) {
                rig.runUntil(shares);
            } else {
                rig.runUntilReconciled(shares);
            }
            rig.changeRandomly(random);
            System.out.println("PoolKillIT kill " + (kill + 1) + ", " + rig.acknowledged() + " shares acknowledged");
        }
        System.out.println("PoolKillIT " + rig.restoreCount() + " restored");
        assertThat(rig.settle().confirmedPayments()).isGreaterThan(points.size() / 5);
    }

    /**
     * Has no tag, so that {@code verify} kills one whole pool and sees it pay. A long run tests every point, each with a
     * payout of its own.
     */
    @Test
    void namedAccountsArePaidOnceAfterAKillBetweenTransferAndBroadcast() throws Exception {
        KillRig rig = new KillRig(data, Logins.NAMES);
        boolean isLong = Boolean.getBoolean("otedama.long-runs");
        for (String point : isLong ? KillTrap.TRANSFER_POINTS : List.of("after-transfer-flush")) {
            List<String> output = rig.runAndKill(point, 1, pool -> pool.out().contains("at " + point));
            assertThat(output).contains("at " + point);
        }
        rig.settle();
    }

    /** Returns the kill points to test, in the order in which a payment passes them. */
    private static List<String> points(Random random) {
        List<String> points = new ArrayList<>(KillTrap.POINTS);
        while (Integer.getInteger("kills") == null && points.size() > FEW_POINTS) {
            points.remove(random.nextInt(points.size()));
        }
        return points;
    }

    /** Returns how often a point may be passed before the kill. Journal batches are frequent and payments rare. */
    private static int hits(String point) {
        return point.endsWith("-write") || point.endsWith("-force") ? 40 : 2;
    }
}
