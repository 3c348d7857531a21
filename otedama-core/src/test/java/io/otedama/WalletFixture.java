package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.accounting.Accounting;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.operator.LedgerReports;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PaymentOutput;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeWallet;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.slf4j.LoggerFactory;

/** A whole pool whose operator uses its wallet. That holds 10 BTC: 6 of a named account, and 4 of fees. */
abstract class WalletFixture {
    static final long COIN = 100_000_000;
    static final long FEE = 1_800;
    static final String ALICE = FakeAddresses.of(1);
    static final String OUTSIDE = FakeAddresses.of(2);
    static final String OUTFLOW = "FUNDS_OUTFLOW_UNBOOKED";
    private static final Pattern BOOKING =
            Pattern.compile("ledger withdraw --amount (\\d+)[^`]* --reference ([\\w-]+)");

    final OutcomeRig rig = new OutcomeRig();
    FakeWallet wallet = new FakeWallet();
    PaymentPolicy policy = PaymentPolicy.defaults().withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofHours(1));

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.otedama.payment.repair");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    private final Logger fundsLogger = (Logger) LoggerFactory.getLogger("io.otedama.funds");
    private final ListAppender<ILoggingEvent> fundsLog = new ListAppender<>();

    @BeforeEach
    void captureWarnings() {
        fundsLog.start();
        fundsLogger.setLevel(Level.INFO);
        fundsLogger.addAppender(fundsLog);
        log.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(log);
    }

    String warnings() {
        return List.copyOf(log.list).toString();
    }

    String fundsLog() {
        return List.copyOf(fundsLog.list).toString();
    }

    @AfterEach
    void replaysAndCloses() {
        fundsLogger.detachAppender(fundsLog);
        fundsLogger.setLevel(null);
        logger.detachAppender(log);
        logger.setLevel(null);
        try (rig;
                Accounting replayed = new Accounting(rig.journal)) {
            long fees = fees();
            rig.close();
            try (JournalCursor cursor = rig.journal.readFrom(1)) {
                while (cursor.next()) {
                    replayed.apply(cursor.record());
                }
            }
            assertThat(LedgerReports.finances(replayed).fees()).isEqualTo(fees);
            try (Accounting restored = Accounting.restored(rig.journal, replayed.state())) {
                assertThat(restored.state()).isEqualTo(replayed.state());
            }
        }
    }

    void open(long fees, long surplus) {
        wallet.fund(6 * COIN + fees + surplus);
        start();
        rig.pool
                .accounts()
                .put(Account.named("alice").withPayout("BTC", Payout.to(ALICE)))
                .join();
        rig.credit("alice", 6 * COIN);
        if (fees > 0) {
            rig.credit("pool:fee", fees);
        }
        assertQuiet();
    }

    void open() {
        open(4 * COIN, 0);
    }

    /** Coins that belong to no account hide every outflow from the comparison of the totals. */
    void openWithSurplus() {
        open(4 * COIN, 100 * COIN);
    }

    void start() {
        wallet.now = rig.clock::epochMillis;
        rig.start(builder -> builder.payoutAddress(FakeAddresses.of(9))
                .payout(PayoutTerms.parse("pplns"))
                .payments(wallet, policy)
                .errorHandler((where, error, fatal) -> {}));
        payouts().refresh().join();
    }

    PayoutRun payouts() {
        return rig.pool.payouts().orElseThrow();
    }

    Treasury treasury() {
        return rig.pool.coins().get(0).treasury();
    }

    long fees() {
        return treasury().finances().join().fees();
    }

    static PaymentOutput to(String address, long amount) {
        return new PaymentOutput(Address.parse(address, Network.BITCOIN_REGTEST).script(), amount);
    }

    Hash256 consolidate(long fee) {
        return wallet.spendAll(fee, to(FakeWallet.RECEIVING_ADDRESS, 5 * COIN));
    }

    Hash256 send(long amount) {
        return wallet.spendAll(FEE, to(OUTSIDE, amount));
    }

    void book(long amount) {
        treasury().withdraw(new Withdrawal("pool:fee", amount, "mine"));
    }

    void book(long amount, Hash256 txid) {
        treasury().withdraw(new Withdrawal("pool:fee", amount, "mine", txid.toString()));
    }

    void runPrintedBooking(String detail) {
        Matcher command = BOOKING.matcher(detail);
        assertThat(command.find()).as(detail).isTrue();
        treasury().withdraw(new Withdrawal("pool:fee", Long.parseLong(command.group(1)), "mine", command.group(2)));
    }

    /** Returns the codes that health has had in these minutes. The node's clock does not follow the test's. */
    Set<String> issuesIn(int minutes) {
        Set<String> codes = new HashSet<>();
        for (int minute = 0; minute < minutes; minute++) {
            do {
                payouts().refresh().join();
                rig.advance(Duration.ofMinutes(1));
            } while (fundsDetail().contains("busy"));
            rig.pool.health().troubles().forEach(issue -> codes.add(issue.code()));
        }
        codes.removeIf(code -> !code.matches("(FUNDS|PAYMENT|WALLET).*"));
        return codes;
    }

    String fundsDetail() {
        return rig.check("funds").detail();
    }

    void assertQuiet() {
        assertThat(issuesIn(6)).as(fundsDetail()).isEmpty();
    }

    void assertReported(Hash256 txid) {
        assertThat(issuesIn(6)).containsExactly(OUTFLOW);
        assertThat(fundsDetail()).contains(txid.toString());
    }

    long received() {
        return wallet.received(to(ALICE, 1).script());
    }

    void assertPays() {
        wallet.mine(1);
        assertThat(payouts().runNow().join().state()).isEqualTo(State.IDLE);
        assertThat(received()).isEqualTo(6 * COIN);
    }
}
