package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.account.Account;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.contract.NetworkBits;
import io.otedama.contract.internal.Seeds;
import io.otedama.history.StoreProjection;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.Bucket;
import io.otedama.offline.ReplayedReport;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.MergedName;
import io.otedama.spi.PeriodReport;
import io.otedama.spi.PeriodReport.Row;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.ReceiptRecord;
import io.otedama.spi.SettlementRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.StoredWork;
import io.otedama.spi.TransferRecord;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WorkerMark;
import io.otedama.spi.WorkerMarkRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.InMemoryQueryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares reports with an oracle that knows only each miner's work, the fee at that time, and the amounts that the test
 * itself has moved. Each round of mining is one block's worth of work, and takes a day.
 */
class PeriodReportTest {
    private static final long SEED = Seeds.of(PeriodReportTest.class);
    private static final int ROUND_WORK = 1_000;
    private static final int BITS = NetworkBits.ofWork(ROUND_WORK);
    private static final int DAYS = 40;
    private static final long START = 1_700_000_000_000L;
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final List<String> MINERS = List.of("a", "b", "c", "d", "e");
    private static final int[] FEES = {0, 1, 200, 350, 4_000, 10_000};

    /** Every part of a multiple of this is a whole number, so that nothing is rounded. */
    private static final long EVEN_REWARD = 20_000_000;

    private final Random random = new Random(SEED);
    private final AccountingRig rig = new AccountingRig();
    private final Map<String, Integer> ownFees = new HashMap<>();
    private final Map<String, Long> settled = new HashMap<>();
    private final List<Event> oracle = new ArrayList<>();
    private final List<Map<String, Long>> openings = new ArrayList<>();
    private int poolFee;
    private int day;

    private record Event(int day, String miner, long gross, long fee, long adjustment, long payment) {}

    static Stream<Arguments> schemes() {
        return Stream.of(
                        "upstream",
                        "prop:",
                        "pplns:window=1,",
                        "tides:window=1,direct=no,",
                        "solo:direct=no,",
                        "pps:reserve=900000000000,",
                        "fpps:reserve=900000000000,")
                .flatMap(scheme -> Stream.of(Arguments.of(scheme, true), Arguments.of(scheme, false)));
    }

    @ParameterizedTest
    @MethodSource("schemes")
    void everyPeriodMatchesTheOracleAndTheLedger(String scheme, boolean isEven) {
        EarningsRig upstream = new EarningsRig(rig, "", "daily");
        MINERS.forEach(miner -> rig.register(Account.named(miner), false));
        for (day = 0; day < DAYS; day++) {
            openings.add(rig.balances());
            if (day % 7 == 0) {
                poolFee = FEES[random.nextInt(FEES.length)];
                rig.changeTerms(scheme.replace("upstream", "prop:") + "fee=" + poolFee);
            }
            changeAFee();
            long reward = EVEN_REWARD * (1 + random.nextInt(20)) + (isEven ? 0 : random.nextInt(1_000_000));
            if (scheme.equals("upstream")) {
                receive(upstream, reward);
            } else {
                findBlock(scheme, reward);
            }
            moveMoney();
            rig.advance(Duration.ofDays(1));
        }
        openings.add(rig.balances());
        PoolQuery store = project();
        for (int i = 0; i < 10; i++) {
            int first = i == 0 ? 0 : random.nextInt(DAYS);
            int end = i == 0 ? DAYS : first + 1 + random.nextInt(DAYS - first);
            PeriodReport report =
                    store.periodReport(startOf(first), startOf(end)).orElseThrow();
            MINERS.forEach(miner -> check(row(report, miner), first, end, isEven ? 0 : 4L * (end - first)));
            if (!scheme.contains("pps")) {
                assertThat(report.rows().stream().mapToLong(Row::commission).sum())
                        .as("the commissions and what pool:fee was credited")
                        .isEqualTo(opening(end, "pool:fee") - opening(first, "pool:fee"))
                        .isEqualTo(row(report, "pool:fee").net());
            }
        }
    }

    private static long startOf(int dayNumber) {
        return StoredWork.hourOf(START) + dayNumber * DAY;
    }

    private void changeAFee() {
        String miner = MINERS.get(1 + random.nextInt(MINERS.size() - 1));
        ownFees.put(miner, FEES[random.nextInt(FEES.length)]);
        rig.fee(miner, ownFees.get(miner));
    }

    private Map<String, Integer> drawWork() {
        Map<String, Integer> work = new TreeMap<>();
        MINERS.stream().skip(1).forEach(miner -> work.put(miner, 1 + random.nextInt(240)));
        work.put(
                "a",
                ROUND_WORK - work.values().stream().mapToInt(Integer::intValue).sum());
        return work;
    }

    private void expect(Map<String, Integer> work, long reward) {
        int total = work.values().stream().mapToInt(Integer::intValue).sum();
        work.forEach((miner, done) -> {
            long gross = reward * done / total;
            oracle.add(new Event(day, miner, gross, gross * ownFees.getOrDefault(miner, poolFee) / 10_000, 0, 0));
        });
    }

    private void receive(EarningsRig upstream, long amount) {
        upstream.job(EarningsRig.REWARD);
        Map<String, Integer> work = drawWork();
        work.forEach((miner, done) -> upstream.mine(24L * day, miner, done * (amount / ROUND_WORK)));
        changeAFee();
        Hash256 txid = AccountingRig.hash(day);
        rig.append(ReceiptRecord.of(
                startOf(day),
                new WalletReceipt(
                        txid, EarningsRig.ADDRESS, amount, txid, 8, EarningsRig.millis(24L * day + 26), false, 100)));
        expect(work, amount);
    }

    private void findBlock(String scheme, long reward) {
        Map<String, Integer> counted = new TreeMap<>();
        String finder = MINERS.get(random.nextInt(MINERS.size()));
        for (Status outcome : day % 3 == 0 ? List.of(Status.ORPHANED, Status.MATURE) : List.of(Status.MATURE)) {
            rig.job(BITS, reward);
            Map<String, Integer> work = drawWork();
            work.forEach((miner, done) -> rig.share(miner, done));
            work.forEach((miner, done) -> counted.merge(miner, done, Integer::sum));
            if (outcome == Status.MATURE || scheme.contains("pps")) {
                expect(
                        scheme.startsWith("solo") ? Map.of(finder, 1) : scheme.startsWith("prop") ? counted : work,
                        reward);
            }
            Hash256 hash = AccountingRig.hash(rig.accounting.lastSequence());
            rig.block(Status.FOUND, hash, finder, reward);
            rig.block(Status.IN_CHAIN, hash, finder, reward);
            changeAFee(); // Too late for this block.
            rig.block(outcome, hash, finder, reward);
        }
    }

    private void moveMoney() {
        String miner = MINERS.get(random.nextInt(MINERS.size()));
        long rebate = 10L + random.nextInt(1_000);
        rig.correct(rebate, "chain", miner);
        long amount = rig.balance(miner, Bucket.PAYABLE) / 2;
        long version = rig.accounting.customers().find(miner).version();
        rig.append(
                random.nextBoolean()
                        ? TransferRecord.of(startOf(day), miner, version, Map.of("address", amount))
                        : SettlementRecord.of(startOf(day), miner, version, settled.merge(miner, amount, Long::sum)));
        oracle.add(new Event(day, miner, 0, 0, rebate, amount));
    }

    private void check(Row row, int first, int end, long rounding) {
        List<Event> events = oracle.stream()
                .filter(event -> event.miner.equals(row.account()) && event.day >= first && event.day < end)
                .toList();
        assertThat(row.gross())
                .isCloseTo(events.stream().mapToLong(Event::gross).sum(), within(rounding));
        assertThat(row.commission())
                .isNotNegative()
                .isCloseTo(events.stream().mapToLong(Event::fee).sum(), within(rounding));
        assertThat(row.adjustments())
                .isEqualTo(events.stream().mapToLong(Event::adjustment).sum());
        assertThat(row.payments())
                .isEqualTo(events.stream().mapToLong(Event::payment).sum());
        assertThat(row.opening()).isEqualTo(opening(first, row.account()));
        assertThat(row.closing()).isEqualTo(opening(end, row.account()));
    }

    private long opening(int dayNumber, String account) {
        return openings.get(dayNumber).getOrDefault(account + " PAYABLE", 0L);
    }

    /** Fills a store, and restarts the projection from its saved state at random records. */
    private PoolQuery project() {
        InMemoryQueryStore store = new InMemoryQueryStore();
        StoreProjection projection = new StoreProjection(rig.journal);
        try (JournalCursor records = rig.journal.readFrom(1)) {
            while (records.next()) {
                projection.apply(records.record());
                if (random.nextInt(10) == 0 || records.record().sequence() == rig.accounting.lastSequence()) {
                    store.apply(projection.take());
                    byte[] state = projection.state();
                    projection.accounting().close();
                    projection = new StoreProjection(rig.journal);
                    projection.restore(state);
                }
            }
        }
        assertThat(projection.accounting().state())
                .as("the ledger that has computed fees")
                .isEqualTo(rig.accounting.state());
        return store;
    }

    private static Row row(PeriodReport report, String account) {
        return report.rows().stream()
                .filter(row -> row.account().equals(account))
                .findFirst()
                .orElseThrow();
    }

    private Row replayed(String account) {
        return row(ReplayedReport.of(rig.journal, null, 0, Long.MAX_VALUE, sequence -> {}), account);
    }

    @Test
    void coinbasePayeePaysThePoolsFeeAndADonationPaysNone() {
        rig.changeTerms("tides:window=1,fee=2%,donation=4%,donation-to=charity");
        rig.job(BITS, 1_000_000);
        rig.fee("a", 1_000);
        rig.fee("b", 1_000);
        rig.share("a", 500);
        rig.share("b", 500);
        rig.split(1, 1_000_000, Map.of("a", 470_000L));
        rig.block(Status.MATURE, AccountingRig.hash(1), "a", 1_000_000, 1);

        assertThat(replayed("a")).isEqualTo(new Row("a", false, 0, 470_000, 10_000L, 0, 470_000, null));
        assertThat(replayed("b")).isEqualTo(new Row("b", false, 0, 430_000, 50_000L, 0, 0, null));
        assertThat(replayed("charity").gross()).isEqualTo(40_000);
        assertThat(replayed("pool:fee").net()).isEqualTo(60_000);
    }

    @Test
    void workOfAReplacedSchemePaysItsFeeBesidePps() {
        rig.changeTerms("pplns:window=1,fee=2%");
        rig.job(BITS, 1_000_000);
        rig.share("a", 1_000);
        rig.changeTerms("pps:fee=5%,reserve=100000000");
        rig.share("b", 400);
        rig.block(Status.MATURE, AccountingRig.hash(1), "b", 1_000_000);

        assertThat(replayed("a").commission())
                .isEqualTo(30_000)
                .isEqualTo(replayed("pool:fee").net());
        assertThat(replayed("b").commission()).isEqualTo(20_000);
    }

    @Test
    void feesOfLessThanABaseUnitAddUp() {
        rig.changeTerms("pps:fee=2%,reserve=100000000");
        rig.job(BITS, 1_000);
        for (int i = 0; i < 200; i++) {
            rig.share("a", 3);
            rig.job(BITS, 1_000);
        }

        assertThat(row(project().periodReport(0, Long.MAX_VALUE).orElseThrow(), "a")
                        .commission())
                .isEqualTo(12);
    }

    @Test
    void feeIsUnknownIfThatOfAnyCreditInTheHourIs() {
        rig.terms("pps:fee=2%,reserve=100000000");
        rig.job(BITS, 1_000_000);
        rig.share("a", 100);
        rig.changeTerms("pps:fee=3%,reserve=100000000");
        rig.share("a", 100);
        rig.share("b", 100);
        rig.job(BITS, 1_000_000);

        PeriodReport report = project().periodReport(0, Long.MAX_VALUE).orElseThrow();
        assertThat(row(report, "a").gross()).isNull();
        assertThat(row(report, "b").gross()).isEqualTo(100_000);
    }

    @Test
    void offlineWorkerLowersUptimeUntilItIsDismissed() {
        List.of("steady", "dead", "dismissed").forEach(name -> rig.register(Account.named(name), false));
        for (int quarter = 0; quarter <= 10 * 96; quarter++) {
            rig.share("steady", 1);
            if (quarter < 96) {
                rig.share("dead", 1);
                rig.share("dismissed", 1);
            } else if (quarter == 2 * 96) {
                rig.append(WorkerMarkRecord.of(0, new WorkerMark("dismissed.rig", true, true, 0, 0, 0)));
            }
            rig.advance(Duration.ofMinutes(15));
        }

        assertThat(replayed("steady").uptimeBasisPoints()).isEqualTo(10_000);
        assertThat(replayed("dead").uptimeBasisPoints()).isCloseTo(1_000, within(25L));
        assertThat(replayed("dismissed").uptimeBasisPoints()).isCloseTo(5_000, within(125L));
    }

    @Test
    void neitherAnotherMergedAddressNorClosingTheAccountIsAnOutage() {
        rig.share("a", 1);
        rig.share("closed", 1);
        rig.register(Account.named("closed").withClosed(true), false);
        rig.append(WorkerRecord.of(0, 99, MergedName.of("a.rig", Map.of("DOGE", FakeAddresses.of(1))), "a", false));
        ShareTarget target = ShareTarget.of(Difficulty.ONE, 1);
        for (int quarter = 1; quarter < 5; quarter++) {
            long millis = START + Duration.ofMinutes(15L * quarter).toMillis();
            rig.append(new ShareRecord()
                    .encode(
                            LittleEndian.bytes(ShareRecord.BYTES),
                            millis,
                            1,
                            99,
                            0,
                            new byte[Hash256.BYTES],
                            target,
                            BITS));
        }

        assertThat(replayed("a").uptimeBasisPoints()).isEqualTo(10_000);
        assertThat(replayed("closed").uptimeBasisPoints()).isEqualTo(10_000);
    }

    @Test
    void unsettledValueOfSomeAccountsIsWhatEachOfThemSees() {
        EarningsRig upstream = new EarningsRig(rig, "prop", "daily");
        upstream.job(EarningsRig.REWARD);
        upstream.mine(1, "a", 300);
        upstream.mine(2, "a", 400);

        assertThat(UnsettledWork.ofMiners(rig.accounting, List.of("a", "nobody")))
                .isEqualTo(Map.of("a", 700L))
                .isEqualTo(UnsettledWork.of(rig.accounting).byMiner());
    }
}
