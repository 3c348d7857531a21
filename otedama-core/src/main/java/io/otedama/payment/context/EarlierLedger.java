package io.otedama.payment.context;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Looks in the wallet for evidence that another ledger came before one that began empty. */
public final class EarlierLedger {
    /** How many of the wallet's latest transactions are examined. Each takes a wallet call. */
    private static final int MAX_SENDS = 200;

    private EarlierLedger() {}

    /** Returns whether the ledger began empty, has made no payment, and has no finding or confirmation yet. */
    public static boolean isInDoubt(Accounting accounting) {
        return accounting.origin().isUnverified() && accounting.payments().lastId() == 0;
    }

    /** Returns the time before which a pool's payment cannot be this ledger's own. */
    public static long beforeMillis(Accounting accounting) {
        // Later runs may be of an old copy, whose own lost payments are newer than its first start.
        long firstBoot = accounting.origin().firstBoot();
        return accounting.bootNumber() == firstBoot ? Long.MAX_VALUE : firstBoot;
    }

    /** Returns the latest transaction before a time that a pool has built in this wallet. */
    public static Optional<Hash256> payment(Wallet wallet, long beforeMillis) {
        // A wallet may stop at the first known transaction, and the latest ones may be the operator's own.
        AtomicInteger listed = new AtomicInteger();
        List<WalletSend> sends = wallet.sentSince(txid -> listed.incrementAndGet() >= MAX_SENDS);
        for (int i = sends.size() - 1; i >= Math.max(0, sends.size() - MAX_SENDS); i--) {
            WalletSend send = sends.get(i);
            if (send.epochMillis() < beforeMillis && wallet.origin(send.txid()) == Wallet.Origin.POOL) {
                return Optional.of(send.txid());
            }
        }
        return Optional.empty();
    }
}
