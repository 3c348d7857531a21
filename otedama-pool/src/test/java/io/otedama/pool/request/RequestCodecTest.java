package io.otedama.pool.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.otedama.AccountPayout;
import io.otedama.Assignment;
import io.otedama.Correction;
import io.otedama.CorrectionReport;
import io.otedama.Deposit;
import io.otedama.EarningsReport;
import io.otedama.OpenRestore;
import io.otedama.ReceiptStatement;
import io.otedama.Reconciliation;
import io.otedama.RecoveredReward;
import io.otedama.Reversal;
import io.otedama.RewardSharing;
import io.otedama.Withdrawal;
import io.otedama.WriteOff;
import io.otedama.account.Account;
import io.otedama.account.AddressChange;
import io.otedama.account.Ownership;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.account.Schedule;
import io.otedama.account.Settlement;
import io.otedama.chain.Hash256;
import io.otedama.operator.AcceptRegionLossAction;
import io.otedama.operator.AccountEdit;
import io.otedama.operator.AccountOutcome;
import io.otedama.operator.AccountPayoutQuery;
import io.otedama.operator.ApproveAddressAction;
import io.otedama.operator.AssignmentAction;
import io.otedama.operator.BackUpAction;
import io.otedama.operator.BookSendsAction;
import io.otedama.operator.CancelPaymentAction;
import io.otedama.operator.CloseRestoreAction;
import io.otedama.operator.ConfirmNewLedgerAction;
import io.otedama.operator.CorrectionAction;
import io.otedama.operator.DepositAction;
import io.otedama.operator.EditAccountAction;
import io.otedama.operator.FeeBumpAction;
import io.otedama.operator.FeeChangeQuery;
import io.otedama.operator.HandPaymentAction;
import io.otedama.operator.IgnoreSendsAction;
import io.otedama.operator.ImportAccountsAction;
import io.otedama.operator.LinkKind;
import io.otedama.operator.LinksAction;
import io.otedama.operator.OpeningTotals;
import io.otedama.operator.OperatorAction;
import io.otedama.operator.OwnerChangeAction;
import io.otedama.operator.OwnerLimits;
import io.otedama.operator.OwnerLimitsQuery;
import io.otedama.operator.PayoutHoldAction;
import io.otedama.operator.PayoutWaitQuery;
import io.otedama.operator.PutAccountsAction;
import io.otedama.operator.ReconcileAction;
import io.otedama.operator.RecoveredRewardsQuery;
import io.otedama.operator.ResumeTransfersAction;
import io.otedama.operator.ReversalAction;
import io.otedama.operator.RewardSharingAction;
import io.otedama.operator.RunPayoutsAction;
import io.otedama.operator.SettlementAction;
import io.otedama.operator.WatcherAction;
import io.otedama.operator.WithdrawalAction;
import io.otedama.operator.WriteOffAction;
import io.otedama.payment.Charge;
import io.otedama.payment.PayoutPlan.Skipped.Reason;
import io.otedama.payment.PayoutStatus;
import io.otedama.pool.request.RequestCodec.Request;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestCodecTest {
    private static final Hash256 HASH = Hash256.ofDisplay("1f".repeat(31) + "00");
    private static final LocalDate DAY = LocalDate.of(2026, 1, 31);

    private static final Map<OperatorAction<?>, Object> LEDGER_SAMPLES = Map.of(
            new CorrectionAction(new Correction("pool:fee", "alice", null, "refund", true)),
            new CorrectionReport(
                    new CorrectionReport.Side("pool:fee", 9, 4, 1),
                    new CorrectionReport.Side("alice", 0, 5, 0),
                    5,
                    7,
                    2),
            new WithdrawalAction(new Withdrawal("pool:fee", Long.MAX_VALUE, "rent")),
            new Withdrawal.Report("pool:fee", 5, 9, 4, 7L),
            new ReversalAction(new Reversal(HASH, "reorg")),
            new Reversal.Report(HASH.toString(), 5, 2, 1, 7L),
            new AssignmentAction(new Assignment(HASH, null, DAY, DAY.plusDays(1), "late", true)),
            new ReceiptStatement(
                    HASH.toString(),
                    "hub",
                    9,
                    1,
                    2,
                    3,
                    1,
                    List.of(new ReceiptStatement.Part("alice", 4, 5, 1)),
                    7L,
                    1,
                    List.of("2026-01-31")),
            new WriteOffAction(new WriteOff("hub", DAY, DAY, "left")),
            new WriteOff.Report("hub", 5, List.of(new EarningsReport.Day("2026-01-31", 5)), 7L),
            new HandPaymentAction(HASH, Map.of("alice", 5L, "bob", 1L << 60), 3),
            5L);

    private static final Account ALICE = Account.named("alice")
            .withVersion(3)
            .withFee(350)
            .withPayout("BTC", Payout.to("a", 9000).and("b", 1000).withThreshold(5))
            .withSchedule(Schedule.WEEKLY)
            .withHeld(true);

    private static final RegisteredAccount STORED = new RegisteredAccount(
            ALICE, false, Map.of("BTC", new AddressChange(Payout.to("c").payTo(), 7)), "hash");

    private static final PutAccountsAction.Report PUT_REPORT = new PutAccountsAction.Report(List.of(
            new AccountOutcome(STORED, true, List.of("BTC")),
            new AccountOutcome(
                    new RegisteredAccount(
                            STORED.settings(),
                            false,
                            STORED.addressChanges(),
                            "",
                            false,
                            Ownership.NONE,
                            0,
                            Set.of("BTC")),
                    true,
                    List.of())));

    private static final Map<OperatorAction<?>, Object> ACCOUNT_SAMPLES = Map.of(
            new PutAccountsAction(List.of(ALICE, Account.named("bob")), true),
            PUT_REPORT,
            new EditAccountAction(
                    "alice",
                    null,
                    new AccountEdit(
                            "BTC",
                            new AccountEdit.OwnValue(null),
                            List.of(),
                            new AccountEdit.OwnValue(5L),
                            null,
                            true,
                            null)),
            PUT_REPORT,
            new ImportAccountsAction(
                    List.of(new ImportAccountsAction.Row(
                            2,
                            "alice",
                            3,
                            true,
                            List.of(new AccountEdit("BTC", null, null, null, Schedule.DAILY, null, false)),
                            7L)),
                    5),
            new ImportAccountsAction.Report(
                    1,
                    2,
                    3,
                    4,
                    List.of(new ImportAccountsAction.Change(
                            2, ALICE, PUT_REPORT.accounts().get(0), 7)),
                    new OpeningTotals("BTC", 8, 1, 2, 7, 3),
                    List.of("a warning")),
            new AccountPayoutQuery("alice"),
            new AccountPayout("alice", 1, 2, 3, 4, 5, 6, Map.of("a", 5L), null, Reason.HELD, 7L),
            new WatcherAction("alice", "hash"),
            STORED,
            new SettlementAction("alice", 9),
            new Settlement("alice", "BTC", 4, 9, 1),
            new ResumeTransfersAction(),
            true);

    private static final Map<OperatorAction<?>, Object> OWNER_SAMPLES = Map.of(
            new LinksAction(LinkKind.OWNER, Map.of("alice", "hash"), true),
            new LinksAction.Report(List.of("alice"), 1, 2),
            new OwnerChangeAction("hash", ALICE),
            new AccountOutcome(STORED.withOwner(new Ownership("hash", STORED.addressChanges(), 1, 2)), true, List.of()),
            new ApproveAddressAction("alice", "BTC", "a"),
            PUT_REPORT.accounts().get(0),
            new FeeChangeQuery("alice", 350),
            new FeeChangeQuery.Report(List.of("a warning")),
            new OwnerLimitsQuery(),
            new OwnerLimitsQuery.Report(List.of(Schedule.DAILY), Map.of("BTC", new OwnerLimits.Range(1, 2))));

    private static final Reconciliation.Edits EDITS = new Reconciliation.Edits(
            "R2-1",
            List.of(new Reconciliation.AccountEdit("alice", -1, null), new Reconciliation.AccountEdit("bob", 0, 5L)),
            List.of(new Reconciliation.TransactionEdit(HASH.toString(), Reconciliation.Kind.TRANSFER, "pool:fee")),
            List.of(new Reconciliation.Attribution("a", "alice", null)),
            List.of(new Reconciliation.ManualPayment(HASH.toString(), "bob", 1L << 60)));

    private static final Reconciliation SHEET = new Reconciliation(
            "id",
            "R2-1",
            1,
            1,
            2,
            List.of("A wait"),
            List.of(),
            List.of("A problem"),
            List.of("A note"),
            List.of(new Reconciliation.Income(HASH.toString(), true, 3, 5)),
            List.of(new Reconciliation.Transaction(HASH.toString(), 1, 5, 1, null, "", "unknown payees")),
            List.of(new Reconciliation.PaidAddress("a", 5, List.of("alice", "bob"))),
            List.of(new Reconciliation.Row("alice", 1, 2, 3, 4, 5, 6, 7)),
            new Reconciliation.WalletBalance(9, -1),
            EDITS);

    private static final Map<OperatorAction<?>, Object> FUNDS_SAMPLES = Map.of(
            new ReconcileAction(EDITS, "id"),
            new ReconcileAction.Report(SHEET, 7L),
            new DepositAction(new Deposit("pool:reserve", 5, "own coins", "key")),
            new Deposit.Report("pool:reserve", 5, 1, 6, 7L, false),
            new RecoveredRewardsQuery(),
            new RecoveredRewardsQuery.Report(List.of(new RecoveredReward(HASH.toString(), 3, 5, true)), 5),
            new RewardSharingAction(RewardSharing.byList(HASH, Map.of("alice", 4L), "restore")),
            new RewardSharing.Report(List.of(HASH.toString()), 5, Map.of("alice", 4L, "pool:fee", 1L), 2, 7L),
            new ConfirmNewLedgerAction(),
            new ConfirmNewLedgerAction.Report(true, 7L),
            new CloseRestoreAction(),
            new CloseRestoreAction.Report(new OpenRestore(1, 2, 3, 4, 5, 6, 7, List.of("Wait")), 8L),
            new BackUpAction(),
            7L,
            new PayoutHoldAction(true, "restore"),
            true);

    private static final PayoutStatus STATUS = new PayoutStatus(PayoutStatus.State.HELD, "audit", 1, 2, 3, 4);
    private static final Map<OperatorAction<?>, Object> PAYOUT_SAMPLES = Map.of(
            new RunPayoutsAction(), new RunPayoutsAction.Report(STATUS, false, true, 1, Map.of("a", 5L)),
            new FeeBumpAction(7), STATUS,
            new CancelPaymentAction(7), STATUS,
            new BookSendsAction(List.of(HASH), List.of(new Charge("a", "alice", 5L), new Charge("b", "bob"))), STATUS,
            new IgnoreSendsAction(List.of(), "cold storage"), STATUS);

    private static final Map<OperatorAction<?>, Object> REGION_SAMPLES = Map.of(
            new AcceptRegionLossAction("eu1"),
            new AcceptRegionLossAction.Report("eu1", 1, 2),
            new PayoutWaitQuery(),
            new PayoutWaitQuery.Report(null));

    private static final Map<OperatorAction<?>, Object> REPORT_BY_ACTION = Stream.of(
                    LEDGER_SAMPLES, ACCOUNT_SAMPLES, OWNER_SAMPLES, FUNDS_SAMPLES, PAYOUT_SAMPLES, REGION_SAMPLES)
            .flatMap(samples -> samples.entrySet().stream())
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

    @Test
    void aPreviewStaysAPreview() throws IOException {
        Request request = new Request("regtest", new ResumeTransfersAction(), true);

        assertThat(RequestCodec.decodeRequest(RequestCodec.encode(request).getBytes(UTF_8)))
                .isEqualTo(request);
    }

    @Test
    void everyActionAndReportSurvivesTheRoundTrip() throws IOException {
        for (Map.Entry<OperatorAction<?>, Object> sample : REPORT_BY_ACTION.entrySet()) {
            Request request = new Request("regtest", sample.getKey());
            Object report = sample.getValue();

            assertThat(RequestCodec.decodeRequest(RequestCodec.encode(request).getBytes(UTF_8)))
                    .isEqualTo(request);
            Object decoded = RequestCodec.decodeResponse(
                    RequestCodec.encodeReport(report).getBytes(UTF_8), report.getClass());
            assertThat(decoded).isEqualTo(report);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void everyActionHasASample() {
        List<String> actions = new ClassFileImporter()
                .importPackagesOf(OperatorAction.class).stream()
                        .filter(type -> type.isAssignableTo(OperatorAction.class) && !type.isInterface())
                        .map(JavaClass::getName)
                        .toList();

        assertThat(REPORT_BY_ACTION.keySet().stream()
                        .map(action -> action.getClass().getName()))
                .containsExactlyInAnyOrderElementsOf(actions);
    }

    @Test
    void everyActionThatChangesSomethingNamesItsOperation() {
        assertThat(REPORT_BY_ACTION.keySet())
                .filteredOn(action -> action.operation() == null)
                .allMatch(action -> action instanceof BackUpAction
                        || action.getClass().getName().endsWith("Query"));
    }

    @ParameterizedTest
    @CsvSource({
        "HandPaymentAction, FutureAction",
        "HandPaymentAction, OperatorLedger",
        "deductedFee, fee",
        "'\"deductedFee\":3', '\"deductedFee\":3,\"memo\":1'"
    })
    void aRequestOfAnotherVersionIsRejected(String field, String replacement) {
        String json = RequestCodec.encode(new Request("regtest", new HandPaymentAction(HASH, Map.of("alice", 5L), 3)));

        assertThatThrownBy(() -> RequestCodec.decodeRequest(
                        json.replace(field, replacement).getBytes(UTF_8)))
                .isInstanceOf(IOException.class);
    }
}
