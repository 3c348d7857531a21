package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.payout.PayoutTerms;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MiningJob;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.ParsedCoinbase;
import io.otedama.testkit.PlainPool;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A coinbase pays accounts only once its split is durable in the journal. Otherwise the same amounts would be owed
 * again.
 */
class SplitDurabilityTest {
    private static final String POOL_SCRIPT =
            Hex.encode(Address.parse(PlainPool.ADDRESS, Network.BITCOIN_REGTEST).script());
    private static final String MINER = "2MxFajLApXpYk4VodBSZSt7rw8y4ryABkfA";
    private static final String MINER_SCRIPT = "a91436e9f191e0b75036a77f65e2eaa4752443233fbe87";
    private static final int HEADER_AND_COUNT = 81;
    private static final int MAX_RETRIES = 20;

    private final FakeFrontEnd frontEnd = new FakeFrontEnd();
    private final FakeNode node = new FakeNode(FakeNode.EASY_BITS);
    private final FaultyJournal journal = new FaultyJournal();
    private int height = 10;
    private Pool pool;

    @AfterEach
    void close() {
        pool.close();
    }

    @Test
    void coinbasePaysOnlyPoolWhileJournalFails() throws Exception {
        pool = PlainPool.builder(node, frontEnd)
                .fixedDifficulty(Difficulty.of("0.000001"))
                .payout(PayoutTerms.parse("tides"))
                .journal(journal)
                .build();
        pool.start();
        FakeMiner miner = new FakeMiner(frontEnd, MINER + ".rig", "x");
        assertThat(scripts(miner, nextJob())).containsExactly(POOL_SCRIPT); // Nobody had submitted a share before.
        assertThat(scripts(miner, jobThatPays(miner))).containsExactly(MINER_SCRIPT);

        journal.failAppend = n -> true;
        MiningJob unrecorded = nextJob();
        journal.failAppend = n -> false;
        assertThat(scripts(miner, unrecorded)).containsExactly(POOL_SCRIPT);
        assertThat(scripts(miner, jobThatPays(miner))).containsExactly(MINER_SCRIPT);
    }

    /** Returns the first job on a new tip. */
    private MiningJob nextJob() {
        Hash256 previous = node.pushBlock(++height, 1).previousBlock();
        await().until(() -> frontEnd.ingress().currentJob().previousBlock().equals(previous));
        return frontEnd.ingress().currentJob();
    }

    /**
     * Returns a job that pays the miner. If the ledger, journal or node takes half a second to respond, a job pays only
     * the pool, so a later one is used.
     */
    private MiningJob jobThatPays(FakeMiner miner) {
        MiningJob job = nextJob();
        for (int retry = 0; retry < MAX_RETRIES && !pays(job, miner); retry++) {
            job = nextJob();
        }
        return job;
    }

    private static boolean pays(MiningJob job, FakeMiner miner) {
        JobVariant variant = job.variant(miner.session.clientClass(), miner.session.owner());
        return Hex.encode(variant.coinbaseSuffix()).contains(MINER_SCRIPT);
    }

    /** Solves a job and returns the scripts that the block pays. */
    private List<String> scripts(FakeMiner miner, MiningJob job) throws Exception {
        int submittedBefore = node.submitted.size();
        miner.session.assign(job);
        assertThat(miner.submit(miner.solve(job, 1, job.networkTarget(), null))).isEqualTo(ShareVerdict.ACCEPTED);
        await().until(() -> node.submitted.size() > submittedBefore);
        byte[] raw = node.submitted.get(submittedBefore);
        return new ParsedCoinbase(Arrays.copyOfRange(raw, HEADER_AND_COUNT, raw.length)).scripts;
    }
}
