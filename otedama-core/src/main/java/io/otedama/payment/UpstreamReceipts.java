package io.otedama.payment;

import static io.otedama.operation.Operation.LEDGER_EARNINGS;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.Earnings;
import io.otedama.chain.Hash256;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.repair.SendsNotInJournal;
import io.otedama.spi.ChainView;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.ChainView.State;
import io.otedama.spi.ReceiptRecord;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSigner;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds what upstream pools have paid into the wallet, and journals each receipt once it is final. The ledger decides
 * what is new, so a crash or a change of leader can neither lose nor repeat one.
 *
 * <p>Nothing is distributed to miners while the wallet has unrecorded payments. They may have paid out these very
 * receipts, which the ledger can only take into account once they are recorded. Confined to the payment thread.
 */
final class UpstreamReceipts {
    /** The whole history is read at every start and at this interval; in between, only its recent part. */
    private static final Duration RESCAN_INTERVAL = Duration.ofHours(6);

    /** How many blocks beyond finality the recent part of the history covers. */
    private static final int EXTRA_DEPTH = 100;

    /** The rules match the oldest work first, so the order must not depend on the wallet. */
    private static final Comparator<WalletReceipt> CHAIN_ORDER = Comparator.comparingInt(WalletReceipt::height)
            .thenComparing(receipt -> receipt.txid().toString())
            .thenComparing(WalletReceipt::address);

    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final SendsNotInJournal sends;
    private final boolean hasSigner;
    private long nextRescanNs;

    /** The confirmations of the oldest unverified receipt, which must stay in the recent part of the history. */
    private int unverifiedDepth;

    UpstreamReceipts(PaymentContext context, SendsNotInJournal sends, boolean hasSigner) {
        this.hasSigner = hasSigner;
        this.sends = sends;
        this.context = context;
        this.ledger = context.ledger();
        this.nextRescanNs = context.clock().nanoTime();
    }

    /**
     * Journals the receipts that have become final. Makes no wallet call if the ledger has no earnings account.
     *
     * @return why a receipt cannot be verified yet
     */
    Optional<String> recordFinalReceipts() {
        Map<String, Integer> maturities = ledger.query(accounting -> accounting.earnings().addresses().stream()
                .collect(Collectors.toMap(
                        address -> address,
                        address -> accounting.earnings().index().get(address).maturity())));
        if (maturities.isEmpty()) {
            return Optional.empty();
        }
        long now = context.clock().nanoTime();
        boolean isRescan = now - nextRescanNs >= 0;
        int finalDepth = Collections.max(maturities.values()) + context.confirmations();
        int recentDepth = Math.max(finalDepth, unverifiedDepth) + EXTRA_DEPTH;
        List<WalletReceipt> newReceipts = newAndFinal(
                context.wallet().receipts(maturities.keySet(), isRescan ? Integer.MAX_VALUE : recentDepth), maturities);
        List<WalletReceipt> unverified = newAndFinal(context.wallet().unverifiedReceipts(), maturities);
        if (!newReceipts.isEmpty() || nextMatchable().isPresent()) {
            // A wallet that is still scanning may lack an earlier receipt.
            Optional<String> lag = context.lag();
            if (lag.isPresent() || !sends.review().isEmpty()) {
                return lag;
            }
            distributeMatchable();
        }
        for (WalletReceipt receipt : newReceipts) {
            if (!isInPoolsChain(receipt, requiredConfirmations(receipt, maturities))) {
                return Optional.of("the pool's nodes do not confirm upstream payment " + receipt.txid()
                        + ", which the wallet has in block " + receipt.block());
            }
            journal(receipt);
            distributeMatchable();
        }
        if (isRescan) {
            nextRescanNs = now + RESCAN_INTERVAL.toNanos();
        }
        unverifiedDepth = unverified.isEmpty() ? 0 : unverified.get(0).confirmations();
        if (!unverified.isEmpty()) {
            return Optional.of(
                    "upstream payment " + unverified.get(0).txid()
                            + " is already spent, and the wallet's node cannot read its block "
                            + unverified.get(0).block()
                            + " to verify it. Allow getblock there; if the node has pruned that block, reindex it without pruning");
        }
        return Optional.empty();
    }

    private List<WalletReceipt> newAndFinal(List<WalletReceipt> receipts, Map<String, Integer> maturities) {
        List<WalletReceipt> finalReceipts = receipts.stream()
                .filter(receipt -> receipt.confirmations() >= requiredConfirmations(receipt, maturities))
                .sorted(CHAIN_ORDER)
                .toList();
        return finalReceipts.isEmpty()
                ? finalReceipts
                : ledger.query(accounting -> finalReceipts.stream()
                        .filter(receipt -> isNew(accounting, receipt))
                        .toList());
    }

    /** Distributes the unassigned receipts that now match work, for example after an assignment or a write-off. */
    private void distributeMatchable() {
        for (Optional<WalletReceipt> next = nextMatchable(); next.isPresent(); next = nextMatchable()) {
            journal(next.get());
        }
    }

    private Optional<WalletReceipt> nextMatchable() {
        return ledger.query(accounting ->
                accounting.earnings().nextMatchable(context.clock().epochMillis()));
    }

    private void journal(WalletReceipt receipt) {
        ledger.writeDurably(ReceiptRecord.of(context.clock().epochMillis(), receipt), "receipt " + receipt.txid());
        log(receipt);
    }

    private int requiredConfirmations(WalletReceipt receipt, Map<String, Integer> maturities) {
        int maturity = receipt.coinbase() ? maturities.getOrDefault(receipt.address(), 0) : 0;
        // A signer would refuse to pay out a receipt that it does not count yet.
        return Math.max(Math.max(maturity, context.confirmations()), hasSigner ? WalletSigner.CONFIRMATIONS : 0);
    }

    /**
     * Whether a receipt has yet to be recorded. What the pool's own coinbase pays is recorded with its block instead,
     * or as a recovered reward.
     */
    static boolean isNew(Accounting accounting, WalletReceipt receipt) {
        boolean isOwnCoinbase =
                receipt.coinbase() && accounting.recoveredRewards().isKnown(receipt.block());
        return !isOwnCoinbase && accounting.earnings().find(receipt.txid(), receipt.address()) == null;
    }

    /**
     * Whether the pool's own nodes confirm the receipt. The wallet's daemon may be on the other side of a chain split.
     */
    private boolean isInPoolsChain(WalletReceipt receipt, int confirmations) {
        ChainView chain = context.chain();
        if (chain == null) {
            return true;
        }
        BlockPosition position = chain.find(receipt.block());
        return position.state() == State.IN_CHAIN && position.confirmations() >= confirmations;
    }

    private void log(WalletReceipt receipt) {
        Hash256 txid = receipt.txid();
        Earnings.Receipt recorded =
                ledger.query(accounting -> accounting.earnings().find(txid, receipt.address()));
        ledger.logLine(txid)
                .log(
                        "Upstream payment {} of {} base units to {} {}",
                        txid,
                        receipt.amount(),
                        receipt.address(),
                        recorded != null && recorded.sharedAt() != 0
                                ? "was shared among the miners"
                                : "cannot be matched to work yet and went to pool:unassigned; see "
                                        + LEDGER_EARNINGS.command());
    }
}
