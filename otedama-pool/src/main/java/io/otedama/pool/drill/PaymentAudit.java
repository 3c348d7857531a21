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
     * What the chain has paid but the ledger has not recorded, as when somebody is paid twice. Negative: what is marked
     * paid, and the chain has not paid. What is under way may be in either.
     */
    public static long unbooked(OfflineLedger books, RegtestChain chain, String account) {
        Balance balance = books.balance(account).orElse(new Balance(account, true, 0, 0, 0, 0));
        long beyond = books.payments().stream() // forgotten payments that were more than a restored directory owed
                .flatMap(payment -> payment.outputs().stream())
                .mapToLong(output -> output.sent() - output.debited())
                .sum();
        long received = received(chain, account) + receivedDirectly(books, chain, account);
        long most = balance.paid() + balance.paying() + beyond;
        return received > most ? received - most : Math.min(0, received - balance.paid());
    }

    /** What the coinbases of mature blocks pay. */
    public static long receivedDirectly(OfflineLedger books, RegtestChain chain, String account) {
        return paid(
                chain,
                account,
                books.blocks().stream()
                        .filter(block -> block.status() == BlockRecord.Status.MATURE)
                        .map(block -> chain.block(block.hash()).orElseThrow().coinbase()));
    }

    /** What transactions of the chain pay, coinbases aside. */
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
