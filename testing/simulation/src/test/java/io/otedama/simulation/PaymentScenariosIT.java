package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Payments through wallets, signers and approvals. */
class PaymentScenariosIT extends FixedScenarios {
    @Test
    void signersRefuseNothingDespiteKillsOnBothHosts() {
        Result result = simulate(
                1,
                "signer=true,signerFromHour=0,scheme=pplns,direct=false,merged=true,miners=2",
                "10:kill-while-paying,32:fee-bump,34:reorganisation,40:signer-kill-while-paying,70:signer-outage");

        assertThat(String.join("\n", result.notes()))
                .contains("the pool is killed at", "coin is killed at", "bumps the fee", "WALLET_UNREACHABLE")
                .doesNotContain("SIGNER_REFUSES", "notifies REFUSED");
    }

    /** The name has no address when the opening balance is divided. */
    @Test
    void theCommandInHealthLiftsASignersRefusal() {
        Result result = simulate(
                1,
                "signer=true,signerFromHour=7,scheme=pplns,direct=false,miners=2,accounts=true,names=true,miner-1=undecided,"
                        + "miner-2=split,addressDelayHours=2,schedules=false,ownThresholds=false,routineAccountChanges=false",
                "none");

        assertThat(result.notes()).anyMatch(note -> note.contains("the operator runs signer allow"));
        assertThat(result.notes()).anyMatch(note -> note.contains("resolved: payments: SIGNER_REFUSES"));
    }

    @Test
    void theOperatorConsolidatesAndWithdrawsBehindASigner() {
        Result result = simulate(
                1,
                "walletRoutine=true,signer=true,signerFromHour=0,scheme=pplns,direct=false,miners=2",
                "40:consolidation,40:restart,46:booked-consolidation,52:withdrawal,52:kill,88:unbooked-withdrawal,89:restart");

        assertThat(String.join("\n", result.notes()))
                .contains("the operator consolidates", "the operator runs ledger withdraw")
                .doesNotContain("leaves the wallet alone");
    }

    @Test
    void signerReportsEachForeignSpendOfASignedInputOnce() {
        Result result = simulate(
                1,
                "signer=true,signerFromHour=0,scheme=pplns,direct=false,miners=2",
                "20:replaced-payment,45:stolen-input");

        assertThat(result.notes())
                .filteredOn(note -> note.contains("notifies UNSIGNED_SEND"))
                .hasSize(2);
    }

    @Test
    void perSharePoolNoticesEmptiedWalletAndMissingVolume() {
        Result result = simulate(3, "scheme=fpps,miners=2", "30:empty-volume,50:emptied-wallet");

        assertThat(result.notes()).anyMatch(note -> note.contains("mounts the data volume"));
        assertThat(result.notes()).anyMatch(note -> note.contains("covers a shortfall"));
    }

    @Test
    void everybodyIsPaidOnceDespiteAWrongClockAndLostInputs() {
        Result result = simulate(
                3,
                "scheme=fpps,miners=2,minersPayFees=false",
                "20:clock-ahead,45:stolen-input,65:replaced-payment,78:clock-behind");

        assertThat(result.notes())
                .filteredOn(note -> note.contains("health: clock: CLOCK_SKEW"))
                .hasSize(2);
        assertThat(result.notes()).anyMatch(note -> note.contains("the clock is corrected after a payout"));
        assertThat(result.notes()).anyMatch(note -> note.contains("a thief spends an input"));
        assertThat(result.notes())
                .filteredOn(note -> note.contains("resolved: payments: PAYMENT_INPUT_SPENT"))
                .hasSize(2);
        assertThat(result.notes()).anyMatch(note -> note.contains("the operator cancels"));
        assertThat(result.notes()).anyMatch(note -> note.contains("replaces a pending payment"));
    }

    @Test
    void boundApprovalsAreNeverExceeded() {
        Result result = simulate(
                1,
                "scheme=pps,approvals=true,merged=true,accounts=true,names=true,routineAccountChanges=true,miners=3",
                "30:kill-while-paying,70:fee-spike,72:restart");

        assertThat(result.notes()).anyMatch(note -> note.contains("has changed since the preview"));
        assertThat(result.notes()).anyMatch(note -> note.contains("defers what has become due"));
        assertThat(result.notes()).anyMatch(note -> note.contains("no longer valid"));
    }

    @Test
    void boundApprovalsLimitARunOfManyTransactions() {
        Result result = simulate(
                5,
                "family=true,scheme=pplns,approvals=true,miners=5,backups=true,backupHours=12",
                "30:kill-while-paying,62:lost-server");

        assertThat(result.notes()).anyMatch(note -> note.contains("enters the payees"));
        assertThat(result.notes()).anyMatch(note -> note.contains("a bound approval is paid"));
    }

    @Test
    void aPauseOfPayoutsOutlastsAKill() {
        Result result = simulate(1, "scheme=pplns,miners=2,operatorSteps=6", "30:kill-while-paused");

        assertThat(result.notes()).anyMatch(note -> note.contains("the operator resumes the payouts"));
    }

    @Test
    void coinbasePoolWithoutWalletPaysAfterOperatorAppliesHealthRemedy() {
        Result result = simulate(
                2,
                "scheme=tides,direct=true,payer=nobody,miners=8,smallCoinbasePercent=100,http=true,entry=file",
                "40:fee-spike,60:deep-reorganisation");

        assertThat(result.notes()).anyMatch(note -> note.contains("sets a wallet"));
    }

    @Test
    @Tag(Tags.LONG)
    void chainedPaymentsThatAReorganisationReturnsToTheMempoolAreNoShortfall() {
        Result result = Shrinker.runOrFail(Scenario.of(448219591, "family=true,backups=true")
                .withHistory(Event.parse("45:mempool-loss,50:lost-server,80:deep-reorganisation")));

        assertThat(result.notes()).anyMatch(note -> note.contains("flush_txpool"));
        assertThat(result.notes()).noneMatch(note -> note.contains("FUNDS_SHORTFALL"));
    }
}
