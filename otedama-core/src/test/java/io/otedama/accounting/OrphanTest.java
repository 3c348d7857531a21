package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.payout.NetworkBits;
import io.otedama.spi.BlockRecord.Status;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Balances equal those of a run in which the orphaned blocks never existed and their shares were ordinary shares. */
class OrphanTest {
    private static final int BLOCKS = 40;
    private static final int MATURITY = 20;
    /** The stride between tested depths. The offset is random, so other builds test other depths. */
    private static final int STEP = SeededRandom.rounds(4, 1);

    private static final int TERMS_BLOCKS = 7;
    private static final long VALUE = 312_500_000;

    private final SeededRandom random = SeededRandom.forTest(getClass());

    @ParameterizedTest
    @ValueSource(strings = {"solo:fee=100", "prop:fee=100", "pplns:fee=100", "tides:fee=100", "pps:fee=100"})
    void anOrphanAtAnyDepthLeavesNoTrace(String terms) {
        leaveNoTrace(terms);
    }

    /** No work of an orphan's miners counts twice, whichever schemes distribute the next block. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "pplns|prop|pplns:window=3",
                "prop:fee=100|prop:fee=50|tides:direct=no|prop",
                "prop|pps:fee=100|prop",
                "tides:window=0.5|prop||solo:direct=no|prop"
            })
    void soItIsThroughChangesOfTerms(String terms) {
        leaveNoTrace(terms);
    }

    private void leaveNoTrace(String terms) {
        for (int depth = 1 + random.nextInt(STEP); depth <= MATURITY; depth += STEP) {
            long seed = random.nextLong();
            Set<Integer> orphans = new HashSet<>();
            for (int i = 0; i < 1 + depth / 4; i++) {
                orphans.add(random.nextInt(BLOCKS));
            }
            AccountingRig with = run(terms, seed, orphans, depth, true);
            AccountingRig without = run(terms, seed, orphans, depth, false);
            assertThat(with.balances())
                    .as("%s, orphans %s at depth %d, seed %d", terms, orphans, depth, seed)
                    .isEqualTo(without.balances());
        }
    }

    /**
     * @param depth the number of blocks found after an orphan before it is disconnected; those blocks are disconnected
     *     with it and then reconnected
     * @param theyWere whether the orphans are mined as blocks at all
     */
    private static AccountingRig run(String terms, long seed, Set<Integer> orphans, int depth, boolean theyWere) {
        Random course = new Random(seed);
        AccountingRig rig = new AccountingRig();
        rig.job(NetworkBits.ofWork(1000), VALUE);
        String[] all = terms.split("\\|");
        Map<Hash256, String> finders = new HashMap<>();
        List<Hash256> chain = new ArrayList<>();
        for (int block = 0; block < BLOCKS + MATURITY; block++) {
            if (block % TERMS_BLOCKS == 0) {
                rig.change(all[block / TERMS_BLOCKS % all.length]);
            }
            for (int i = course.nextInt(5); i > 0; i--) {
                rig.share("m" + course.nextInt(9), 1 + course.nextInt(200));
            }
            String finder = "m" + course.nextInt(9);
            BigInteger work = BigInteger.valueOf(1 + course.nextInt(200));
            Hash256 hash = AccountingRig.hash(block);
            if (orphans.contains(block) && !theyWere) {
                rig.share(finder, work);
            } else {
                finders.put(hash, finder);
                rig.blockShare(finder, work, hash);
                rig.block(Status.FOUND, hash, finder, VALUE + block);
                rig.block(Status.IN_CHAIN, hash, finder, VALUE + block);
            }
            chain.add(hash);
            int left = block - depth;
            if (left >= 0 && orphans.contains(left) && theyWere) {
                reorganise(rig, chain, finders, left);
            }
            int mature = block - MATURITY - 1;
            if (mature >= 0 && !orphans.contains(mature)) {
                become(rig, Status.MATURE, mature, finders);
            }
        }
        rig.job(NetworkBits.ofWork(1000), VALUE);
        return rig;
    }

    /** Disconnects a block and its successors, and then reconnects the successors on another branch. */
    private static void reorganise(AccountingRig rig, List<Hash256> chain, Map<Hash256, String> finders, int gone) {
        for (int block = chain.size() - 1; block >= gone; block--) {
            become(rig, Status.ORPHANED, block, finders);
        }
        for (int block = gone + 1; block < chain.size(); block++) {
            if (finders.containsKey(AccountingRig.hash(block))) {
                become(rig, Status.IN_CHAIN, block, finders);
            }
        }
    }

    private static void become(AccountingRig rig, Status status, int block, Map<Hash256, String> finders) {
        Hash256 hash = AccountingRig.hash(block);
        rig.block(status, hash, finders.getOrDefault(hash, ""), VALUE + block);
    }
}
