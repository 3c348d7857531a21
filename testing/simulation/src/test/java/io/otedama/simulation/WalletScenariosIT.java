package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The wallet's transactions and the pool's blocks, when a clock, a disk or a daemon misleads the pool about them. */
class WalletScenariosIT extends FixedScenarios {
    private static final String ROUTINE = "walletRoutine=true,scheme=pplns,direct=false,miners=2,";

    /** No account changes, so that a wrong clock cannot end an address delay early. */
    private static final String CUSTOMERS =
            "accounts=true,names=true,miner-1=name,miner-2=name,routineAccountChanges=false,schedules=false,lastSignUpHour=0,wrongClocks=true,";

    @Test
    void onlyAnUnbookedPsbtHoldsPayoutsAndNoClockOrReindexLosesAnything() {
        Result result = simulate(
                1,
                ROUTINE + "psbt=true,continuousBackup=true",
                "30:reindex-at-start,36:clock-ahead,38:lost-disk,40:cold-storage,56:unbooked-withdrawal-while-down,70:reindex,86:lost-disk-to-wrong-clock");

        assertThat(String.join("\n", result.notes()))
                .contains(
                        "reindexes while the pool starts",
                        "restores the continuous backup",
                        "to cold storage",
                        "starts with payments: PAYMENTS_UNBOOKED",
                        "the operator runs ledger withdraw",
                        "the node reindexes for",
                        "approves sheet 1");
    }

    /** The wallet's only send since the snapshot is a withdrawal, which could have paid a customer's new address. */
    @Test
    void aHostThatIsRevertedWithItsBackupHoldsPayoutsUnderAWrongClock() {
        Result result = simulate(
                1,
                ROUTINE + CUSTOMERS + "continuousBackup=true,payoutHours=6",
                "38:clock-behind,40:reverted-host,41:withdrawal,100:reverted-wallet");

        assertThat(String.join("\n", result.notes()))
                .contains(
                        "reverted together",
                        "starts with payments: PAYMENTS_UNBOOKED",
                        "transaction as WITHDRAWAL",
                        "resolved: payments: WALLET_BEHIND");
    }

    @Test
    @Tag(Tags.LONG)
    void anUnmarkedCopyHoldsPayoutsOnceItsWalletHasCaughtUp() {
        Result result = simulate(
                2,
                ROUTINE
                        + "psbt=true,backups=true,backupHours=12,unmarkedCopies=true,newHostClock=true,newHostCatchesUp=true",
                "44:cold-storage,54:withdrawal,62:restore,93:unbooked-withdrawal");

        assertThat(String.join("\n", result.notes()))
                .contains(
                        "the pool's clock is wrong",
                        "starts with payments: WALLET_BEHIND",
                        "starts with payments: PAYMENTS_UNBOOKED",
                        "to cold storage",
                        "the operator runs ledger withdraw")
                .as("the declaration of the lost sweep explains no part of the next withdrawal")
                .doesNotContain("books an outflow");
    }

    /** Raft's elections take real time. */
    @Test
    @Tag(Tags.LONG)
    void aSendDuringAFailoverHoldsPayoutsUntilItIsBooked() {
        Result result = simulate(
                4,
                ROUTINE + CUSTOMERS + "cluster=true,witness=true",
                "38:clock-ahead,40:unbooked-withdrawal-while-down");

        assertThat(String.join("\n", result.notes()))
                .contains("starts with payments: PAYMENTS_UNBOOKED", "the operator runs ledger withdraw");
    }

    @Test
    @Tag(Tags.LONG)
    void aSheetBooksWhatAnOldCopyLacksAndARestartHoldsNothing() {
        Result result = simulate(
                1,
                "walletRoutine=true,scheme=pplns,direct=false,miners=2,accounts=true,names=true,miner-1=name,miner-2=name,"
                        + "backups=true,backupHours=24,days=2",
                "40:unbooked-withdrawal,40:restart,70:consolidation,76:consolidation,82:booked-consolidation,88:withdrawal,92:restore");

        assertThat(String.join("\n", result.notes()))
                .contains("the operator runs ledger withdraw", "transaction as TRANSFER", "transaction as WITHDRAWAL")
                .doesNotContain("leaves the wallet alone");
    }
}
