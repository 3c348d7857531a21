package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.payout.PayoutTerms;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MiningJob;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.ParsedCoinbase;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On a chain whose difficulty changes at every block, each job is the first job at its difficulty. */
class FirstJobTest {
    private static final String OLD = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String NEW = "2MxFajLApXpYk4VodBSZSt7rw8y4ryABkfA";
    private static final int HARD = 0x1f00ffff; // Four times the work of EASY.
    private static final int EASY = 0x1f03fffc;
    private static final int CHANGES = 6;
    private static final int MAX_RETRIES = 20;
    private static final int EXTRANONCE_BYTES = 12;

    private final FakeFrontEnd frontEnd = new FakeFrontEnd();
    private final FakeNode node = new FakeNode(HARD);
    private int height = 10;

    @Test
    void firstJobCoinbaseUsesWindowOfItsOwnDifficulty() throws Exception {
        try (Pool pool = PlainPool.builder(node, frontEnd)
                .payoutAddress("bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080")
                .fixedDifficulty(Difficulty.ofTarget(Target.ofCompact(EASY), 1))
                .payout(PayoutTerms.parse("tides:window=0.9"))
                .build()) {
            pool.start();
            submitShare(new FakeMiner(frontEnd, OLD + ".rig", "x"));
            submitShare(new FakeMiner(frontEnd, NEW + ".rig", "x"));
            for (int change = 0; change < CHANGES; change++) {
                node.bits = change % 2 == 0 ? EASY : HARD;
                assertThat(payees(firstJob()))
                        .as("at change %d", change)
                        .isEqualTo(change % 2 == 0 ? List.of(script(NEW)) : List.of(script(NEW), script(OLD)));
            }
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void soloFinderIsPaidAtEveryDifficulty() throws Exception {
        InMemoryJournal journal = new InMemoryJournal();
        journal.retain(1);
        try (Pool pool = PlainPool.builder(node, frontEnd)
                .payoutAddress("bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080")
                .payout(PayoutTerms.parse("solo:fee=100"))
                .journal(journal)
                .build()) {
            pool.start();
            List<FakeMiner> finders =
                    List.of(new FakeMiner(frontEnd, OLD + ".rig", "x"), new FakeMiner(frontEnd, NEW + ".rig", "x"));
            for (int change = 0; change < CHANGES; change++) {
                node.bits = change % 2 == 0 ? EASY : HARD;
                nextJob();
                FakeMiner finder = finders.get(change % 3 == 0 ? 0 : 1);
                MiningJob job = frontEnd.ingress().currentJob();
                finder.session.assign(job);
                assertThat(finder.submit(finder.solve(job, 1, job.networkTarget(), null)))
                        .isEqualTo(ShareVerdict.ACCEPTED);
                int blocks = change + 1;
                await().until(() -> node.submitted.size() == blocks);
                // Do this at once: the pool polls every second at first, and rarely after that.
                node.submittedHashes().forEach(hash -> node.setPosition(hash, BlockPosition.inChain(200)));
            }
            await().until(() -> pool.snapshot().blocks().stream().allMatch(block -> block.status() == Status.MATURE));
        }
        OfflineLedger ledger = OfflineLedger.replay(journal, sequence -> {});
        assertThat(ledger.balance(OLD).orElseThrow().paid()).isEqualTo(2 * 4_950_000_000L);
        assertThat(ledger.balance(NEW).orElseThrow().paid()).isEqualTo(4 * 4_950_000_000L);
        assertThat(ledger.balance("pool:fee").orElseThrow().payable()).isEqualTo(CHANGES * 50_000_000L);
    }

    /** Submits a share worth a quarter of the larger window, and all of the smaller one. */
    private void submitShare(FakeMiner miner) throws Exception {
        MiningJob job = frontEnd.ingress().currentJob();
        miner.session.assign(job);
        assertThat(miner.submit(miner.solve(job, 1, Target.ofCompact(EASY), job.networkTarget())))
                .isEqualTo(ShareVerdict.ACCEPTED);
    }

    private static String script(String address) {
        return Hex.encode(Address.parse(address, Network.BITCOIN_REGTEST).script());
    }

    /**
     * Returns the first job of a new block. If the ledger takes half a second to respond, the job pays only the pool;
     * the next block's first job is then used instead.
     */
    private JobVariant firstJob() {
        JobVariant variant = nextJob();
        for (int retry = 0; retry < MAX_RETRIES && variant.splitId() == CoinbaseSplitSource.POOL_SPLIT; retry++) {
            variant = nextJob();
        }
        return variant;
    }

    private JobVariant nextJob() {
        Hash256 previous = node.pushBlock(++height, 1).previousBlock();
        await().until(() -> frontEnd.ingress().currentJob().previousBlock().equals(previous));
        return frontEnd.ingress().currentJob().variant(ClientClass.STANDARD);
    }

    private static List<String> payees(JobVariant variant) {
        return new ParsedCoinbase(ParsedCoinbase.bytes(variant, new byte[EXTRANONCE_BYTES]))
                .scripts.stream()
                        .filter(script -> !script.startsWith("6a"))
                        .sorted(Comparator.comparing(script -> script.equals(script(OLD)) ? 1 : 0))
                        .toList();
    }
}
