package io.otedama.recovery.sheet;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Reconciliation.Row;
import io.otedama.accounting.SheetApproval.Line;
import io.otedama.recovery.sheet.Proposal.Expected;
import io.otedama.recovery.sheet.SheetAccount.Earlier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A restore has lost 1,000. The pool's fee is 100, and the backup's shares suggest 600 for alice and 300 for bob. */
class SheetRowsTest {
    private static final Expected ESTIMATE = new Expected(Map.of("alice", 600L, "bob", 300L), 0);
    private static final Expected NO_INCOME = new Expected(Map.of(), 0);
    private static final Earlier NOTHING = new Earlier(false, false, 0, 0, 0, 0);

    @Test
    void aPaymentBeyondTheBalanceIsCoveredBeforeTheEstimates() {
        SheetRows sheet = sheet(1_000, ESTIMATE, account("alice", 50, 750, NOTHING), account("bob", 20, 0, NOTHING));

        // Alice must have earned 750 - 50, which leaves 200 of the miners' 900.
        assertThat(sheet.rows)
                .containsExactly(
                        new Row("alice", 50, 750, 0, 700, 700, 0, 0),
                        new Row("bob", 20, 0, 0, 200, 200, 220, 0),
                        new Row("pool:fee", 0, 0, 0, 100, 100, 100, 0));
        assertThat(sheet.lines)
                .containsExactly(
                        new Line("alice", 700, 0, -700, 700, 0),
                        new Line("bob", 200, 0, 20, 200, 0),
                        new Line("pool:fee", 100, 0, 0, 0, 0));
    }

    @Test
    void aSecondSheetProposesOnlyWhatTheFirstHasNotAndKeepsTheOperatorsChange() {
        // The first sheet divided half of the income, and the operator gave bob 40 more.
        SheetRows sheet = sheet(
                500,
                ESTIMATE,
                account("alice", 300, 0, new Earlier(true, false, 0, 300, 0, 0)),
                account("bob", 190, 0, new Earlier(true, false, 0, 150, 40, 0)),
                account("idle", 70, 0, new Earlier(true, false, 70, 0, 0, 0)));

        assertThat(sheet.lines)
                .containsExactly(
                        new Line("alice", 300, 0, 0, 600, 0),
                        new Line("bob", 150, 0, 0, 300, 40),
                        new Line("pool:fee", 50, 0, 0, 0, 0));
    }

    @Test
    void realWorkTakesBackTheEstimateAndTheChangeButOverdrawsNobody() {
        // Bob got 300 + 40 in place of work that has now been credited, and has only 250 left.
        SheetAccount bob = account("bob", 250, 0, new Earlier(true, true, 0, 300, 40, 0));

        assertThat(sheet(0, NO_INCOME, bob).lines)
                .containsExactly(new Line("bob", -250, 0, 0, 90, 0), new Line("pool:fee", 250, 0, 0, 0, 0));
    }

    @Test
    void theReserveOfAPerShareSchemeGetsBackOnlyWhatTheMinerReturns() {
        List<SheetAccount> accounts = List.of(
                account("bob", 250, 0, new Earlier(true, true, 0, 300, 0, 0)),
                account("pool:reserve", 0, 0, new Earlier(true, true, 0, -300, 0, 0)),
                account("pool:fee", 0, 0, NOTHING));

        assertThat(new SheetRows(accounts, 0, NO_INCOME, true).rows)
                .extracting(Row::part)
                .containsExactly(-250L, 250L, 0L);
    }

    @Test
    void incomeThatABookedPaymentHasPaidOutReturnsToThePool() {
        SheetAccount alice = account("alice", 0, 0, new Earlier(false, false, 0, 0, 0, 450));

        SheetRows sheet = sheet(1_000, ESTIMATE, alice, account("bob", 0, 0, NOTHING));

        assertThat(sheet.rows).extracting(Row::part).containsExactly(600L - 450, 300L, 100L + 450);
        assertThat(sheet.rows).extracting(Row::earlierExcess).containsExactly(450L, 0L, 0L);
    }

    @Test
    void aStatedPartCannotTakeUnpaidTransfers() {
        // Of a balance of 100, 70 wait at the payout addresses. A correction adds 5.
        SheetAccount atLimit = new SheetAccount("alice", 100, 30, 0, 5, -35L, NOTHING);
        SheetAccount beyond = new SheetAccount("bob", 100, 30, 0, 5, -36L, NOTHING);

        assertThat(sheet(0, NO_INCOME, atLimit, beyond).overdrawn).containsExactly(beyond);
    }

    private static SheetAccount account(String name, long restored, long paid, Earlier earlier) {
        return new SheetAccount(name, restored, restored, paid, 0, null, earlier);
    }

    private static SheetRows sheet(long income, Expected expected, SheetAccount... miners) {
        List<SheetAccount> accounts = new ArrayList<>(List.of(miners));
        PoolAccounts.ALL.forEach(name -> accounts.add(account(name, 0, 0, NOTHING)));
        return new SheetRows(accounts, income, expected, false);
    }
}
