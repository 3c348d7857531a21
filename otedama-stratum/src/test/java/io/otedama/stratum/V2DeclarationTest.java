package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.RawTransaction;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.chain.TemplateTransaction;
import io.otedama.error.NodeException;
import io.otedama.job.CustomJobs;
import io.otedama.job.DeclaredBlocks;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.Job;
import io.otedama.job.JobFactory;
import io.otedama.job.JobTable;
import io.otedama.memory.MemoryBudget;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.spi.FoundBlock;
import io.otedama.spi.MiningJob.Purpose;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobToken;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobTokenSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJob;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJobError;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJobSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.ProvideMissingTransactions;
import io.otedama.stratum.v2.message.DeclarationMessages.ProvideMissingTransactionsSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.PushSolution;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJobSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetTarget;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesError;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesExtended;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannel;
import io.otedama.stratum.v2.message.SetupFlags;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests job declaration with full transaction data. Every declaration gets a response, whatever the node and the miner
 * do.
 */
class V2DeclarationTest extends V2ServerTest {
    private static final int DECLARATION = 1;
    private static final int DECLARE_TX_DATA = 1;
    private static final int EASY_BITS = 0x207fffff;
    private static final byte[] POOL_SCRIPT = Hex.decode("0014ebe1b7dcc293ccaa0ee743a86f89df8258c208fc");
    private static final String FIFTY_COINS = "00f2052a01000000";
    private static final TemplateTransaction IN_TEMPLATE = transaction(1);
    private static final TemplateTransaction NOT_IN_TEMPLATE = transaction(2);

    private final JobTable table = new JobTable();
    private final JobFactory factory = new JobFactory(
            ExtranonceLayout.DEFAULT, POOL_SCRIPT, "", (value, size, budget) -> CoinbaseSplit.POOL_ONLY, s -> {}, 1);
    private final BlockingQueue<FoundBlock> validated = new LinkedBlockingQueue<>(100);
    private final BlockingQueue<FoundBlock> sent = new LinkedBlockingQueue<>(100);
    private final CountDownLatch releaseNode = new CountDownLatch(1);
    private volatile Function<FoundBlock, Optional<String>> node = block -> Optional.empty();

    private static TemplateTransaction transaction(int number) {
        byte[] data = Hex.decode("0200000001" + String.format("%02x", number) + "00".repeat(35) + "00ffffffff" + "01"
                + "0100000000000000" + "0151" + "00000000");
        return RawTransaction.ofTemplate(data, new Sha256d());
    }

    private final class Nodes implements DeclaredBlocks {
        @Override
        public Optional<String> refusalOf(FoundBlock block) {
            validated.add(block);
            return node.apply(block);
        }

        @Override
        public boolean send(FoundBlock block) {
            return sent.add(block);
        }
    }

    @BeforeEach
    void startPoolWithNode() {
        engine.customJobs = new CustomJobs(table, POOL_SCRIPT, ExtranonceLayout.DEFAULT, new Nodes());
        publish(2, 0);
        startV2();
    }

    @AfterEach
    void unblockNode() {
        releaseNode.countDown();
    }

    private void publish(int height, int previous) {
        publish(height, previous, 5_000_000_000L);
    }

    private void publish(int height, int previous, long value) {
        engine.publish(addToTable(height, previous, value));
    }

    private Job addToTable(int height, int previous, long value) {
        byte[] tip = new byte[Hash256.BYTES];
        tip[0] = (byte) previous;
        BlockTemplate template = BlockTemplate.builder()
                .height(height)
                .previousBlock(Hash256.ofInternal(tip))
                .bits(EASY_BITS)
                .minTime(1_700_000_000)
                .curTime(1_700_000_100)
                .coinbaseValue(value)
                .transactions(List.of(IN_TEMPLATE))
                .build();
        Job job = factory.make(template, Purpose.NEW_BLOCK, template.curTime());
        table.add(job);
        return job;
    }

    private V2Peer connectDeclarator() throws IOException {
        V2Peer peer = peer().setup(DECLARATION, 2, 2, DECLARE_TX_DATA);
        peer.expect(SetupConnectionSuccess.class);
        return peer;
    }

    private static byte[] allocateToken(V2Peer peer) throws IOException {
        peer.send(new AllocateMiningJobToken("addr", 1));
        return peer.expect(AllocateMiningJobTokenSuccess.class).miningJobToken();
    }

    private static void declare(V2Peer peer, int id, int height, TemplateTransaction... transactions)
            throws IOException {
        declare(peer, id, height, FIFTY_COINS, transactions);
    }

    private static void declare(V2Peer peer, int id, int height, String value, TemplateTransaction... transactions)
            throws IOException {
        byte[] token = allocateToken(peer);
        String prefix = "0200000001" + "00".repeat(32) + "ffffffff" + "15" + String.format("%02x", 0x50 + height);
        String suffix = "ffffffff" + "01" + value + "16" + Hex.encode(POOL_SCRIPT) + "00000000";
        List<Hash256> wtxids =
                List.of(transactions).stream().map(TemplateTransaction::wtxid).toList();
        peer.send(new DeclareMiningJob(
                id, token, 0x20000000, Hex.decode(prefix), Hex.decode(suffix), wtxids, new byte[0]));
    }

    private static void provide(V2Peer peer, TemplateTransaction... transactions) throws IOException {
        long id = peer.expect(ProvideMissingTransactions.class).requestId();
        List<byte[]> data =
                List.of(transactions).stream().map(TemplateTransaction::data).toList();
        peer.send(new ProvideMissingTransactionsSuccess(id, data));
    }

    private static void assertAccepted(V2Peer peer, int id) throws IOException {
        assertThat(peer.expect(DeclareMiningJobSuccess.class).requestId()).isEqualTo(id);
    }

    private static String expectRejection(V2Peer peer, int id) throws IOException {
        DeclareMiningJobError error = peer.expect(DeclareMiningJobError.class);
        assertThat(error.requestId()).isEqualTo(id);
        return error.errorCode() + ": " + new String(error.errorDetails(), StandardCharsets.UTF_8);
    }

    @Test
    void nodeValidatesWholeDeclaredBlock() throws Exception {
        V2Peer peer = connectDeclarator();
        declare(peer, 5, 2, NOT_IN_TEMPLATE, IN_TEMPLATE);
        provide(peer, NOT_IN_TEMPLATE);
        assertAccepted(peer, 5);
        FoundBlock block = validated.take();
        assertThat(block.transactions())
                .extracting(TemplateTransaction::txid)
                .containsExactly(NOT_IN_TEMPLATE.txid(), IN_TEMPLATE.txid());
        assertThat(block.transactions().get(1)).as("kept once").isSameAs(IN_TEMPLATE);
        declare(peer, 6, 2, IN_TEMPLATE, NOT_IN_TEMPLATE);
        assertAccepted(peer, 6); // A transaction that was provided once is not requested again.
        node = any -> Optional.of("bad-txns");
        declare(peer, 7, 2, IN_TEMPLATE);
        assertThat(expectRejection(peer, 7)).isEqualTo("invalid-job: bad-txns");
    }

    @Test
    void jobOnCompetingTipIsStaleRatherThanInvalid() throws Exception {
        V2Peer peer = connectDeclarator();
        for (String reason : List.of("bad-txns-inputs-missingorspent", "bad-txns-BIP30", "bad-txns-nonfinal")) {
            node = any -> Optional.of(reason);
            declare(peer, 1, 2, IN_TEMPLATE);
            assertThat(expectRejection(peer, 1)).isEqualTo("stale-chain-tip: " + reason);
        }
    }

    @Test
    void nodeDecidesOnFeesBeyondPoolTemplate() throws Exception {
        String hundredCoins = "00e40b5402000000";
        V2Peer peer = connectDeclarator();
        declare(peer, 1, 2, hundredCoins, IN_TEMPLATE);
        assertAccepted(peer, 1);
        node = any -> Optional.of("bad-cb-amount");
        declare(peer, 2, 2, hundredCoins, IN_TEMPLATE);
        assertThat(expectRejection(peer, 2)).startsWith("invalid-coinbase-tx: ");
        node = any -> {
            throw new NodeException("down");
        };
        declare(peer, 3, 2, hundredCoins, IN_TEMPLATE);
        assertThat(expectRejection(peer, 3)).startsWith("stale-chain-tip: ");
    }

    @Test
    void jobMissingLargeFeeIsStaleAndRefreshesTemplate() throws Exception {
        CountDownLatch refreshed = new CountDownLatch(1);
        engine.customJobs = new CustomJobs(table, POOL_SCRIPT, ExtranonceLayout.DEFAULT, new Nodes())
                .withSubsidy(job -> 5_000_000_000L)
                .withRefresh(refreshed::countDown);
        publish(2, 0, 6_000_000_000L);
        V2Peer peer = connectDeclarator();
        declare(peer, 1, 2, IN_TEMPLATE);
        assertThat(expectRejection(peer, 1)).startsWith("stale-chain-tip: ");
        assertThat(refreshed.getCount()).isZero();
    }

    @Test
    @Tag(Tags.SLOW)
    void acceptsJobWhenNodeIsDownOrSlow() throws Exception {
        V2Peer peer = connectDeclarator();
        node = any -> {
            throw new NodeException("away");
        };
        declare(peer, 1, 2, IN_TEMPLATE);
        assertAccepted(peer, 1);
        validated.clear();
        node = any -> {
            awaitRelease();
            return Optional.of("too late");
        };
        declare(peer, 2, 2, IN_TEMPLATE);
        validated.take();
        engine.clockOffsetNs.addAndGet(TimeUnit.SECONDS.toNanos(5));
        assertAccepted(peer, 2);
    }

    private void awaitRelease() {
        try {
            releaseNode.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void acceptsJobOnTipThatMinerSawBeforePool() throws Exception {
        V2Peer peer = connectDeclarator();
        declare(peer, 1, 3, IN_TEMPLATE);
        allocateToken(peer); // This round trip ensures that the declaration has been read.
        publish(3, 1);
        assertAccepted(peer, 1);
        assertThat(validated.take().height()).isEqualTo(3);
        declare(peer, 2, 2, IN_TEMPLATE);
        assertThat(expectRejection(peer, 2)).isEqualTo("stale-chain-tip: the pool works on height 3");
        declare(peer, 3, 4, IN_TEMPLATE);
        allocateToken(peer);
        engine.clockOffsetNs.addAndGet(TimeUnit.SECONDS.toNanos(5));
        assertAccepted(peer, 3);
    }

    @Test
    void jobForNextHeightIsCheckedAgainstReducedSubsidy() throws Exception {
        engine.customJobs = new CustomJobs(table, POOL_SCRIPT, ExtranonceLayout.DEFAULT, new Nodes())
                .withSubsidy(job -> job.height() < 3 ? 5_000_000_000L : 2_500_000_000L);
        V2Peer peer = connectDeclarator();
        declare(peer, 1, 3, "00f9029500000000", IN_TEMPLATE);
        allocateToken(peer); // This round trip ensures that the declaration has been read.
        publish(3, 1, 2_500_000_000L);
        assertAccepted(peer, 1);
        declare(peer, 2, 3, "fff8029500000000", IN_TEMPLATE);
        assertThat(expectRejection(peer, 2)).startsWith("invalid-coinbase-tx: ");
    }

    @Test
    @Tag(Tags.SLOW)
    void errorExplainsMissingOrMismatchedTransactions() throws Exception {
        V2Peer peer = connectDeclarator();
        declare(peer, 1, 2, NOT_IN_TEMPLATE);
        provide(peer);
        assertThat(expectRejection(peer, 1)).isEqualTo("missing-txs: 1 of 1 missing transactions were not provided");
        declare(peer, 2, 2, NOT_IN_TEMPLATE);
        provide(peer, IN_TEMPLATE);
        assertThat(expectRejection(peer, 2))
                .isEqualTo("missing-txs: transaction 0 was declared as " + NOT_IN_TEMPLATE.wtxid() + " but provided as "
                        + IN_TEMPLATE.wtxid());
        declare(peer, 3, 2, "fff1052a01000000", IN_TEMPLATE);
        assertThat(expectRejection(peer, 3)).startsWith("invalid-coinbase-tx: ");
        declare(peer, 4, 2, NOT_IN_TEMPLATE);
        peer.expect(ProvideMissingTransactions.class);
        engine.clockOffsetNs.addAndGet(TimeUnit.SECONDS.toNanos(30));
        assertThat(expectRejection(peer, 4))
                .isEqualTo("missing-txs: the missing transactions were not provided in time");
    }

    @Test
    void oldestPendingDeclarationIsEvicted() throws Exception {
        V2Peer peer = connectDeclarator();
        for (int id = 0; id < 8; id++) {
            declare(peer, id, 2, NOT_IN_TEMPLATE);
            assertThat(peer.expect(ProvideMissingTransactions.class).requestId())
                    .isEqualTo(id);
        }
        declare(peer, 8, 2, NOT_IN_TEMPLATE);
        assertThat(expectRejection(peer, 0)).isEqualTo("missing-txs: newer jobs were declared");
        assertThat(peer.expect(ProvideMissingTransactions.class).requestId()).isEqualTo(8);
    }

    private static TemplateTransaction hugeTransaction() {
        byte[] large = Hex.decode("0200000001" + "07".repeat(36) + "00ffffffff" + "01" + "0100000000000000");
        byte[] data = java.util.Arrays.copyOf(large, large.length + 5 + 3_900_000 + 4);
        System.arraycopy(Hex.decode("fe60823b00"), 0, data, large.length, 5);
        return RawTransaction.ofTemplate(data, new Sha256d());
    }

    @Test
    void acceptsMultiMegabyteTransaction() throws Exception {
        TemplateTransaction huge = hugeTransaction();
        V2Peer peer = connectDeclarator();
        declare(peer, 1, 2, huge);
        provide(peer, huge);
        assertAccepted(peer, 1);
    }

    @Test
    void olderJobsMakeRoomForANewDeclaration() throws Exception {
        Objects.requireNonNull(server).close();
        engine.memory = new MemoryBudget(12 << 20, engine.clock());
        startV2();
        TemplateTransaction huge = hugeTransaction();
        V2Peer peer = connectDeclarator();
        declare(peer, 1, 2, huge);
        provide(peer, huge);
        assertAccepted(peer, 1);

        for (int id = 2; id <= 5; id++) {
            declare(peer, id, 2, huge);
            assertAccepted(peer, id);
        }
    }

    /** Sends a message as client releases before May 2026 do, for the messages whose channel bit has since changed. */
    private static void sendWithLegacyChannelBit(V2Peer peer, Consumer<FrameWriter> message) throws IOException {
        FrameWriter out = new FrameWriter();
        message.accept(out);
        byte[] frame = out.toBytes();
        frame[1] ^= (byte) 0x80;
        peer.sendRaw(frame);
    }

    @Test
    void legacyClientCanSetCustomJob() throws Exception {
        byte[] token = allocateToken(connectDeclarator());
        V2Peer peer = miner(SetupFlags.REQUIRES_WORK_SELECTION);
        long channel = openExtended(peer, "addr.w").channelId();
        sendWithLegacyChannelBit(peer, out -> customJob(channel, token).encode(out));
        assertThat(peer.expect(SetCustomMiningJobSuccess.class).requestId()).isEqualTo(3);
    }

    @Test
    void customJobForGroupAppliesToEachOfItsChannels() throws Exception {
        byte[] token = allocateToken(connectDeclarator());
        V2Peer peer = miner(SetupFlags.REQUIRES_WORK_SELECTION);
        var one = openExtended(peer, "addr.one");
        long other = openExtended(peer, "addr.other").channelId();
        peer.send(customJob(other, token));
        long alone = peer.expect(SetCustomMiningJobSuccess.class).jobId();
        peer.send(customJob(one.groupChannelId(), token));
        SetCustomMiningJobSuccess granted = peer.expect(SetCustomMiningJobSuccess.class);
        assertThat(granted.channelId()).isEqualTo(one.groupChannelId());
        assertThat(granted.jobId()).isNotEqualTo(alone);
        byte[] extranonce = new byte[one.extranonceSize()];
        for (long channel : List.of(one.channelId(), other)) {
            peer.send(new SubmitSharesExtended(channel, 1, granted.jobId(), 1, 1_700_000_000, 0x20000000, extranonce));
            assertThat(peer.expect(SubmitSharesSuccess.class).channelId()).isEqualTo(channel);
        }
        peer.send(new SubmitSharesExtended(one.channelId(), 2, alone, 1, 1_700_000_000, 0x20000000, extranonce));
        assertThat(peer.expect(SubmitSharesError.class).errorCode()).isEqualTo("invalid-job-id");
    }

    /** A client applies the last target that it received before the job was accepted, and never changes it. */
    @Test
    void customJobAheadOfPoolJobIsPrecededByItsTarget() throws Exception {
        byte[] token = allocateToken(connectDeclarator());
        V2Peer peer = miner(SetupFlags.REQUIRES_WORK_SELECTION);
        long channel = openExtended(peer, "addr.w").channelId();
        Target harder = Difficulty.of(4096).toTarget(1);
        peer.send(new UpdateChannel(channel, 1e12f, harder));
        Job unpublishedJob = addToTable(2, 0, 5_000_000_000L);

        peer.send(customJob(channel, token));

        assertThat(peer.expect(SetTarget.class)).isEqualTo(new SetTarget(channel, harder));
        peer.expect(SetCustomMiningJobSuccess.class);
        engine.publish(unpublishedJob);
        peer.send(customJob(channel, token));
        peer.expect(SetCustomMiningJobSuccess.class);
    }

    private static SetCustomMiningJob customJob(long channel, byte[] token) {
        byte[] outputs = Hex.decode("01" + FIFTY_COINS + "16" + Hex.encode(POOL_SCRIPT));
        return new SetCustomMiningJob(
                channel,
                3,
                token,
                0x20000000,
                Hash256.ZERO,
                1_700_000_000,
                EASY_BITS,
                2,
                new byte[] {0x52},
                0xffffffffL,
                outputs,
                0,
                List.of());
    }

    @Test
    void pushedSolutionIsSubmittedToNodes() throws Exception {
        V2Peer peer = connectDeclarator();
        declare(peer, 1, 2, IN_TEMPLATE);
        assertAccepted(peer, 1);
        byte[] extranonce = new byte[20];
        extranonce[19] = 9;
        sendWithLegacyChannelBit(
                peer,
                out -> new PushSolution(extranonce, Hash256.ZERO, 7, 1_700_000_100L, EASY_BITS, 0x20000000)
                        .encode(out));
        FoundBlock block = Objects.requireNonNull(sent.poll(60, TimeUnit.SECONDS));
        assertThat(block.transactions()).containsExactly(IN_TEMPLATE);
        assertThat(Hex.encode(block.coinbase())).contains("52" + "00".repeat(19) + "09" + "ffffffff");
    }

    @Test
    void withoutNodeOnlyCoinbaseOnlyModeIsSupported() throws Exception {
        engine.customJobs = new CustomJobs(table, POOL_SCRIPT, ExtranonceLayout.DEFAULT);
        V2Peer rejected = peer().setup(DECLARATION, 2, 2, DECLARE_TX_DATA);
        SetupConnectionError error = rejected.expect(SetupConnectionError.class);
        assertThat(error.flags()).isEqualTo(DECLARE_TX_DATA);
        V2Peer peer = peer().setup(DECLARATION, 2, 2, 0);
        peer.expect(SetupConnectionSuccess.class);
        declare(peer, 1, 2, IN_TEMPLATE);
        assertThat(expectRejection(peer, 1)).isEqualTo("missing-declare-tx-data-flag: ");
    }

    @Test
    void rejectsMoreTransactionsThanBlockCanHold() throws Exception {
        V2Peer peer = connectDeclarator();
        TemplateTransaction[] many =
                IntStream.rangeClosed(0, 16_666).mapToObj(i -> IN_TEMPLATE).toArray(TemplateTransaction[]::new);
        declare(peer, 1, 2, many);
        assertThat(expectRejection(peer, 1)).isEqualTo("invalid-job: more transactions than fit a block");
    }
}
