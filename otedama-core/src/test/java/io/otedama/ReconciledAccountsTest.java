package io.otedama;

import static io.otedama.RestoreRig.COIN;
import static io.otedama.RestoreRig.FEE;
import static io.otedama.RestoreRig.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.Reconciliation.AccountEdit;
import io.otedama.Reconciliation.Attribution;
import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.ManualPayment;
import io.otedama.Reconciliation.PaidAddress;
import io.otedama.Reconciliation.Row;
import io.otedama.account.Payout;
import io.otedama.accounting.Accounting;
import io.otedama.error.ConfigurationException;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.spi.TransferRecord;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sheet of a pool with named accounts, and its approval through crashes. */
@Tag(Tags.SLOW)
class ReconciledAccountsTest {
    private static final String FIRST = FakeAddresses.of(1);
    private static final String SECOND = FakeAddresses.of(2);
    private static final String SHARED = FakeAddresses.of(3);
    private static final String NEW = FakeAddresses.of(4);
    private static final Map<String, Long> ALL_PAID = Map.of("split", 4 * COIN, "ann", 2 * COIN, "ben", COIN);

    private final RestoreRig rig = new RestoreRig();

    @BeforeEach
    void registerCustomers() {
        rig.start();
        rig.register("split", Payout.to(FIRST, 7_500).and(SECOND, 2_500));
        rig.register("ann", Payout.to(SHARED));
        rig.register("ben", Payout.to(SHARED));
        Stream.of("split", "ann", "ben").forEach(name -> rig.mine(name, 1));
        rig.credit("split", 4 * COIN);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private Object[] attributions() {
        return new Object[] {new Attribution(SHARED, "ann", 2 * COIN), new Attribution(SHARED, "ben", null)};
    }

    private void resumeAndPay() {
        rig.pool.pool.accounts().resumeTransfers().join();
        assertThat(rig.pay().state()).isEqualTo(State.IDLE);
    }

    @Test
    void aNamedAccountAndItsAddressesAreOneRowAndASharedAddressNeedsItsCells() {
        rig.backUp();
        rig.loseBlock(20 * COIN, ALL_PAID);

        Reconciliation unedited = rig.sheet();
        assertThat(unedited.id()).isEmpty();
        assertThat(unedited.addresses()).containsExactly(new PaidAddress(SHARED, 3 * COIN, List.of("ann", "ben")));
        assertThat(unedited.problems()).singleElement().asString().contains(SHARED, "ann or ben");
        assertThat(rig.sheet(new Attribution(SHARED, "ann", COIN)).problems())
                .singleElement()
                .asString()
                .contains("add up to 1 BTC");

        Reconciliation sheet = rig.sheet(attributions());
        assertThat(sheet.rows()).extracting(Row::account).containsExactly("ann", "ben", "split", FEE);
        assertThat(row(sheet, "split").paid()).isEqualTo(8 * COIN);
        rig.approve(sheet);
        assertThat(List.of(rig.payable("split"), rig.payable("ann"), rig.payable("ben")))
                .containsExactly(2 * COIN, 4 * COIN, 5 * COIN);

        resumeAndPay();
        assertThat(List.of(rig.received(FIRST), rig.received(SECOND), rig.received(SHARED)))
                .containsExactly(15 * COIN / 2, 5 * COIN / 2, 12 * COIN);
        assertThat(rig.surplus()).isZero();
        rig.assertReplays();
    }

    @Test
    void anAddressThatTheBackupDoesNotKnowIsNeverGuessed() {
        rig.backUp();
        rig.register("split", Payout.to(NEW));
        rig.loseBlock(10 * COIN, Map.of());

        assertThat(rig.sheet().addresses()).containsExactly(new PaidAddress(NEW, 4 * COIN, List.of()));
        assertThatThrownBy(() -> rig.sheet(new Attribution(NEW, FIRST, null)))
                .isInstanceOf(ConfigurationException.class);
        Reconciliation stated = rig.sheet(new Attribution(NEW, "Split", null));
        rig.register("split", Payout.to(NEW));

        assertThat(rig.sheet().id()).isNotEmpty().isEqualTo(stated.id());
    }

    @Test
    void anUnpaidTransferOfTheBackupBelongsToItsAccountWhereverItWasPaid() {
        long version = rig.gate()
                .ask(accounting -> accounting.customers().find("split").version());
        rig.gate().write(TransferRecord.of(rig.now(), "split", version, Map.of(FIRST, 3 * COIN, SECOND, COIN)));
        rig.backUp();
        rig.register("split", Payout.to(NEW));
        rig.loseBlock(10 * COIN, Map.of());
        rig.register("split", Payout.to(NEW));

        Reconciliation sheet = rig.sheet();
        rig.approve(sheet);
        resumeAndPay();

        assertThat(row(sheet, "split").restored()).isEqualTo(4 * COIN);
        assertThat(List.of(rig.received(FIRST), rig.received(SECOND), rig.received(NEW)))
                .containsExactly(0L, 0L, 7 * COIN);
    }

    /** A journal that ends after any record of the approval is what a crash leaves, and what a backup can have. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anApprovalThatIsCutOffAnywhereIsBookedWholeOrNotAtAll(boolean isRestoredAgain) {
        rig.backUp();
        rig.send(FakeAddresses.of(7), 500, 10);
        rig.loseBlock(20 * COIN, ALL_PAID);
        Reconciliation sheet = editedSheet();
        Map<String, Long> before = unpaidBalances();
        long start = rig.pool.journal.durableSequence();
        rig.approve(sheet);
        long end = rig.pool.journal.durableSequence();
        rig.payouts().refresh().join();
        Map<String, Long> after = unpaidBalances();
        FaultyJournal whole = rig.pool.journal;
        List<Long> parts = sequencesOfParts(start, end);
        assertThat(parts).hasSizeGreaterThan(1);

        for (long last = start; last <= end; last++) {
            rig.pool.close();
            rig.pool.journal = whole;
            if (isRestoredAgain) {
                rig.restoreTo(last);
            } else {
                rig.pool.truncateJournal(last);
                rig.start();
            }
            rig.payouts().refresh().join();
            boolean isApproved = last >= parts.get(parts.size() - 1);
            assertThat(unpaidBalances()).as("cut after %d", last).isEqualTo(isApproved ? after : before);

            Optional<Reconciliation> open = rig.treasury().reconciliation(Edits.NONE);
            assertThat(open.isPresent()).isEqualTo(isRestoredAgain || !isApproved);
            open.ifPresent(next -> rig.approve(isApproved ? next : editedSheet()));
            assertThat(rig.payouts().refresh().join().state()).isEqualTo(State.IDLE);
            assertThat(unpaidBalances()).as("cut after %d", last).isEqualTo(after);
        }
        rig.assertReplays();
    }

    /** Has enough rows for several records, and every kind of booking. */
    private Reconciliation editedSheet() {
        Stream<Object> corrections =
                IntStream.range(100, 4_100).mapToObj(i -> new AccountEdit(FakeAddresses.of(i), 1, null));
        Stream<Object> manual = Stream.of(new ManualPayment(RestoreRig.hash(5).toString(), "ben", COIN));
        return rig.sheet(Stream.of(Stream.of(attributions()), corrections, manual)
                .flatMap(lines -> lines)
                .toArray());
    }

    private List<Long> sequencesOfParts(long after, long last) {
        List<Long> sequences = new ArrayList<>();
        try (JournalCursor cursor = rig.pool.journal.readFrom(after + 1)) {
            while (cursor.next() && cursor.record().sequence() <= last) {
                if (cursor.record().type() == RecordType.RECONCILIATION) {
                    sequences.add(cursor.record().sequence());
                }
            }
        }
        return sequences;
    }

    private Map<String, Long> unpaidBalances() {
        return rig.gate().ask(ReconciledAccountsTest::unpaidBalances);
    }

    private static Map<String, Long> unpaidBalances(Accounting accounting) {
        Map<String, Long> balances = new TreeMap<>();
        for (int account = 0; account < accounting.accounts().size(); account++) {
            balances.put(
                    accounting.accounts().name(account),
                    accounting.ledger().balance(account, Bucket.PAYABLE)
                            + accounting.ledger().balance(account, Bucket.PAYING));
        }
        balances.values().removeIf(balance -> balance == 0);
        return balances;
    }
}
