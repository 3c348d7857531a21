package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.to;
import static io.otedama.payment.PayoutRig.output;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.error.PoolException;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TxOutPoint;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Payments are abandoned or lose their inputs, the operator pays some of their miners by hand, and a backup from any
 * moment is restored. An operator who follows the pool's messages pays everybody exactly once.
 */
@Tag(Tags.SLOW)
class RandomDeadPaymentsTest {
    private static final int HISTORIES = Boolean.getBoolean("otedama.long-runs") ? 1_000 : 30;

    @Test
    void everybodyIsPaidOnce() throws Exception {
        var seeds = SeededRandom.forTest(getClass());
        for (int i = 0; i < HISTORIES; i++) {
            try (PayoutRig rig = new PayoutRig(PayoutRig.POLICY)) {
                new History(rig, new Random(seeds.nextLong())).run();
            }
        }
    }

    private static final class History {
        private static final int MINER = 1;
        private static final int OLD_ADDRESS = 2;
        private static final int NEW_ADDRESS = 3;
        private static final PaymentOutput WITHDRAWAL = output(4, 7_000);
        private static final int MAX_REMEDIES = 12;
        private static final Pattern CANCEL = Pattern.compile("payout cancel (\\d+)");
        private static final List<Charge> CHARGES =
                List.of(new Charge(Charge.OTHERS, Charge.POOL), new Charge(Charge.LISTED, "payTo"));

        private final PayoutRig rig;
        private final NamedAccounts accounts;
        private final Random random;
        private final List<Hash256> withdrawals = new ArrayList<>();
        private final List<String> events = new ArrayList<>();
        private int alicesAddress = OLD_ADDRESS;
        private int otherUtxos;
        private boolean hasBackup;

        History(PayoutRig rig, Random random) {
            this.rig = rig;
            this.accounts = new NamedAccounts(rig);
            this.random = random;
        }

        void run() throws Exception {
            rig.bootWithNewestRules();
            accounts.payTo("alice", to(alicesAddress));
            long earned = 0;
            for (int payments = random.nextInt(1, 3); payments > 0; payments--) {
                long amount = random.nextInt(20_000, 50_000);
                earned += amount;
                failAPayment(amount);
                followRemedies();
            }
            if (hasBackup) {
                events.add("restore");
                rig.restore();
                accounts.move("alice", to(alicesAddress));
                followRemedies();
                accounts.resume();
            }
            followRemedies();

            assertThat(List.of(rig.received(MINER), rig.received(OLD_ADDRESS) + rig.received(NEW_ADDRESS)))
                    .as("%s", events)
                    .containsOnly(earned);
        }

        private void failAPayment(long amount) throws Exception {
            rig.credit("alice", amount);
            rig.credit(MINER, amount);
            perhapsBackUp();
            events.add("payment");
            rig.dueRound();
            perhapsBackUp();
            if (happens("fee bump", 3)) {
                long id = pending().id();
                rig.runCommand(run -> run.raise(id));
            }
            List<Transaction> versions = pending().transactions();
            boolean losesInputs = happens("reorganisation", 3);
            if (losesInputs) {
                rig.wallet.mine(1);
                versions.forEach(version -> rig.wallet.reorgOut(version.txid(), true));
            } else {
                versions.forEach(rig::abandon);
            }
            if (happens("address change", 2)) {
                alicesAddress = NEW_ADDRESS;
                accounts.move("alice", to(alicesAddress));
            }
            sendByHand(amount, !losesInputs);
            rig.wallet.mine(3);
            rig.round();
            perhapsBackUp();
        }

        private void sendByHand(long amount, boolean hasInputs) {
            List<PaymentOutput> outputs =
                    new ArrayList<>(List.of(output(alicesAddress, amount), output(MINER, amount), WITHDRAWAL));
            Collections.shuffle(outputs, random);
            boolean areInputsUnspent = hasInputs;
            for (PaymentOutput output : outputs) {
                if (happens("manual " + output, 2)) {
                    boolean conflicts = areInputsUnspent && happens("from the payment's inputs", 3);
                    areInputsUnspent &= !conflicts;
                    send(output, conflicts);
                }
            }
        }

        private void send(PaymentOutput output, boolean conflicts) {
            rig.clock.advance(Duration.ofMinutes(1));
            otherUtxos++;
            List<TxOutPoint> inputs = conflicts
                    ? PaymentTransactions.inputs(rig.pendingTransaction())
                    : List.of(new TxOutPoint(Hash256.ZERO, otherUtxos));
            Hash256 txid = rig.wallet.pay(inputs, List.of(output));
            if (output.equals(WITHDRAWAL)) {
                withdrawals.add(txid);
            }
        }

        /** Tries to book before cancelling, as the guide to restoring does. */
        private void followRemedies() {
            for (int i = 0; i < MAX_REMEDIES; i++) {
                rig.dueRound();
                rig.wallet.mine(3);
                if (rig.round().state() != State.HELD) {
                    return;
                }
                withdrawals.forEach(txid -> adviceAfter(run -> run.ignoreSends(List.of(txid), "a withdrawal")));
                Matcher cancel = CANCEL.matcher(adviceAfter(run -> run.bookSends(List.of(), CHARGES)));
                if (cancel.find()) {
                    events.add(cancel.group());
                    adviceAfter(run -> run.cancel(Long.parseLong(cancel.group(1))));
                }
            }
            throw new AssertionError(
                    "payouts stay held after " + events + ": " + rig.round().reason());
        }

        /** Returns why the command was rejected, or else what still holds payouts. */
        private String adviceAfter(Function<PayoutRun, CompletableFuture<PayoutStatus>> command) {
            try {
                rig.runCommand(command);
                return rig.round().reason();
            } catch (CompletionException e) {
                assertThat(e).hasCauseInstanceOf(PoolException.class);
                return e.getMessage();
            }
        }

        private void perhapsBackUp() {
            if (!hasBackup && happens("backup", 3)) {
                rig.backUp();
                hasBackup = true;
            }
        }

        private boolean happens(String event, int oneIn) {
            boolean happens = random.nextInt(oneIn) == 0;
            if (happens) {
                events.add(event);
            }
            return happens;
        }

        private Payment pending() {
            return rig.query(accounting -> accounting.payments().open().get(0));
        }
    }
}
