package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.CompactSize;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Target;
import io.otedama.internal.ByteArrays;
import io.otedama.job.CustomJobs;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.Job;
import io.otedama.job.JobFactory;
import io.otedama.job.JobTable;
import io.otedama.memory.BudgetStatus;
import io.otedama.memory.MemoryBudget;
import io.otedama.session.LoginQueue;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.Admission;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.spi.MiningJob.Purpose;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobToken;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobTokenSuccess;
import io.otedama.stratum.v2.message.ErrorCodes;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.MiningMessages.CloseChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJobError;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJobSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesExtended;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import io.otedama.stratum.v2.message.Protocol;
import io.otedama.stratum.v2.message.SetupFlags;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test asks for several times the budget in a way that breaks no other limit, while a miner with valid work keeps mining. */
class MemoryBudgetIT extends TlsServerTest {
    private static final long LIMIT = MemoryBudget.MIN_BYTES;
    private static final int BITS = 0x207fffff;
    private static final int TIME = 1_700_000_100;
    private static final byte[] POOL_SCRIPT = Hex.decode("0014ebe1b7dcc293ccaa0ee743a86f89df8258c208fc");

    private final MemoryBudget budget = new MemoryBudget(LIMIT, engine.clock());
    private MinerSocket honest;

    /** What one connection does. It ends when the server closes that connection. */
    private interface Abuse {
        void run() throws IOException;
    }

    @BeforeEach
    void startWithWorkingMiner() throws IOException {
        JobTable table = new JobTable();
        JobFactory factory = new JobFactory(
                ExtranonceLayout.DEFAULT, POOL_SCRIPT, "", (value, size, room) -> CoinbaseSplit.POOL_ONLY, s -> {}, 1);
        BlockTemplate template = BlockTemplate.builder()
                .height(2)
                .previousBlock(Hash256.ZERO)
                .bits(BITS)
                .minTime(TIME)
                .curTime(TIME)
                .coinbaseValue(5_000_000_000L)
                .build();
        Job job = factory.make(template, Purpose.NEW_BLOCK, TIME);
        table.add(job);
        engine.customJobs = new CustomJobs(table, POOL_SCRIPT, ExtranonceLayout.DEFAULT);
        engine.memory = budget;
        engine.verdict = share -> ShareVerdict.PENDING;
        engine.publish(job);
        closeAfterTest(new BudgetStatus(budget, engine.metrics));
        startTls(TlsUse.ALLOWED);
        honest = connect().handshake(true);
        mineOneShare();
    }

    @AfterEach
    void allMemoryReturns() {
        Objects.requireNonNull(server).close();
        await().until(() -> budget.usedBytes() == 0);
    }

    private void mineOneShare() throws IOException {
        honest.send(MinerSocket.submit(7, "1"));
        await().until(() -> engine.completePendingShares(ShareVerdict.ACCEPTED) > 0);
        assertThat(honest.read()).contains("\"result\":true");
    }

    private void flood(int connections, Abuse abuse) throws IOException {
        for (int i = 0; i < connections; i++) {
            try {
                abuse.run();
            } catch (IOException e) {
                // The server has closed this connection.
            }
            assertThat(budget.usedBytes()).isLessThanOrEqualTo(LIMIT);
        }
        await().until(() -> engine.counter("memory.closed") + engine.counter("memory.refused") > 0);
        mineOneShare();
    }

    private int openConnections() {
        return Objects.requireNonNull(server).connections();
    }

    @Test
    void unfinishedFramesAreClosed() throws IOException {
        byte[] allButTheLastByte = ByteArrays.concat(Hex.decode("000013e8fd00"), new byte[64_999]);

        flood(64, () -> peer().setup(0).sendRaw(allButTheLastByte));

        await().until(() -> openConnections() <= LIMIT / allButTheLastByte.length);
    }

    @Test
    void unfinishedLinesAreClosed() throws IOException {
        String unfinished = "{\"method\":\"" + "x".repeat(16_000);

        flood(200, () -> connect().sendRaw(unfinished));

        await().until(() -> openConnections() <= LIMIT / unfinished.length());
    }

    @Test
    void clientsThatReadNoResponsesAreClosed() throws IOException {
        String requests = "{\"id\":1,\"method\":\"mining.unknown\"}\n".repeat(1_900);
        Objects.requireNonNull(server).close();
        start(limits -> limits, config -> config.sendBufferBytes(2_048));
        honest = connect().handshake(true);
        mineOneShare();

        flood(40, () -> connect(2_048).sendRaw(requests));

        await().until(() -> openConnections() <= LIMIT / 65_536);
    }

    @Test
    void unfinishedTlsHandshakesAreClosed() throws IOException {
        byte[] startOfLongRecord = ByteArrays.concat(Hex.decode("160303400001003ffc0303"), new byte[16_000]);

        flood(64, () -> connect().sendRaw(startOfLongRecord));

        await().until(() -> openConnections() <= LIMIT / 50_000);
    }

    @Test
    void ordinaryTlsHandshakesAtOnceNeedLittleMoreThanTheirConnections() throws Exception {
        for (int i = 0; i < LIMIT / 32_768; i++) {
            Socket socket = sendClientHello();

            assertThat(socket.getInputStream().read()).as("the server's hello").isNotNegative();
        }

        assertThat(engine.counter("memory.closed") + engine.counter("memory.refused"))
                .isZero();
    }

    @Test
    void loginsWithoutSharesAreClosed() throws IOException {
        AtomicLong names = new AtomicLong();

        flood(40, () -> {
            MinerSocket socket = connect();
            for (int i = 0; i < 64; i++) {
                socket.send("{\"id\":1,\"method\":\"mining.authorize\",\"params\":[\"a." + names.incrementAndGet()
                        + "\",\"x\"]}");
            }
        });

        await().until(() -> engine.workers.size() <= LIMIT / 1_024);
    }

    @Test
    void silentConnectionsAreClosed() throws IOException {
        InetSocketAddress address = Objects.requireNonNull(server).localAddress();

        flood(600, () -> closeAfterTest(new Socket(address.getAddress(), address.getPort())));
    }

    @Test
    void customJobsBeyondTheBudgetAreRejected() throws IOException {
        byte[] token = allocateToken(declarator());
        V2Peer peer = selectingMiner();
        long channel = openExtended(peer, "stranger").channelId();

        flood(15, () -> peer.send(customJob(channel, token, 65_000)).read());

        assertThat(peer.send(customJob(channel, token, 65_000))
                        .expect(SetCustomMiningJobError.class)
                        .errorCode())
                .isEqualTo(ErrorCodes.STALE_CHAIN_TIP);
    }

    @Test
    void requestsBehindASlowLoginAreClosed() throws IOException {
        CountDownLatch never = new CountDownLatch(1);
        closeAfterTest(never::countDown);
        engine.authenticator = closeAfterTest(new LoginQueue(
                (user, password) -> {
                    try {
                        never.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    return Admission.refused("stopped");
                },
                "slow",
                System::nanoTime));
        String requests = "{\"id\":1,\"method\":\"mining.authorize\",\"params\":[\"a\",\"x\"]}\n"
                + ("{\"id\":2,\"method\":\"" + "x".repeat(15_000) + "\"}\n").repeat(4);

        flood(64, () -> connect().sendRaw(requests));

        await().until(() -> openConnections() <= LIMIT / requests.length());
    }

    @Test
    void aClosedChannelReturnsTheMemoryOfItsJobs() throws IOException {
        byte[] token = allocateToken(declarator());
        V2Peer peer = selectingMiner();

        for (int i = 0; i < 8; i++) {
            long channel = openExtended(peer, "miner").channelId();
            for (int k = 0; k < 40; k++) {
                peer.send(customJob(channel, token, 20_000)).expect(SetCustomMiningJobSuccess.class);
            }
            peer.send(new CloseChannel(channel, "done"));
        }

        assertThat(engine.counter("memory.closed") + engine.counter("memory.refused"))
                .isZero();
    }

    @Test
    void aDeclarationConnectionIsProtectedByTheSharesOnItsJobs() throws IOException {
        V2Peer declarator = declarator();
        V2Peer miner = selectingMiner();
        long channel = openExtended(miner, "miner").channelId();
        long job = miner.send(customJob(channel, allocateToken(declarator), 0))
                .expect(SetCustomMiningJobSuccess.class)
                .jobId();
        miner.send(
                new SubmitSharesExtended(channel, 1, job, 0, TIME, 0x20000000, new byte[CustomJobs.EXTRANONCE2_BYTES]));
        await().until(() -> engine.completePendingShares(ShareVerdict.ACCEPTED) > 0);
        miner.expect(SubmitSharesSuccess.class);
        AtomicLong addresses = new AtomicLong(256);

        flood(600, () -> {
            long number = addresses.incrementAndGet();
            peer("127.0." + (number >> 8) + "." + (number & 0xff));
        });

        assertThat(allocateToken(declarator)).isNotEmpty();
    }

    @Test
    void channelsBeyondTheBudgetAreRejectedOrClosed() throws IOException {
        flood(1, () -> {
            V2Peer peer = selectingMiner();
            for (int i = 0; i < 1_000; i++) {
                V2Peer.Frame response = peer.send(new OpenExtendedMiningChannel(i, "a." + i, 1e12f, Target.MAX, 4))
                        .read();
                if (response == null || response.type() == MessageType.OPEN_MINING_CHANNEL_ERROR) {
                    return;
                }
            }
        });
    }

    private V2Peer selectingMiner() throws IOException {
        return miner(SetupFlags.REQUIRES_WORK_SELECTION);
    }

    private V2Peer declarator() throws IOException {
        V2Peer peer = peer().setup(Protocol.JOB_DECLARATION, 2, 2, 0);
        peer.expect(SetupConnectionSuccess.class);
        return peer;
    }

    private static byte[] allocateToken(V2Peer declarator) throws IOException {
        return declarator
                .send(new AllocateMiningJobToken("miner", 1))
                .expect(AllocateMiningJobTokenSuccess.class)
                .miningJobToken();
    }

    /** Returns a valid job with a second output whose script has this length. */
    private static SetCustomMiningJob customJob(long channel, byte[] token, int scriptBytes) {
        ByteArrayOutputStream length = new ByteArrayOutputStream();
        CompactSize.write(length, scriptBytes);
        byte[] outputs = ByteArrays.concat(
                Hex.decode("02" + "00f2052a01000000" + "16" + Hex.encode(POOL_SCRIPT) + "00".repeat(8)),
                length.toByteArray(),
                new byte[scriptBytes]);
        return new SetCustomMiningJob(
                channel,
                1,
                token,
                0x20000000,
                Hash256.ZERO,
                TIME,
                BITS,
                2,
                Hex.decode("52"),
                0xffffffffL,
                outputs,
                0,
                List.of());
    }
}
