package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.BroadcastResult;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A payment was bumped once, and both versions have left the mempool. Whichever comes back, the miner is paid once. */
@Timeout(60)
class CancelledPaymentsTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private List<Transaction> versions = List.of();

    @BeforeEach
    void bumpAndEvict() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        rig.runCommand(run -> run.raise(1));
        versions = rig.query(accounting -> accounting.payments().open().get(0).transactions());
        rig.wallet.restart();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private Hash256 txid(int version) {
        return versions.get(version).txid();
    }

    private BroadcastResult rebroadcast(int version) {
        rig.wallet.abandoned.remove(txid(version));
        return rig.wallet.broadcast(versions.get(version).raw(), txid(version));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void cancelWaitsUntilEveryVersionIsAbandoned(int abandoned) {
        String other = txid(1 - abandoned).toString();
        rig.wallet.abandoned.add(txid(abandoned));
        assertThat(rig.round().reason()).contains("abandontransaction", other);
        assertThatThrownBy(() -> rig.runCommand(run -> run.cancel(1)))
                .hasMessageContainingAll("abandontransaction", other);
        assertThat(rig.balance(1, Bucket.PAYING)).isEqualTo(50_000);

        rig.wallet.abandoned.add(txid(1 - abandoned));
        rig.runCommand(run -> run.cancel(1));
        rig.settle(1);
    }

    @Test
    void manualPaymentReplacesPaymentOnlyWhenEveryVersionIsAbandoned() {
        rig.wallet.abandoned.add(txid(1));
        Hash256 manual = rig.sendExternally(1, 50_000);
        assertThatThrownBy(() -> rig.runCommand(run -> run.bookSends(List.of(manual))))
                .hasMessageContainingAll("abandontransaction", txid(0).toString());

        rig.wallet.abandoned.add(txid(0));
        rig.runCommand(run -> run.bookSends(List.of(manual)));
        rig.settle(1);
    }

    @Test
    void anAbandonedVersionIsNotBroadcastWhenAnOlderOneReturns() {
        rig.wallet.abandoned.add(txid(1));
        rebroadcast(0);
        rig.round();
        assertThat(rig.wallet.transactions()).extracting(t -> t.txid()).containsExactly(txid(0));
        rig.settle(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void versionReappearingRightAfterCancellationHoldsPayouts(int version) throws Exception {
        rig.wallet.abandoned.addAll(List.of(txid(0), txid(1)));
        rig.run.start();
        rig.run.hold("until the version is back");
        rig.run.refresh().get(10, TimeUnit.SECONDS);
        rig.run.cancel(1).get(10, TimeUnit.SECONDS);
        rig.run.close();
        rebroadcast(version);
        rig.run.release();
        assertThat(rig.dueRound().state()).isEqualTo(State.HELD);
        assertThat(rig.received(1)).isEqualTo(50_000);
    }

    /** Other nodes may keep a transaction that the wallet has abandoned. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theNextPaymentSpendsTheCancelledInputs(boolean afterRestart) throws Exception {
        rig.wallet.abandoned.addAll(List.of(txid(0), txid(1)));
        rig.wallet.prefersNewUtxos = true;
        rig.run.start();
        rig.run.cancel(1).get(10, TimeUnit.SECONDS);
        rig.run.close();
        if (afterRestart) {
            rig.reboot();
        }
        rig.credit(1, 10_000); // Otherwise the new transaction would be identical to the first version.
        rig.settle(1);
        assertThat(rebroadcast(0).isSuccess()).isFalse();
        assertThat(rebroadcast(1).isSuccess()).isFalse();
    }

    @Test
    void fundsIncludeTheChangeOfAPaymentThatHasLeftTheMempool() throws Exception {
        rig.wallet.rejectionReason = "mempool full";
        rig.run.start();
        rig.run.refresh().get(10, TimeUnit.SECONDS);
        long funds = rig.run.funds().get(10, TimeUnit.SECONDS);
        rig.run.close();

        assertThat(funds).isEqualTo(10_000_000 - 50_000 - versions.get(1).fee());
    }
}
