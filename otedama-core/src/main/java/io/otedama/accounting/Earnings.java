package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.EarningsRule;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.AssignmentRecord;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WalletReceipt;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The part of the ledger that distributes payments from upstream pools (receipts) among miners. Work for an upstream
 * only accrues expected value in its {@link EarningsAccount}; miners are owed nothing until a receipt arrives. Not
 * thread-safe.
 *
 * <p>Every receipt is debited to the ledger's chain account. If it matches recorded work, it is credited to the pool
 * fee, the donation and the miners' payable balances. Otherwise it is credited to {@code pool:unassigned}. When the
 * operator later assigns it, it is moved from there and divided in the same way.
 */
public final class Earnings {
    /**
     * A payment from an upstream pool that the ledger has booked.
     *
     * @param sharedAt the sequence of the journal record that distributed it among miners; 0 while it is unassigned
     */
    public record Receipt(WalletReceipt paid, long sharedAt) {}

    private record Key(Hash256 txid, String address) {}

    private final AccountTable accounts;
    private final Ledger ledger;
    private final ActiveSchemes schemes;

    /** Never removed: an upstream may pay long after it has left the settings. */
    private final Map<String, EarningsAccount> byAddress = new LinkedHashMap<>();

    private final @Nullable EarningsAccount[] bySlot = new EarningsAccount[ShareRecord.MAX_EARNINGS_SLOT + 1];
    private final Map<Key, Receipt> receipts = new LinkedHashMap<>();

    /** Not part of the state. */
    private @Nullable ReceiptShares lastShared;

    Earnings(AccountTable accounts, Ledger ledger, ActiveSchemes schemes) {
        this.accounts = accounts;
        this.ledger = ledger;
        this.schemes = schemes;
    }

    void onBoot() {
        Arrays.fill(bySlot, null);
    }

    void onAccount(EarningsRecord record) {
        EarningsAccount account = byAddress.computeIfAbsent(record.address(), EarningsAccount::new);
        account.configure(EarningsRule.parse(record.rule()), record.maturity());
        bySlot[record.slot()] = account;
    }

    /** @param job an upstream job that carries a template of the pool's own node */
    void onJob(JobRecord job) {
        WorkPrice price = new WorkPrice(job.networkWork(), job.coinbaseValue());
        byAddress.values().forEach(account -> account.onPrice(price));
    }

    void onShare(ShareRecord share, int minerAccount) {
        EarningsAccount account = bySlot[share.earningsSlot()];
        if (account != null) {
            account.onShare(share.epochMillis(), minerAccount, share.workHi(), share.workLo());
        }
    }

    /** Ignores a receipt that is already booked, as after a write whose outcome was unknown. */
    void onReceipt(WalletReceipt paid) {
        EarningsAccount account = byAddress.get(paid.address());
        if (account == null || paid.amount() <= 0 || find(paid.txid(), paid.address()) != null) {
            return;
        }
        ledger.post(AccountTable.CHAIN, Bucket.PAYABLE, -paid.amount());
        List<EarningsPeriod> periods = account.periods();
        Optional<EarningsMatch> match = EarningsMatch.find(periods, account.rule(), paid);
        PayoutTerms terms = schemes.terms();
        if (match.isPresent() && terms != null) {
            account.settle(periods, match.get(), paid.amount());
            post(ReceiptShares.of(paid, match.get(), terms, accounts), terms);
        } else {
            ledger.post(accounts.acquire(AccountTable.UNASSIGNED), Bucket.PAYABLE, paid.amount());
            put(new Receipt(paid, 0));
        }
    }

    /** Returns false, and changes nothing, if the assignment is no longer possible. */
    boolean onAssignment(AssignmentRecord record) {
        Receipt receipt = find(record.txid(), record.address());
        PayoutTerms terms = schemes.terms();
        if (receipt == null || receipt.sharedAt() != 0 || receipt.paid().amount() > unassigned() || terms == null) {
            return false;
        }
        WalletReceipt paid = receipt.paid();
        EarningsAccount account = accountOf(paid);
        List<EarningsPeriod> periods = account.periods();
        Optional<EarningsMatch> match =
                EarningsMatch.days(periods, account.rule().cutoffHour(), record.firstDay(), record.lastDay());
        if (match.isPresent()) {
            ledger.post(accounts.find(AccountTable.UNASSIGNED), Bucket.PAYABLE, -paid.amount());
            account.settle(periods, match.get(), paid.amount());
            post(ReceiptShares.of(paid, match.get(), terms, accounts), terms);
        }
        return match.isPresent();
    }

    /** Returns how a receipt would be shared over these days; empty if they have no work. Changes nothing. */
    public Optional<ReceiptShares> preview(WalletReceipt paid, long firstDay, long lastDay, PayoutTerms terms) {
        EarningsAccount account = accountOf(paid);
        return EarningsMatch.days(account.periods(), account.rule().cutoffHour(), firstDay, lastDay)
                .map(match -> ReceiptShares.of(paid, match, terms, accounts));
    }

    private EarningsAccount accountOf(WalletReceipt paid) {
        return Objects.requireNonNull(byAddress.get(paid.address()));
    }

    private void post(ReceiptShares shares, PayoutTerms terms) {
        String donee = terms.donationAccount();
        ledger.post(AccountTable.POOL, Bucket.PAYABLE, shares.fee());
        ledger.post(
                donee.isEmpty() ? AccountTable.ROUNDING : accounts.acquire(donee), Bucket.PAYABLE, shares.donation());
        shares.parts().forEach((account, amount) -> ledger.post(account, Bucket.PAYABLE, amount));
        put(new Receipt(shares.receipt(), ledger.sequence()));
        lastShared = shares;
    }

    private void put(Receipt receipt) {
        receipts.put(new Key(receipt.paid().txid(), receipt.paid().address()), receipt);
    }

    /** Returns the booked receipt, or null if there is none. */
    public @Nullable Receipt find(Hash256 txid, String address) {
        return receipts.get(new Key(txid, address));
    }

    /** Returns all receipts in the order in which they were booked. */
    public List<Receipt> receipts() {
        return List.copyOf(receipts.values());
    }

    /** Returns every earnings account that was ever configured. They may be read on the ledger's thread only. */
    public List<EarningsAccount> accounts() {
        return List.copyOf(byAddress.values());
    }

    /** Returns the balance of {@code pool:unassigned}, in base units. */
    public long unassigned() {
        int account = accounts.find(AccountTable.UNASSIGNED);
        return account < 0 ? 0 : ledger.balance(account, Bucket.PAYABLE);
    }

    /** Returns how the latest receipt was divided, if this instance applied the record that shared it. */
    public Optional<ReceiptShares> lastShared() {
        return Optional.ofNullable(lastShared);
    }

    boolean isEmpty() {
        return byAddress.isEmpty();
    }

    void write(StateWriter out) {
        out.putAll(byAddress, (address, account) -> account.write(out.putText(address)));
        for (EarningsAccount account : bySlot) {
            out.putText(account == null ? "" : account.address());
        }
        out.putAll(receipts.values(), receipt -> {
            WalletReceipt paid = receipt.paid();
            out.putHash(paid.txid()).putText(paid.address()).putLong(paid.amount());
            out.putHash(paid.block()).putInt(paid.height()).putLong(paid.blockMillis());
            out.putBoolean(paid.coinbase()).putInt(paid.confirmations()).putLong(receipt.sharedAt());
        });
    }

    void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            byAddress.computeIfAbsent(in.getText(), EarningsAccount::new).read(in);
        }
        Arrays.setAll(bySlot, slot -> byAddress.get(in.getText()));
        in.getList(() -> new Receipt(readPaid(in), in.getLong())).forEach(this::put);
    }

    private static WalletReceipt readPaid(StateReader in) {
        return new WalletReceipt(
                in.getHash(),
                in.getText(),
                in.getLong(),
                in.getHash(),
                in.getInt(),
                in.getLong(),
                in.getBoolean(),
                in.getInt());
    }
}
