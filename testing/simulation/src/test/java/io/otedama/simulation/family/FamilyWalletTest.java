package io.otedama.simulation.family;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TxOutPoint;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The funds of the simulated wallet after a reorganisation has returned a chain of payments to the mempool. */
class FamilyWalletTest {
    private static final long FEE = 1;

    private final FamilyCoin coin = new FamilyCoin();
    private final FamilyWallet wallet = new FamilyWallet(coin);

    @AfterEach
    void close() {
        coin.close();
    }

    @Test
    void reorganisationOfChainedPaymentsLeavesTheFundsUnchanged() {
        Transaction small = deposit(100);
        Transaction large = deposit(1_000);
        pay(30, pay(20, pay(10, small), large));

        coin.reorganise(3);
        assertThat(wallet.funds()).isEqualTo(1_040 - 3 * FEE);

        coin.mineForeignBlock();
        assertThat(coin.chain().mempool()).hasSize(2);
        assertThat(wallet.funds()).isEqualTo(1_040 - 3 * FEE);
    }

    @Test
    void paymentWhoseParentWasFlushedStillCostsOnlyItsOwnAmount() {
        Transaction large = deposit(1_000);
        Transaction parent = pay(10, deposit(100));
        pay(20, parent, large);

        coin.reorganise(2);
        coin.chain().flush(parent.id());

        assertThat(wallet.funds()).isEqualTo(1_080 - FEE);
    }

    private Transaction deposit(long amount) {
        return confirm(Transaction.fromOutside("deposit of " + amount, List.of(), amount));
    }

    private Transaction pay(long amount, Transaction... sources) {
        return confirm(new Transaction(
                "payment of " + amount,
                Stream.of(sources).map(source -> new TxOutPoint(source.id(), 0)).toList(),
                List.of(new PaymentOutput(new byte[] {'a'}, amount)),
                Stream.of(sources).mapToLong(Transaction::toWallet).sum() - amount - FEE,
                FEE,
                coin.chain().tip()));
    }

    private Transaction confirm(Transaction transaction) {
        coin.chain().addToMempool(transaction);
        coin.mineForeignBlock();
        return transaction;
    }
}
