package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.to;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.BalancePreview.Change;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.spi.PaymentNoteRecord;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A dry run changes neither the journal nor the wallet, and the command then does what it showed. */
@Timeout(60)
class DryRunTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private final NamedAccounts accounts = new NamedAccounts(rig);

    @BeforeEach
    void boot() throws Exception {
        rig.wallet.reportsHeights = true;
        rig.bootWithNewestRules();
    }

    @AfterEach
    void close() {
        rig.run.close();
        rig.close();
    }

    @Test
    void bookingShowsChargesAndExcessesOfSeveralTransactions() throws Exception {
        accounts.payTo("alice", to(1));
        rig.credit("alice", 50_000);
        rig.credit(2, 30_000);
        long backup = rig.journal.durableSequence();
        rig.clock.advance(Duration.ofMinutes(1));
        accounts.pay();
        rig.credit("alice", 20_000);
        rig.credit(3, 40_000);
        accounts.pay();
        rig.clock.advance(Duration.ofMinutes(1));
        rig.restoreBackup(backup);
        rig.bootWithNewestRules();
        rig.publish(PaymentNoteRecord.restored(rig.clock.epochMillis()));
        start();
        List<Charge> charges = List.of(new Charge(address(1), "alice"), new Charge(Charge.OTHERS, Charge.POOL));

        assertThatThrownBy(() -> preview(run -> run.previewBooking(List.of(), List.of())))
                .hasMessageContaining("--charge");
        BalancePreview preview = preview(run -> run.previewBooking(List.of(), charges));

        assertThat(preview.transactions())
                .containsExactlyElementsOf(rig.wallet.transactions().stream()
                        .map(sent -> sent.txid())
                        .toList());
        assertThat(preview.charges()).containsExactly(new Charge(address(1), "alice", 50_000L));
        assertThat(preview.accounts())
                .containsExactlyInAnyOrder(
                        new Change("alice", 50_000, 0, 0, 20_000),
                        new Change(address(1), 0, 0, 70_000, 0),
                        new Change(address(2), 30_000, 0, 30_000, 0),
                        new Change(address(3), 0, 0, 40_000, 40_000));
        assertThat(rig.run.bookSends(preview.transactions(), charges).join().state())
                .isEqualTo(State.IDLE);
        assertCarriedOut(preview);
    }

    @Test
    void bookingLeavesOwedWhatWasEarnedAfterThePoolSawTheTransaction() throws Exception {
        rig.credit(1, 5_000);
        start();
        Hash256 manual = rig.sendExternally(1, 8_000);
        assertThat(rig.run.runNow().join().state()).isEqualTo(State.HELD);
        rig.creditAdditionally(1, 4_000);

        BalancePreview preview = preview(run -> run.previewBooking(List.of(manual), List.of()));

        assertThat(preview.accounts()).containsExactly(new Change(address(1), 9_000, 4_000, 8_000, 3_000));
        rig.run.bookSends(List.of(manual)).join();
        assertCarriedOut(preview);
    }

    @Test
    void cancellationShowsTheReturnedBalancesAndKeepsTheInputsLocked() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        start();
        assertThatThrownBy(() -> preview(run -> run.previewCancel(1))).hasMessageContaining("may still confirm");
        rig.wallet.abandoned.add(newest().txid());
        rig.wallet.restart();
        rig.wallet.lock(PaymentTransactions.inputs(newest()));
        rig.run.hold("to see the returned balance");

        BalancePreview preview = preview(run -> run.previewCancel(1));

        assertThat(rig.wallet.hasLocks()).isTrue();
        assertThat(preview)
                .isEqualTo(new BalancePreview(
                        List.of(), List.of(1L), List.of(new Change(address(1), 0, 50_000, 0, 0)), List.of()));
        rig.run.cancel(1).join();
        assertCarriedOut(preview);
    }

    @Test
    void feeBumpShowsBothFees() throws Exception {
        rig.credit(1, 50_000);
        rig.dueRound();
        start();
        Transaction original = newest();

        FeeBumpPreview preview = preview(run -> run.previewRaise(1));

        assertThat(preview.txid()).isEqualTo(original.txid());
        assertThat(preview.oldFee()).isEqualTo(original.fee());
        rig.run.raise(1).join();
        assertThat(preview.newFee()).isEqualTo(newest().fee()).isGreaterThan(original.fee());
        rig.wallet.mine(1);
        assertThatThrownBy(() -> preview(run -> run.previewRaise(1))).hasMessageContaining("in a block already");
    }

    private void start() {
        rig.run.start();
        rig.run.refresh().join();
    }

    private Transaction newest() {
        return rig.query(accounting -> accounting.payments().open().get(0).newest());
    }

    private <T> T preview(Function<PayoutRun, CompletableFuture<T>> command) {
        byte[] state = rig.query(Accounting::state);
        int transactions = rig.wallet.transactions().size();
        try {
            return command.apply(rig.run).join();
        } finally {
            assertThat(rig.query(Accounting::state)).isEqualTo(state);
            assertThat(rig.wallet.transactions()).hasSize(transactions);
        }
    }

    private void assertCarriedOut(BalancePreview preview) {
        assertThat(preview.accounts())
                .allSatisfy(
                        change -> assertThat(accounts.payable(change.account())).isEqualTo(change.after()));
    }
}
