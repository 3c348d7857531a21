package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.SeededRandom;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pool, chain and payments in a process of their own, mined from here, killed at named points of {@link KillTrap}, one life after the
 * other in one directory, and at random instants. Between two of these lives terms, wallet and clock change, old copies of the
 * directory or the whole machine are restored, and two pay at once; what happens meanwhile is in {@link KillOperator}. After every kill:
 * what was acknowledged is in the journal, nothing is credited twice, nobody is paid twice, the books add up. At the end everybody has
 * what he was owed, to the unit. {@code -Dkills=N} for more, and for every point instead of a few.
 */
class PoolKillIT {
    private static final int KILLS = Integer.getInteger("kills", 3);
    private static final int MAX_SHARES = 250;

    /** Before them there is nothing that could be checked. */
    private static final int FIRST_SHARES = 100;

    private static final int FEW_POINTS = 2;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) // a fault is found in what it leaves
    Path data;

    @Test
    void whatWasAcknowledgedSurvivesEveryKill() throws Exception {
        long seed = SeededRandom.seedFor(PoolKillIT.class);
        System.out.println("PoolKillIT: kills " + KILLS);
        Random random = new Random(seed);
        KillRig rig = new KillRig(data);
        rig.liveUntil(FIRST_SHARES);
        List<String> points = points(random);
        for (String point : points) {
            int hit = 1 + random.nextInt(hits(point));
            rig.live(point, hit, pool -> pool.out().contains("at " + point));
        }
        for (int kill = 0; kill < KILLS; kill++) {
            int shares = rig.acknowledged() + 1 + random.nextInt(MAX_SHARES);
            if (random.nextBoolean()) {
                rig.liveUntil(shares);
            } else {
                rig.liveUntilExplained(shares);
            }
            rig.change(random);
            System.out.println("PoolKillIT kill " + (kill + 1) + ", " + rig.acknowledged() + " shares acknowledged");
        }
        System.out.println("PoolKillIT " + rig.restored() + " restored");
        assertThat(rig.settle().confirmedPayments()).isGreaterThan(points.size() / 5);
    }

    /** In the order in which a payment meets them. */
    private static List<String> points(Random random) {
        List<String> points = new ArrayList<>(KillTrap.POINTS);
        while (Integer.getInteger("kills") == null && points.size() > FEW_POINTS) {
            points.remove(random.nextInt(points.size()));
        }
        return points;
    }

    /** Batches are many, payments few. */
    private static int hits(String point) {
        return point.endsWith("-write") || point.endsWith("-force") ? 40 : 2;
    }
}
