package io.otedama;

import static io.otedama.RestoreRig.ALICE;
import static io.otedama.RestoreRig.BOB;
import static io.otedama.RestoreRig.COIN;
import static io.otedama.RestoreRig.FEE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.offline.StoredLedger;
import io.otedama.operator.CorrectionAction;
import io.otedama.operator.RewardSharingAction;
import io.otedama.spi.FundsRecord;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Corrections and shared rewards credit miners only with coins that the wallet has. */
class CoveredCreditsTest {
    private static final long REWARD = 10 * COIN;
    private static final Correction REFUND = new Correction(FEE, BOB, COIN, "refund");

    private final RestoreRig rig = new RestoreRig();

    @BeforeEach
    void start() {
        rig.start();
        rig.credit(FEE, COIN);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void refund() {
        rig.coin().corrections().write(REFUND);
    }

    private long payable(String account) {
        return rig.treasury().account(account).payable();
    }

    private Hash256 recoverReward() {
        Hash256 block = rig.reward(5, REWARD);
        rig.gate().write(FundsRecord.rewardRecovered(rig.now(), block, 5, REWARD));
        return block;
    }

    private void share(Hash256 block) {
        rig.treasury().share(RewardSharing.byList(block, Map.of(ALICE, REWARD), "lost"));
    }

    /** Empties the wallet by a transaction that the ledger lacks. */
    private Hash256 spendEverything() {
        Hash256 txid = rig.send(ALICE, COIN, 0);
        rig.wallet.sweep();
        return txid;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void correctionWaitsForUnbookedPayments(boolean isRestored) {
        rig.credit(ALICE, COIN);
        rig.backUp();
        Hash256 txid = spendEverything();
        if (isRestored) {
            rig.restore();
        }

        assertThatThrownBy(this::refund)
                .hasMessageContainingAll(txid.toString(), isRestored ? "ledger reconcile" : "payout book");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void paymentToUnknownPayeesCanBePrecededByTheCreditsThatItPaid(boolean isRestored) {
        rig.credit(ALICE, COIN);
        rig.backUp();
        rig.wallet.payeesUnknown.add(spendEverything());
        if (isRestored) {
            rig.restore();
        }

        refund();
        share(recoverReward());

        assertThat(payable(BOB)).isEqualTo(COIN);
        assertThat(payable(ALICE)).isEqualTo(COIN + REWARD);
    }

    @Test
    void stoppedPoolNeedsItsWalletIfTheSettingsNameOne() {
        RewardSharingAction share =
                new RewardSharingAction(RewardSharing.byList(recoverReward(), Map.of(ALICE, REWARD), "lost"));
        rig.gate().write(FundsRecord.rewardsChecked(rig.now(), 1));
        rig.pool.pool.close();
        StoredLedger stopped = new StoredLedger(Network.BITCOIN_REGTEST, null, at -> {}, note -> {});
        CorrectionAction refund = new CorrectionAction(REFUND);
        assertThat(stopped.preview(rig.pool.journal, refund).amount()).isEqualTo(COIN);
        assertThat(stopped.preview(rig.pool.journal, share).credits()).containsEntry(ALICE, REWARD);

        stopped.comparedWith(ledger -> {
            throw new PoolException("connection refused");
        });

        assertThatThrownBy(() -> stopped.preview(rig.pool.journal, refund)).hasMessageContaining("connection refused");
        assertThatThrownBy(() -> stopped.preview(rig.pool.journal, share)).hasMessageContaining("connection refused");
    }

    @Test
    void rewardThatWasBookedAsDepositIsNotCreditedAgain() {
        rig.credit(FEE, 5 * REWARD);
        rig.wallet.fund(REWARD);
        rig.treasury().deposit(new Deposit(FEE, REWARD, "lost block"));
        rig.coin().corrections().write(new Correction(FEE, ALICE, REWARD, "lost block"));
        Hash256 block = recoverReward();

        assertThatThrownBy(() -> share(block)).hasMessageContainingAll("--write-off", "ledger withdraw");

        rig.treasury().share(RewardSharing.writeOff("booked as a deposit"));
        rig.treasury().withdraw(new Withdrawal(FEE, REWARD, "booked as a deposit"));
        assertThat(payable(ALICE)).isEqualTo(REWARD);
        assertThat(rig.treasury().finances().join().fees()).isEqualTo(COIN + 5 * REWARD);
    }

    @Test
    void rewardIsSharedOnlyWhileTheWalletIsReadable() {
        rig.wallet.fund(REWARD);
        Hash256 block = recoverReward();
        rig.wallet.lag = "it is rescanning";
        assertThatThrownBy(() -> share(block)).hasMessageContaining("it is rescanning");

        rig.wallet.lag = null;
        share(block);

        assertThat(payable(ALICE)).isEqualTo(REWARD);
    }
}
