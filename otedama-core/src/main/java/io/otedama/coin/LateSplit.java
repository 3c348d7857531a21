package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.block.BlockClaim;
import io.otedama.block.BlockClaim.Payee;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SplitRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tells the books again whom the coinbase of a late block pays: they may have forgotten its split, or given its number to another one. */
record LateSplit(BlockClaim claim, BooksGate gate, PoolClock clock) {
    /**
     * @param then the books when it was found
     * @param isLost whether the terms of that time are unknown
     * @return what the block's records name as its split
     */
    long write(@Nullable Accounting then, boolean isLost) {
        long id = claim.block().splitId();
        if (id == CoinbaseSplitSource.POOL_SPLIT || (id == CoinbaseSplitSource.OWNER_SPLIT && !isLost)) {
            return id;
        }
        Optional<SplitRecord> split = gate.ask(this::named).or(() -> then == null ? gate.ask(this::kept) : kept(then));
        split.ifPresent(gate::write);
        boolean isTheHosts = then != null && then.outlook().direct() == DirectPayment.NONE;
        return split.isPresent() ? newId() : isTheHosts ? CoinbaseSplitSource.POOL_SPLIT : Accounting.UNKNOWN_SPLIT;
    }

    /** Below every number that a job has, and its own for each block. */
    private long newId() {
        return Accounting.UNKNOWN_SPLIT
                - 1
                - (ByteBuffer.wrap(claim.block().hash().toBytes()).getLong() >>> 16);
    }

    /** By the claim. */
    private Optional<SplitRecord> named(Accounting books) {
        List<Payee> payees = claim.finding().payees();
        List<Payment> payments = payees.stream()
                .map(payee -> new Payment(
                        books.accounts().find(payee.account()), payee.account(), payee.share(), payee.carried()))
                .toList();
        return payments.isEmpty() || payments.stream().anyMatch(payment -> payment.account() < 0)
                ? Optional.empty()
                : Optional.of(record(books, payments, false));
    }

    private Optional<SplitRecord> kept(Accounting books) {
        return books.split(claim.block().splitId())
                .map(split -> record(books, split.payments(), split.isRestToOwner()));
    }

    private SplitRecord record(Accounting books, List<Payment> payments, boolean isRestToOwner) {
        return DirectSplits.record(
                clock.epochMillis(),
                newId(),
                books.lastSequence(),
                claim.block().coinbaseValue(),
                isRestToOwner,
                payments);
    }
}
