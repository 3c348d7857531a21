package io.otedama.recovery.sheet;

import io.otedama.Reconciliation.AccountEdit;
import io.otedama.Reconciliation.Attribution;
import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.Kind;
import io.otedama.Reconciliation.ManualPayment;
import io.otedama.Reconciliation.TransactionEdit;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.error.ConfigurationException;
import io.otedama.ledger.AccountTable;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The operator's edits, checked by themselves and keyed by the names under which the ledger keeps the accounts. Their order
 * has no effect. The constructor throws {@link ConfigurationException} for the first line that is wrong. Not modified
 * afterwards.
 */
final class SheetEdits {
    /** Far above any coin's payouts, and low enough that no sum of a sheet's amounts overflows unnoticed. */
    private static final long MAX_AMOUNT = Long.MAX_VALUE / 4;

    private final RestoredCoin coin;
    private final RestoredLedger ledger;
    private final Set<String> minerNames;

    final Map<String, Long> corrections = new HashMap<>();
    final Map<String, Long> parts = new HashMap<>();
    final Map<Hash256, TransactionEdit> transactions = new HashMap<>();

    /** By address and then by account. An empty amount stands for all that the others leave. */
    final Map<String, SortedMap<String, Optional<Long>>> attributions = new LinkedHashMap<>();

    /** What each account received, by transaction. */
    final Map<Hash256, SortedMap<String, Long>> payments = new TreeMap<>();

    SheetEdits(Edits edits, RestoredCoin coin, RestoredLedger ledger) {
        this.coin = coin;
        this.ledger = ledger;
        this.minerNames = Set.copyOf(ledger.miners.values());
        if (!edits.equals(Edits.NONE) && !edits.restore().equals(ledger.sheetName())) {
            throw new ConfigurationException(
                    "sheet",
                    "these edits were made on sheet '" + edits.restore() + "', but the open one is "
                            + ledger.sheetName(),
                    "Export the current sheet, and edit that");
        }
        edits.accounts().forEach(this::add);
        edits.transactions().forEach(this::add);
        edits.addresses().forEach(this::add);
        edits.payments().forEach(this::add);
    }

    private void add(AccountEdit edit) {
        String line = "account " + edit.account();
        String lowerCase = edit.account().toLowerCase(Locale.ROOT);
        String account = PoolAccounts.ALL.contains(lowerCase) && !minerNames.contains(edit.account())
                ? lowerCase
                : miner(edit.account(), line);
        if (account.equals(PoolAccounts.FEE) && edit.correction() != 0) {
            throw new ConfigurationException(
                    line, "cannot have a correction, because it bears those of the others", "Clear that cell");
        }
        requireOnce(corrections.put(account, bounded(edit.correction(), line)) == null, line);
        Long part = edit.part();
        if (part != null) {
            parts.put(account, bounded(part, line));
        }
    }

    private void add(TransactionEdit edit) {
        String line = "transaction " + edit.txid();
        boolean needsAccount = edit.kind() == Kind.WITHDRAWAL || edit.kind() == Kind.TRANSFER;
        String account = edit.account().isEmpty() && needsAccount
                ? PoolAccounts.FEE
                : edit.account().toLowerCase(Locale.ROOT);
        if (needsAccount && !PoolAccounts.ALL.contains(account) && !account.equals(AccountTable.SETTLED)) {
            throw new ConfigurationException(
                    line,
                    "'" + account + "' is not one of the pool's own accounts",
                    "Set its account to " + String.join(", ", PoolAccounts.ALL) + " or " + AccountTable.SETTLED);
        }
        TransactionEdit resolved = new TransactionEdit(edit.txid(), edit.kind(), needsAccount ? account : "");
        requireOnce(transactions.put(txid(edit.txid(), line), resolved) == null, line);
    }

    private void add(Attribution edit) {
        String line = "address " + edit.address();
        String address = miner(edit.address(), line);
        String account = miner(edit.account(), line);
        if (!account.equals(address) && !ledger.customers.isRegisteredName(account)) {
            throw new ConfigurationException(
                    line,
                    "cannot have received the money of the address " + account,
                    "Set its account to a named account, or to the address itself");
        }
        Optional<Long> amount = Optional.ofNullable(edit.amount());
        amount.ifPresent(units -> requireAtLeast(0, units, line));
        requireOnce(
                attributions.computeIfAbsent(address, key -> new TreeMap<>()).put(account, amount) == null,
                line + " for " + account);
    }

    private void add(ManualPayment edit) {
        String line = "payment " + edit.txid();
        requireAtLeast(1, edit.amount(), line);
        Map<String, Long> received = payments.computeIfAbsent(txid(edit.txid(), line), key -> new TreeMap<>());
        requireOnce(received.put(miner(edit.account(), line), edit.amount()) == null, line + " to " + edit.account());
    }

    private String miner(String name, String line) {
        if (ledger.customers.isRegisteredName(name)) {
            return name;
        }
        return Address.tryParse(name, coin.chain())
                .map(Address::canonical)
                .or(() -> Optional.of(name).filter(minerNames::contains))
                .or(() -> Optional.of(ledger.customers.asRegistered(name)).filter(ledger.customers::isRegisteredName))
                .orElseThrow(() -> new ConfigurationException(
                        line,
                        "'" + name + "' is neither an account nor an address on "
                                + coin.chain().name(),
                        "Correct it, or create the account first"));
    }

    private static Hash256 txid(String text, String line) {
        try {
            return Hash256.ofDisplay(text);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(line, "is not a transaction id", "Give its 64 hexadecimal digits");
        }
    }

    private void requireAtLeast(long least, long amount, String line) {
        if (bounded(amount, line) < least) {
            throw new ConfigurationException(
                    line, "has the amount " + coin.format(amount), "Give what the account received");
        }
    }

    private long bounded(long amount, String line) {
        if (amount > MAX_AMOUNT || amount < -MAX_AMOUNT) {
            throw new ConfigurationException(line, "has the amount " + coin.format(amount), "Check its unit");
        }
        return amount;
    }

    private static void requireOnce(boolean isFirst, String line) {
        if (!isFirst) {
            throw new ConfigurationException(line, "appears twice", "Keep one line, with the sum of both");
        }
    }
}
