package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Address;
import io.otedama.chain.Amount;
import io.otedama.chain.Network;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.spi.ComponentHealth;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Accounts in the books that no coinbase and no wallet can pay, because their names are no addresses of the chain: of miners from a
 * time without payouts, or of a kind that was taken once. What they are owed is carried, and named to the operator at every start.
 */
record UnpayableAccounts(List<String> shown, int count) {
    /** So many are named one by one. */
    static final int MAX_SHOWN = 20;

    static final UnpayableAccounts NONE = new UnpayableAccounts(List.of(), 0);

    static UnpayableAccounts of(Accounting books, Network network) {
        List<String> shown = new ArrayList<>();
        int count = 0;
        for (int account = AccountTable.FIRST_MINER; account < books.accounts().size(); account++) {
            long owed = books.ledger().balance(account, Bucket.PAYABLE)
                    + books.ledger().balance(account, Bucket.IMMATURE);
            String name = books.accounts().name(account);
            if (owed > 0 && !Address.isValid(name, network)) {
                count++;
                if (count <= MAX_SHOWN) {
                    shown.add(name + " (" + Amount.toCoins(owed) + ")");
                }
            }
        }
        return new UnpayableAccounts(List.copyOf(shown), count);
    }

    /** Null when everybody can be paid. No alarm: the pool does what it should, and only the operator can do more. */
    @Nullable
    ComponentHealth health() {
        String detail = count + " accounts are owed money and are no addresses that can be paid; it is kept for them: "
                + String.join(", ", shown) + (count > shown.size() ? ", …" : "");
        return count == 0 ? null : ComponentHealth.up("accounts", detail).with("unpayable", count);
    }
}
