package io.otedama.history;

import io.otedama.accounting.AccountAmounts;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.BlockShares;
import io.otedama.chain.Hash256;
import io.otedama.ledger.BlockBook;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.StoredBlock;
import io.otedama.spi.StoredCredits;
import io.otedama.spi.StoredCredits.Credit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Collects the query store's rows for blocks and their credits. A block record can change the credits of every
 * immature block, because an orphan's round moves to the next block. Credits are final once the block is mature. Not
 * thread-safe.
 */
final class BlockRows {
    private final Accounting accounting;
    private final BlockRecord record = new BlockRecord();

    /** The blocks in the chain whose credits the ledger still holds; about as many as the coinbase maturity. */
    private final Set<Hash256> open = new LinkedHashSet<>();

    /** The reward division from which each open block's last credits row was built. */
    private final Map<Hash256, BlockShares> lastShares = new LinkedHashMap<>();

    /**
     * The number of account merges as of the last record. A snapshot does not record which of them the store has seen.
     */
    private int joins;

    private final Map<Hash256, StoredBlock> blocks = new LinkedHashMap<>();
    private final Map<Hash256, StoredCredits> credits = new LinkedHashMap<>();
    private int creditRows;

    BlockRows(Accounting accounting) {
        this.accounting = accounting;
    }

    /** Initialises the open blocks from a restored ledger. */
    void resume() {
        for (BlockBook.Entry entry : accounting.blocks().list()) {
            BlockShares shares = accounting.shares(entry.hash());
            if (shares != null && !shares.owed().isEmpty()) {
                open.add(entry.hash());
                lastShares.put(entry.hash(), shares);
            }
        }
    }

    /** Applies a block record to the ledger and collects the changed rows. */
    void apply(RecordView view) {
        accounting.apply(view);
        record.wrap(view);
        Hash256 hash = record.hash();
        addBlock(view.sequence(), hash);
        open.add(hash);
        refreshCredits();
    }

    /** Applies a record that may divide immature blocks again. */
    void applyRedivision(RecordView view) {
        accounting.apply(view);
        refreshCredits();
    }

    private void refreshCredits() {
        boolean hasNewMerges = joins != accounting.ledger().joins();
        joins = accounting.ledger().joins();
        open.removeIf(block -> refresh(block, hasNewMerges));
    }

    private void addBlock(long sequence, Hash256 hash) {
        BlockBook.Entry entry = Objects.requireNonNull(accounting.blocks().find(hash));
        StoredBlock earlier = blocks.get(hash);
        int finder = accounting.ledger().owner(accounting.workers().account(entry.workerId()));
        blocks.put(
                hash,
                new StoredBlock(
                        earlier == null ? sequence : earlier.sequence(),
                        hash,
                        entry.height(),
                        entry.status(),
                        entry.coinbaseValue(),
                        accounting.accounts().name(finder),
                        entry.statusMillis()));
    }

    /**
     * Updates a block's credits row, and returns true if nothing can change before that block's next record.
     *
     * @param hasNewMerges whether accounts were merged since the last call
     */
    private boolean refresh(Hash256 hash, boolean hasNewMerges) {
        BlockShares current = accounting.shares(hash);
        BlockShares previous = lastShares.get(hash);
        if (current == null) {
            lastShares.remove(hash);
            return true;
        }
        if (current.equals(previous) && !(hasNewMerges && current.hasJoined(accounting.ledger()))) {
            return false;
        }
        StoredCredits row = credits(hash, current.owed(), current.direct());
        boolean hasNoCredits = row.credits().isEmpty();
        if (previous != null || !hasNoCredits) {
            StoredCredits replaced = credits.put(hash, row);
            creditRows += row.credits().size()
                    - (replaced == null ? 0 : replaced.credits().size());
        }
        if (hasNoCredits) {
            lastShares.remove(hash);
        } else {
            lastShares.put(hash, current);
        }
        return hasNoCredits;
    }

    private StoredCredits credits(Hash256 hash, AccountAmounts owedAmounts, AccountAmounts directAmounts) {
        Map<Integer, Long> all = byOwner(owedAmounts);
        Map<Integer, Long> direct = byOwner(directAmounts);
        direct.keySet().forEach(account -> all.putIfAbsent(account, 0L));
        List<Credit> list = new ArrayList<>();
        all.forEach((account, amount) -> {
            long paid = direct.getOrDefault(account, 0L);
            if (amount != 0 || paid != 0) {
                list.add(new Credit(accounting.accounts().name(account), amount, paid));
            }
        });
        return new StoredCredits(hash, list);
    }

    /** Sums amounts by owning account, because accounts may have been merged since the block was found. */
    private Map<Integer, Long> byOwner(AccountAmounts amounts) {
        TreeMap<Integer, Long> owners = new TreeMap<>();
        amounts.forEach((account, amount) -> {
            if (amount != 0) {
                owners.merge(accounting.ledger().owner(account), amount, Math::addExact);
            }
        });
        return owners;
    }

    List<StoredBlock> blocks() {
        return List.copyOf(blocks.values());
    }

    /** Returns the number of accounts in all {@link #credits()}. */
    int creditRows() {
        return creditRows;
    }

    List<StoredCredits> credits() {
        return List.copyOf(credits.values());
    }

    /** Discards the collected rows, but keeps the state that later changes are compared with. */
    void clear() {
        blocks.clear();
        credits.clear();
        creditRows = 0;
    }
}
