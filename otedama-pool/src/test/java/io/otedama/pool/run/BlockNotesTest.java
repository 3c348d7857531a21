package io.otedama.pool.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.MergedCoin;
import io.otedama.OfflineCoin;
import io.otedama.OfflineLedger;
import io.otedama.Pool;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.MiningJob;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cluster node a finds a block of a merged chain just before it fails, and reports it to node b, which then becomes the
 * leader.
 */
@Tag(Tags.SLOW)
class BlockNotesTest {
    private static final int BITS = 0x2000ffff;
    private static final Network NAMECOIN = Network.named("namecoin-regtest").orElseThrow();
    private static final String ALICE = FakeAddresses.of(1);
    private static final String BOB = FakeAddresses.of(2);
    private static final String CAROL = FakeAddresses.of(3);

    private final FaultyJournal journal = new FaultyJournal();
    private FakeFrontEnd frontEnd;
    private long extranonce;

    @TempDir
    private Path nodeDirectories;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void mergedBlockIsCreditedOnceToMinersWhoEarnedIt(boolean isOfAnOlderVersion) throws Exception {
        Path a = nodeDirectories.resolve("a");
        try (Pool pool = start(a)) {
            for (String miner : List.of(ALICE, ALICE, ALICE, BOB)) {
                assertThat(submit(miner, false)).isEqualTo(ShareVerdict.ACCEPTED);
            }
            assertThat(pool.snapshot().blocks()).isEmpty();
            journal.failAppend = n -> true;
            submit(ALICE, true);
            await().until(() -> !BlockNotes.pending(a).isEmpty());
        }
        if (isOfAnOlderVersion) {
            joinProofAndClaim(DataDirectory.MERGED.in(a));
        }
        List<String> notes = BlockNotes.pending(a);
        assertThat(notes).singleElement().asString().startsWith("merged 1 ");

        journal.failAppend = n -> false;
        try (Pool b = start(nodeDirectories.resolve("b"))) {
            assertThat(submit(CAROL, false)).isEqualTo(ShareVerdict.ACCEPTED);
            assertThat(BlockNotes.recover(b, notes.get(0).replace("merged 1 ", "merged 98 ")))
                    .as("a chain that is not mined here")
                    .isCompletedExceptionally();
            BlockNotes.recover(b, notes.get(0)).join();
            BlockNotes.recover(b, notes.get(0)).join();
            await().until(() -> b.merged().get(0).blocks().get(0).status() == Status.MATURE);
            assertThat(b.snapshot().blocks()).as("of the pool's own chain").isEmpty();
        }

        OfflineLedger ledger = OfflineLedger.replay(OfflineCoin.of(NAMECOIN).journal(journal), at -> {});
        assertThat(Stream.of(ALICE, BOB, CAROL)
                        .map(miner -> ledger.balance(miner).orElseThrow().payable()))
                .containsExactly(750L, 250L, 0L);
    }

    private Pool start(Path data) {
        frontEnd = new FakeFrontEnd();
        FakeNode node = new FakeNode(FakeNode.HARD_BITS);
        FakeMergedNode child = new FakeMergedNode(1, BITS);
        child.chain = block -> BlockPosition.inChain(200);
        Pool pool = PlainPool.builder(node, frontEnd)
                .fixedDifficulty(Difficulty.of("0.000000002"))
                .payout(PayoutTerms.of("prop"))
                .dataDirectory(data)
                .errorHandler((where, error, fatal) -> {})
                .journal(journal)
                .merge(MergedCoin.of(NAMECOIN, child, FakeAddresses.of(9)))
                .build();
        pool.start();
        await().until(() -> pool.merged().get(0).height() > 0);
        var previous = node.pushBlock(11, 1).previousBlock(); // The job for this tip commits to the merged block.
        await().until(() -> frontEnd.ingress().currentJob().previousBlock().equals(previous));
        return pool;
    }

    private ShareVerdict submit(String address, boolean isBlock) throws InterruptedException {
        FakeMiner miner = new FakeMiner(frontEnd, address + ".rig.NMC=" + address, "x");
        MiningJob job = frontEnd.ingress().currentJob();
        miner.session.assign(job);
        Target block = Target.ofCompact(BITS);
        return miner.submit(
                isBlock
                        ? miner.solve(job, ++extranonce, block, null)
                        : miner.solve(job, ++extranonce, Target.ofCompact(0x2010ffff), block));
    }

    private static void joinProofAndClaim(Path merged) throws IOException {
        try (Stream<Path> files = Files.list(merged.resolve("1"))) {
            Path proof = files.filter(file -> file.toString().endsWith(".block"))
                    .findFirst()
                    .orElseThrow();
            Path claim = Path.of(proof + ".claim");
            String hash = proof.getFileName().toString().split("[-.]", -1)[1];
            Path both = Files.move(proof, merged.resolve("1-" + hash + ".auxpow"));
            Files.write(both, Files.readAllBytes(claim), StandardOpenOption.APPEND);
            Files.delete(claim);
        }
    }
}
