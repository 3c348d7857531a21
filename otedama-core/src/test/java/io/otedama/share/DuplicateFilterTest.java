package io.otedama.share;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.share.DuplicateFilter.Result;
import java.lang.management.ManagementFactory;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rule 14: no header hash is credited twice. */
class DuplicateFilterTest {
    private static Hash256 block(int salt) {
        return Hash256.ofInternal(hash(salt));
    }

    private static byte[] hash(int salt) {
        byte[] bytes = new byte[32];
        for (int i = 0; i < 4; i++) {
            bytes[i] = (byte) (salt >>> (8 * i));
        }
        return bytes;
    }

    @Test
    void rule14_duplicatesAreDetectedAfterTipSwitchesBack() {
        DuplicateFilter filter = new DuplicateFilter(8, 100);
        filter.onPreviousBlock(block(1));
        assertThat(filter.add(block(1), hash(7))).isEqualTo(Result.NEW);
        filter.onPreviousBlock(block(2));
        assertThat(filter.add(block(2), hash(7))).as("another block's set").isEqualTo(Result.NEW);
        filter.onPreviousBlock(block(1));
        assertThat(filter.add(block(1), hash(7))).isEqualTo(Result.DUPLICATE);
    }

    @Test
    void rule14_onlyLeastRecentTipIsEvicted() {
        DuplicateFilter filter = new DuplicateFilter(8, 100);
        for (int b = 1; b <= 4; b++) {
            filter.onPreviousBlock(block(b));
            filter.add(block(b), hash(7));
        }
        filter.onPreviousBlock(block(1)); // The oldest block becomes the tip again.
        filter.onPreviousBlock(block(5)); // Now block 2 is evicted, not block 1.
        filter.onPreviousBlock(block(1));
        assertThat(filter.add(block(1), hash(7))).isEqualTo(Result.DUPLICATE);
        assertThat(filter.add(block(3), hash(7))).isEqualTo(Result.DUPLICATE);
        assertThat(filter.add(block(4), hash(7))).isEqualTo(Result.DUPLICATE);
        assertThat(filter.add(block(5), hash(7))).as("a used set starts empty").isEqualTo(Result.NEW);
        assertThat(filter.add(block(2), hash(7))).isEqualTo(Result.BLOCK_FORGOTTEN);
    }

    @Test
    void growthKeepsToItsLimitByForgettingOldTips() {
        long limit = 1 << 20;
        AtomicLong grown = new AtomicLong();
        DuplicateFilter filter = new DuplicateFilter(1_000, 1 << 24);
        filter.limitGrowth(limit, grown::set);

        for (int b = 1; b <= 6; b++) {
            filter.onPreviousBlock(block(b));
            for (int i = 0; i < filter.capacity(block(b)); i++) {
                filter.add(block(b), hash(i));
            }
            assertThat(filter.size(block(b))).isEqualTo(filter.capacity(block(b)));
            assertThat(grown.get()).isBetween(limit / 2, limit);
        }

        assertThat(filter.add(block(6), hash(7), false)).isEqualTo(Result.DUPLICATE);
        assertThat(filter.add(block(6), hash(-1), false)).isEqualTo(Result.FULL);
        assertThat(filter.add(block(5), hash(7)))
                .as("credited before its set was dropped")
                .isEqualTo(Result.BLOCK_FORGOTTEN);
    }

    @Test
    void aSetUsesAllOfALimitThatIsNoPowerOfTwo() {
        long limit = 3 << 20;
        AtomicLong grown = new AtomicLong();
        DuplicateFilter filter = new DuplicateFilter(1_000, 1 << 24);
        filter.limitGrowth(limit, grown::set);
        filter.onPreviousBlock(block(1));
        int shares = (int) (limit / 10);

        IntStream.range(0, shares).forEach(i -> filter.add(block(1), hash(i)));
        IntStream.range(0, shares).filter(i -> i % 3 == 0).forEach(i -> filter.remove(block(1), hash(i)));

        assertThat(filter.capacity(block(1))).isGreaterThan(shares);
        assertThat(grown.get()).isLessThanOrEqualTo(limit);
        assertThat(IntStream.range(0, shares)
                        .filter(i -> filter.add(block(1), hash(i)) != (i % 3 == 0 ? Result.NEW : Result.DUPLICATE)))
                .isEmpty();
    }

    @Test
    void tipsThatAreBeingMinedDivideTheLimitAndKeepTheirShares() {
        long limit = 1 << 20;
        AtomicLong grown = new AtomicLong();
        DuplicateFilter filter = new DuplicateFilter(1_000, 1 << 24);
        filter.limitGrowth(limit, grown::set);
        filter.onPreviousBlock(block(1));
        filter.onPreviousBlock(block(2));
        filter.setCurrentTips(2);

        for (int i = 0; i < limit / 20; i++) {
            assertThat(filter.add(block(1 + i % 2), hash(i))).isEqualTo(Result.NEW);
            assertThat(filter.add(block(2 - i % 2), hash(i))).isEqualTo(Result.NEW);
        }

        assertThat(filter.add(block(1), hash(7))).isEqualTo(Result.DUPLICATE);
        assertThat(grown.get()).isBetween(limit / 2, limit);
    }

    @Test
    void rule14_fullSetRejectsWithoutEvicting() {
        DuplicateFilter filter = new DuplicateFilter(0, 1000);
        filter.onPreviousBlock(block(1));
        for (int i = 0; i < 1000; i++) {
            assertThat(filter.add(block(1), hash(i))).isEqualTo(Result.NEW);
        }
        assertThat(filter.add(block(1), hash(1000))).isEqualTo(Result.FULL);
        for (int i = 0; i < 1000; i++) {
            assertThat(filter.add(block(1), hash(i))).isEqualTo(Result.DUPLICATE);
        }
        filter.remove(block(1), hash(500));
        assertThat(filter.add(block(1), hash(1000))).isEqualTo(Result.NEW);
        assertThat(filter.add(block(1), hash(500))).isEqualTo(Result.FULL);
        assertThat(ShareVerdict.DUPLICATE_FILTER_FULL.code()).isEqualTo(20);
    }

    @Test
    void rule14_setBehavesLikeHashSet() {
        SeededRandom random = SeededRandom.forTest(getClass());
        long maxBytes = random.nextInt(100_000);
        for (int round = 0; round < 30; round++) {
            int max = 1 + random.nextInt(3000);
            HashSegments set = new HashSegments(max);
            set.reset(random.nextInt(64));
            Set<Integer> model = new HashSet<>();
            int universe = 1 + random.nextInt(2 * max);
            for (int step = 0; step < 4000; step++) {
                int key = random.nextInt(universe);
                byte[] hash = colliding(key, round);
                if (random.nextInt(3) == 0) {
                    set.remove(hash);
                    model.remove(key);
                } else {
                    Result expected =
                            model.contains(key) ? Result.DUPLICATE : model.size() >= max ? Result.FULL : Result.NEW;
                    assertThat(set.add(hash, true, maxBytes))
                            .as("round %d step %d", round, step)
                            .isEqualTo(expected);
                    if (expected == Result.NEW) {
                        model.add(key);
                    }
                }
                assertThat(set.size()).isEqualTo(model.size());
            }
        }
    }

    /** In odd rounds the two words of a hash cancel out, so nearly all keys fall into the same few segments. */
    private static byte[] colliding(int key, int round) {
        byte[] bytes = hash(key);
        if (round % 2 == 1) {
            bytes[8] = (byte) (key & 0xfc);
            bytes[9] = (byte) (key >>> 8);
        }
        return bytes;
    }

    @Test
    void firstBlocksUseReservedMemoryWithoutAllocating() {
        assertThat(allocatedByFirstBlocks(Long.MAX_VALUE)).isLessThan(100_000);
        assertThat(allocatedByFirstBlocks(1_000_000))
                .as("too little to reserve")
                .isBetween(10_000_000L, 100_000L * 24 * (DuplicateFilter.BLOCKS_KEPT + 1));
    }

    private static long allocatedByFirstBlocks(long maxBytes) {
        DuplicateFilter filter = new DuplicateFilter(100_000, 1_000_000);
        filter.reserve(maxBytes);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int b = 1; b <= 2 * DuplicateFilter.BLOCKS_KEPT; b++) {
            filter.onPreviousBlock(block(b));
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void rule14_allZeroHashIsHandledLikeAnyOther() {
        HashSegments set = new HashSegments(10);
        assertThat(set.add(new byte[32], true, Long.MAX_VALUE)).isEqualTo(Result.NEW);
        assertThat(set.add(new byte[32], true, Long.MAX_VALUE)).isEqualTo(Result.DUPLICATE);
        set.remove(new byte[32]);
        assertThat(set.size()).isZero();
        assertThat(set.add(new byte[32], true, Long.MAX_VALUE)).isEqualTo(Result.NEW);
    }

    @Test
    void reusedSetIsEmptyEvenIfOnlyPartlyClearedInAdvance() {
        SeededRandom random = SeededRandom.forTest(getClass());
        DuplicateFilter filter = new DuplicateFilter(2_000, 4_000);
        for (int b = 1; b <= 40; b++) {
            filter.onPreviousBlock(block(b));
            // Some blocks have almost no shares, so little of the next set is cleared in advance.
            int shares = random.nextInt(b % 3 == 0 ? 4_000 : 3);
            for (int i = 0; i < shares; i++) {
                assertThat(filter.add(block(b), hash(i))).isEqualTo(Result.NEW);
            }
            for (int i = 0; i < shares; i++) {
                assertThat(filter.add(block(b), hash(i))).isEqualTo(Result.DUPLICATE);
            }
        }
    }
}
