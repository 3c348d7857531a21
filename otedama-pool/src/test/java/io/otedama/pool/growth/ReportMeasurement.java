package io.otedama.pool.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.StoreProjector;
import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.gateway.Gateway;
import io.otedama.gateway.view.PoolSource;
import io.otedama.internal.LittleEndian;
import io.otedama.metrics.Fleet;
import io.otedama.payout.PayoutTerms;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.MiningJob;
import io.otedama.spi.PeriodReport;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ReceiptRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.TransferRecord;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.storage.journal.Durability;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainJob;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the console's overview and the report over HTTP while a miner submits shares. For 38 days, each of 100,000 accounts has
 * mined for an upstream pool that paid daily, and each has had one transfer to an address of its own. Each has a worker, and a third
 * of those have stopped. Not part of the build: run it with {@code -Dtest=ReportMeasurement}. {@code -Dreport.data=DIRECTORY} keeps
 * the journal and the store for the next run.
 */
@Timeout(3_600)
@Tag(Tags.MANUAL)
class ReportMeasurement {
    private static final int ACCOUNTS = Integer.getInteger("report.accounts", 100_000);
    private static final int DAYS = 38;
    private static final int REPORT_ROUNDS = Integer.getInteger("report.rounds", 3);
    private static final int OVERVIEW_ROUNDS = 21;
    private static final int WARMUP_ROUNDS = 5;

    /** The requests of the console's first screen. They are sent one after another, which a browser only partly does. */
    private static final List<String> OVERVIEW = List.of(System.getProperty(
                    "report.overview",
                    "pool,admin/credential,/health/live,admin/alarms,admin/fleet,hashrate?range=day,admin/address-changes")
            .split(",", -1));

    private static final List<String> REPORTS =
            List.of("month=2025-01", "month=2025-01&format=csv", "from=2025-01-05&to=2025-02-04");

    private static final int FLUSH_EVERY = 512;
    private static final long REWARD = 5_000_000_000L;
    private static final long START = Instant.parse("2025-01-01T03:00:00Z").toEpochMilli();
    private static final String UPSTREAM = FakeAddresses.of(ACCOUNTS + 1);
    private static final PayoutTerms TERMS = PayoutTerms.parse("prop:fee=2%");

    private final ByteBuffer bytes = LittleEndian.bytes(RecordView.MAX_BYTES);
    private final FakeFrontEnd frontEnd = new FakeFrontEnd();
    private final AtomicReference<String> key = new AtomicReference<>("");
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final LastDay poolClock = new LastDay();
    private final LastDay gatewayClock = new LastDay();
    private final List<Long> shareNanos = new ArrayList<>();
    private long records;
    private long extranonce;

    @Test
    void responseTime(@TempDir Path temporary) throws Exception {
        Path data = Path.of(System.getProperty("report.data", temporary.toString()));
        FileJournal journal = FileJournal.open(
                data.resolve("journal"), JournalConfig.defaults().withDurability(Durability.OPERATING_SYSTEM));
        SqliteStore store = SqliteStore.at(data.resolve("store.db"));
        if (journal.durableSequence() == 0) {
            write(journal);
        }
        try (StoreProjector projector = new StoreProjector(journal, store)) {
            projector.catchUp();
        }
        poolClock.restart();
        gatewayClock.restart();
        try (Pool pool = PlainPool.builder(new FakeNode(FakeNode.EASY_BITS), frontEnd)
                .payoutAddress(FakeAddresses.of(0))
                .payout(TERMS)
                .clock(poolClock)
                .accounts(AccountPolicy.defaults().withLogins(Logins.BOTH))
                .journal(journal)
                .ledgerStore(FileLedgerStore.open(data.resolve("snapshots")))
                .store(store)
                .build()) {
            pool.start();
            connectWorkers(pool);
            await().atMost(Duration.ofMinutes(10))
                    .until(() -> store.position().sequence() >= journal.durableSequence());
            try (Gateway gateway = Gateway.builder()
                    .pool(PoolSource.of(pool))
                    .listen(new InetSocketAddress("127.0.0.1", 0))
                    .oneTimeKey(key::set)
                    .clock(gatewayClock)
                    .build()) {
                gateway.start();
                FakeMiner miner = new FakeMiner(frontEnd, FakeAddresses.of(1) + ".rig", "x");
                URI api =
                        URI.create("http://127.0.0.1:" + gateway.localAddress().getPort() + "/api/v1/");
                measure("the first overview", api, OVERVIEW, 1, miner);
                measure("warm-up", api, OVERVIEW, WARMUP_ROUNDS, miner);
                measure("the whole overview", api, OVERVIEW, OVERVIEW_ROUNDS, miner);
                for (String query : REPORT_ROUNDS == 0 ? List.<String>of() : REPORTS) {
                    measure("report " + query, api, List.of("admin/report?" + query), REPORT_ROUNDS, miner);
                }
            }
            List<PeriodReport.Row> rows =
                    store.periodReport(0, Long.MAX_VALUE).orElseThrow().rows();
            assertThat(rows).filteredOn(row -> row.net() > 0).hasSize(ACCOUNTS + 1);
            assertThat(rows.stream().mapToLong(PeriodReport.Row::commission).sum())
                    .isEqualTo(store.account("pool:fee").orElseThrow().payable());
        }
    }

    private void connectWorkers(Pool pool) {
        for (int id = 1; id <= ACCOUNTS; id++) {
            FakeMiner miner = new FakeMiner(frontEnd, name(id) + ".rig", "x");
            miner.worker.statistics().accepted(poolClock.epochMillis(), 0, 1L << 50);
            if (id % 3 == 0) {
                miner.session.close();
            }
        }
        long connected = poolClock.epochMillis();
        Fleet fleet = pool.fleet().orElseThrow();
        await().atMost(Duration.ofMinutes(2)).until(() -> fleet.latest().epochMillis() > connected);
        assertThat(fleet.latest().findings()).hasSizeGreaterThanOrEqualTo(ACCOUNTS / 3);
    }

    private void measure(String label, URI api, List<String> paths, int rounds, FakeMiner miner)
            throws InterruptedException {
        Map<String, List<Long>> times = new LinkedHashMap<>();
        BiConsumer<String, Long> add = (row, nanos) ->
                times.computeIfAbsent(row, absent -> new ArrayList<>()).add(nanos);
        times.put(label, new ArrayList<>());
        shareNanos.clear();
        for (int round = 0; round < rounds; round++) {
            gatewayClock.expireCaches();
            long cpuBefore = gatewayCpuNanos();
            long total = 0;
            for (String path : paths) {
                long nanos = request(api.resolve(path), miner);
                total += nanos;
                if (paths.size() > 1) {
                    add.accept("  " + path, nanos);
                }
            }
            add.accept(label, total);
            add.accept("  CPU time of the gateway", gatewayCpuNanos() - cpuBefore);
        }
        times.put("  share responses", shareNanos);
        times.forEach((row, nanos) -> {
            Collections.sort(nanos);
            System.out.printf(
                    "%-40s %4d times: median %7.1f ms, slowest %7.1f ms%n",
                    row, nanos.size(), nanos.get(nanos.size() / 2) / 1e6, Collections.max(nanos) / 1e6);
        });
    }

    private static long gatewayCpuNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(thread -> thread != null && thread.getThreadName().startsWith("otedama-gateway"))
                .mapToLong(thread -> threads.getThreadCpuTime(thread.getThreadId()))
                .sum();
    }

    /** Returns the response time in nanoseconds. */
    private long request(URI uri, FakeMiner miner) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(uri)
                .header("Authorization", "Bearer " + key.get())
                .build();
        long start = System.nanoTime();
        CompletableFuture<Long> response = client.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray())
                .thenApply(received -> {
                    assertThat(received.statusCode()).as("%s", uri).isEqualTo(200);
                    return System.nanoTime() - start;
                });
        do {
            MiningJob job = frontEnd.ingress().currentJob();
            miner.session.assign(job);
            ShareSubmission share = miner.solve(job, ++extranonce, Target.MAX, job.networkTarget());
            long submitted = System.nanoTime();
            assertThat(miner.submit(share)).isEqualTo(ShareVerdict.ACCEPTED);
            shareNanos.add(System.nanoTime() - submitted);
            response.copy().completeOnTimeout(null, 10, TimeUnit.MILLISECONDS).join(); // The pace of the miner.
        } while (!response.isDone());
        return response.join();
    }

    /** Runs in real time from a minute after the journal's last shares. */
    private static final class LastDay implements PoolClock {
        private final AtomicLong skippedNanos = new AtomicLong();
        private volatile long originMillis;

        void restart() {
            originMillis = System.currentTimeMillis();
        }

        void expireCaches() {
            skippedNanos.addAndGet(Duration.ofMinutes(1).toNanos());
        }

        @Override
        public long nanoTime() {
            return System.nanoTime() + skippedNanos.get();
        }

        @Override
        public long epochMillis() {
            return START
                    + Duration.ofDays(DAYS - 1).plusMinutes(1).toMillis()
                    + System.currentTimeMillis()
                    - originMillis;
        }
    }

    private void write(ShareJournal journal) {
        append(
                journal,
                new BootRecord()
                        .encode(bytes, START, 1, Network.BITCOIN_REGTEST.genesis(), "otedama")
                        .withNewestRules());
        append(
                journal,
                new ConfigRecord()
                        .encodeKeeping(
                                bytes, START, TERMS.scheme(), TERMS.parameterText(), TERMS.feeBasisPoints(), 0, ""));
        append(journal, EarningsRecord.of(START, 1, UPSTREAM, "daily", 100));
        BlockTemplate template = BlockTemplate.builder()
                .version(1)
                .previousBlock(Hash256.ZERO)
                .height(1)
                .bits(LargeJournal.BITS)
                .minTime(1)
                .curTime(2)
                .coinbaseValue(REWARD)
                .build();
        append(
                journal,
                JobRecord.ofUpstream(
                        START, new PlainJob(1, Hash256.ZERO, LargeJournal.BITS), UPSTREAM, template, REWARD));
        for (int id = 1; id <= ACCOUNTS; id++) {
            Account account = Account.named(name(id)).withFee(id % 10 * 50).withVersion(1);
            append(journal, AccountRecord.of(START, new RegisteredAccount(account, false, Map.of(), "")));
            append(journal, WorkerRecord.of(START, id, name(id) + ".rig", name(id), true));
        }
        for (int day = 0; day < DAYS; day++) {
            writeDay(journal, day);
        }
        journal.flush();
    }

    private void writeDay(ShareJournal journal, int day) {
        long millis = START + Duration.ofDays(day).toMillis();
        Hash256 txid = Hash256.ofDisplay("%064x".formatted(day));
        if (day > 0) {
            append(
                    journal,
                    ReceiptRecord.of(millis, new WalletReceipt(txid, UPSTREAM, REWARD, txid, day, millis, false, 100)));
        }
        for (int id = 1; id <= ACCOUNTS; id++) {
            ShareTarget target =
                    new ShareTarget(Difficulty.ONE, Target.MAX, new Work(0, 1_000_000_000L / ACCOUNTS + id % 1_500));
            append(
                    journal,
                    new ShareRecord()
                            .encode(
                                    bytes,
                                    millis,
                                    1,
                                    id,
                                    ShareRecord.upstreamFlags(1, false),
                                    txid.toBytes(),
                                    target,
                                    LargeJournal.BITS));
            if (day == DAYS / 2) {
                append(journal, TransferRecord.of(millis, name(id), 1, Map.of(FakeAddresses.of(id), 500_000L)));
            }
        }
    }

    private static String name(int id) {
        return "customer" + id;
    }

    private void append(ShareJournal journal, RecordView record) {
        journal.append(record);
        if (++records % FLUSH_EVERY == 0) {
            journal.flush();
        }
    }
}
