package io.otedama.merged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Target;
import io.otedama.chain.Vectors;
import io.otedama.spi.MergedWork;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the coinbase commitment to merged chains against bytes that real daemons accepted. */
class MergedJobTest {
    private static MergedWork work(int chainId, Hash256 hash, int bits) {
        return new MergedWork(hash, chainId, Hash256.ZERO, 1, bits, 1);
    }

    private static Hash256 hash(int seed) {
        byte[] bytes = new byte[32];
        new Random(seed).nextBytes(bytes);
        return Hash256.ofInternal(bytes);
    }

    @Test
    void commitsToTwoChainsInOneCoinbase() {
        Vectors v = Vectors.of("merged_two_children.txt");
        MergedJob job = new MergedJob(
                List.of(0, 1),
                List.of(
                        work(98, Hash256.ofInternal(v.bytes("98.hash")), 0x207fffff),
                        work(63, Hash256.ofInternal(v.bytes("63.hash")), 0x207fffff)),
                chain -> "chain " + chain,
                (from, solution) -> {});

        assertThat(Hex.encode(job.bytes())).isEqualTo(Hex.encode(v.bytes("commitment")));
        assertThat(job.children()).extracting(MergedJob.Child::slot).containsExactly(0, 1);
        assertThat(job.children())
                .extracting(MergedJob.Child::branch)
                .containsExactly(v.hashes("98.branch"), v.hashes("63.branch"));
    }

    @Test
    void aSingleChainNeedsNoTree() {
        Hash256 block = hash(1);
        MergedJob job = new MergedJob(
                List.of(0), List.of(work(98, block, 0x207fffff)), chain -> "chain " + chain, (from, solution) -> {});

        assertThat(Hex.encode(job.bytes())).isEqualTo("fabe6d6d" + block + "0100000000000000");
        assertThat(job.children().get(0).branch()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"98;63, 2", "98;50, 32", "1;16;90, 4", "0;65536, 131072", "7, 1"})
    void theTreeIsAsSmallAsTheIdsAllow(String ids, int size) {
        List<Integer> chains =
                Arrays.stream(ids.split(";")).map(Integer::valueOf).toList();
        List<Hash256> blocks =
                IntStream.range(0, chains.size()).mapToObj(MergedJobTest::hash).toList();
        assertThat(MergedTree.of(chains, blocks).size()).isEqualTo(size);
    }

    @Test
    void everyBranchLeadsToTheRootAndNoTwoChainsShareASlot() {
        Random random = new Random(5);
        for (int round = 0; round < 200; round++) {
            Set<Integer> ids = new HashSet<>();
            while (ids.size() <= round % 6) {
                ids.add(random.nextInt(1 << 16));
            }
            List<Integer> chains = new ArrayList<>(ids);
            List<Hash256> blocks = chains.stream().map(MergedJobTest::hash).toList();
            MergedTree tree = MergedTree.of(chains, blocks);
            Set<Integer> slots = new HashSet<>();
            for (int i = 0; i < chains.size(); i++) {
                assertThat(slots.add(tree.slots().get(i))).isTrue();
                assertThat(AuxPowRules.root(
                                blocks.get(i),
                                tree.branches().get(i),
                                tree.slots().get(i)))
                        .isEqualTo(tree.root());
            }
        }
    }

    @Test
    void rejectsDuplicateChainIds() {
        assertThatThrownBy(() -> MergedTree.of(List.of(98, 98), List.of(hash(1), hash(2))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("98");
    }

    @Test
    void easiestChainTargetSelectsCandidateShares() {
        MergedJob job = new MergedJob(
                List.of(0, 2),
                List.of(work(98, hash(1), 0x1a00ffff), work(63, hash(2), 0x1b00ffff)),
                chain -> "chain " + chain,
                (from, solution) -> {});
        assertThat(job.easiestTarget()).isEqualTo(Target.ofCompact(0x1b00ffff));
        assertThat(job.children()).extracting(MergedJob.Child::chain).containsExactly(0, 2);
    }
}
