package io.otedama.pool.drill;

import io.otedama.OfflineLedger;
import io.otedama.OfflineLedger.Balance;
import io.otedama.chain.Address;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestTransaction;
import io.otedama.spi.BlockRecord;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares what the chain paid to an account with what the ledger recorded. Amounts are in base units. */
public final class PaymentAudit {
    private PaymentAudit() {}

    /**
     * Returns the amount that the chain has paid but the ledger has not recorded, as after a double payment. It is
     * negative for amounts marked as paid that the chain has not paid. Pending payments may or may not be on the chain.
     */
    public static long unrecorded(OfflineLedger ledger, RegtestChain chain, String account) {
        Balance balance = ledger.balance(account).orElse(new Balance(account, true, 0, 0, 0, 0));
        // Payments recovered after a restore may have sent more than the restored ledger owed.
        long excess = ledger.payments().stream()
                .flatMap(payment -> payment.outputs().stream())
                .mapToLong(output -> output.sent() - output.debited())
                .sum();
        long received = received(chain, account) + receivedDirectly(ledger, chain, account);
        long maxExpected = balance.paid() + balance.paying() + excess;
        return received > maxExpected ? received - maxExpected : Math.min(0, received - balance.paid());
    }

    /** Returns what the coinbases of mature blocks pay to the account. */
    public static long receivedDirectly(OfflineLedger ledger, RegtestChain chain, String account) {
        return paid(
                chain,
                account,
                ledger.blocks().stream()
                        .filter(block -> block.status() == BlockRecord.Status.MATURE)
                        .map(block -> chain.block(block.hash()).orElseThrow().coinbase()));
    }

    /** Returns what the chain's transactions, other than coinbases, pay to the account. */
    public static long received(RegtestChain chain, String account) {
        return paid(
                chain,
                account,
                IntStream.rangeClosed(1, chain.height())
                        .mapToObj(height -> chain.blockAt(height).orElseThrow())
                        .flatMap(block -> block.transactions().stream().skip(1)));
    }

    private static long paid(RegtestChain chain, String account, Stream<RegtestTransaction> transactions) {
        byte[] script = Address.parse(account, chain.network()).script();
        return transactions
                .flatMap(transaction -> transaction.outputs().stream())
                .filter(output -> Arrays.equals(output.script(), script))
                .mapToLong(output -> output.value())
                .sum();
    }
}
