package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.spi.BlockRecord;
import org.jspecify.annotations.Nullable;

/** The mutable accounting state of a block that has been found and is not mature yet. Not thread-safe. */
final class UnsettledBlock {
    private static final BlockTerms NO_TERMS = new BlockTerms(0, 0, AccountTable.ROUNDING, false, false, true);
    private static final BlockWeighing UNASSIGNED_WEIGHING =
            BlockWeighing.legacy(BlockWeights.single(AccountTable.ROUNDING), false, false);

    final Hash256 hash;
    final int finder;
    BlockTerms terms;
    BlockWeighing weighing;

    /** The accounts' own fees in basis points, as they were when the block was weighed. */
    AccountAmounts ownFees = AccountAmounts.NONE;

    /** The weights before the rounds of a late block were excluded; the same as {@code weighing} if none were. */
    private BlockWeighing fullWeighing;

    private @Nullable EndedRounds excludedRounds;

    /**
     * The sequence range of the weighed shares, both ends inclusive. The first is 0 if the scheme does not weigh
     * shares.
     */
    final long firstShare;

    final long lastShare;

    int height;
    long value;

    /** Whether the coinbase pays the finder whatever the other payees and the pool do not get. */
    boolean restToFinder;

    /** The part of this block's reward that the coinbase pays directly. */
    AccountAmounts direct = AccountAmounts.NONE;

    boolean hasDetails;
    boolean posted;

    /** Whether its round was paid by a later block that is mature, and so cannot count for another block. */
    boolean consumed;

    BlockShares shares = BlockShares.NONE;

    /** The inputs from which {@code shares} was computed; null if unknown. Not part of the snapshot. */
    BlockLifecycle.@Nullable Basis basis;

    UnsettledBlock(
            Hash256 hash, int finder, BlockTerms terms, BlockWeighing weighing, long firstShare, long lastShare) {
        this.hash = hash;
        this.finder = finder;
        this.terms = terms;
        this.weighing = weighing;
        this.fullWeighing = weighing;
        this.firstShare = firstShare;
        this.lastShare = lastShare;
    }

    /** Creates a block that is credited to no miner, because it is unknown who earned it. */
    static UnsettledBlock unassigned(Hash256 hash, int finder) {
        return new UnsettledBlock(hash, finder, NO_TERMS, UNASSIGNED_WEIGHING, 0, 0);
    }

    @Nullable
    EndedRounds excludedRounds() {
        return excludedRounds;
    }

    /** Excludes the rounds that an earlier, late-recorded block has ended, replacing any previous exclusion. */
    void excludeRounds(@Nullable EndedRounds rounds, BlockWeigher weigher) {
        if (rounds != null) {
            excludedRounds = rounds;
            weighing = weigher.withoutEndedRounds(fullWeighing, finder, rounds);
            basis = null;
        }
    }

    /** Returns the first share that counts for this block; 0 if the scheme does not weigh shares. */
    long firstCountedShare() {
        boolean isRoundsOnly = firstShare != 0 && weighing.schemes().stream().allMatch(SchemePart::isRound);
        return excludedRounds != null && isRoundsOnly ? excludedRounds.lastSequence() + 1 : firstShare;
    }

    /** Returns the pool's fee and donation, whether the fee is deducted from the reward or from the weights. */
    FeeRates rates() {
        return new FeeRates(terms.feeBasisPoints() + weighing.shareFee(), terms.donationBasisPoints());
    }

    /** Returns whether this block's round would count for a later block if this one is orphaned. */
    boolean hasOpenRound() {
        return terms.roundBased() && !consumed;
    }

    /**
     * Returns the round that counts for the given scheme of a later block if this one is orphaned; null if there is
     * none.
     */
    @Nullable
    SchemePart roundOf(SchemePart scheme, BlockWeighing later) {
        for (SchemePart part : weighing.schemes()) {
            if (later.isSameScheme(scheme, part.lastShare(), lastShare) && part.isRound() && !part.isEmpty()) {
                return part;
            }
        }
        return null;
    }

    /**
     * Sets the height, reward and coinbase payees from the block's first record.
     *
     * @param isSplitLost whether it is unknown whom its coinbase paid, in which case no miner can be credited
     */
    void setDetails(BlockRecord record, CoinbaseSplits.Split split, boolean isSplitLost) {
        if (!hasDetails) {
            if (isSplitLost) {
                terms = NO_TERMS;
                weighing = UNASSIGNED_WEIGHING;
                ownFees = AccountAmounts.NONE;
                excludedRounds = null;
            }
            hasDetails = true;
            height = record.height();
            value = record.coinbaseValue();
            restToFinder = split.restToOwner();
            direct = split.shares();
        }
    }

    UnsettledBlock copy() {
        StateWriter out = new StateWriter();
        write(out, LedgerRules.NEWEST);
        return read(new StateReader(out.toBytes()), LedgerRules.NEWEST);
    }

    void write(StateWriter out, int format) {
        out.putHash(hash).putInt(finder);
        terms.write(out, format >= LedgerRules.KEEP_WORK);
        weighing.write(out, format);
        out.putLong(firstShare).putLong(lastShare);
        out.putInt(height).putLong(value).putBoolean(restToFinder);
        out.putBoolean(hasDetails).putBoolean(posted).putBoolean(consumed);
        direct.write(out);
        shares.write(out);
        if (format >= LedgerRules.KEEP_HISTORY) {
            EndedRounds.write(out, excludedRounds);
            if (excludedRounds != null) {
                fullWeighing.write(out, format);
            }
        }
        if (format >= LedgerRules.ACCOUNTS) {
            ownFees.write(out);
        }
    }

    static UnsettledBlock read(StateReader in, int format) {
        Hash256 hash = in.getHash();
        int finder = in.getInt();
        BlockTerms terms = BlockTerms.read(in, format >= LedgerRules.KEEP_WORK);
        BlockWeighing weighing = BlockWeighing.read(in, format, terms.roundBased());
        UnsettledBlock block = new UnsettledBlock(hash, finder, terms, weighing, in.getLong(), in.getLong());
        block.height = in.getInt();
        block.value = in.getLong();
        block.restToFinder = in.getBoolean();
        block.hasDetails = in.getBoolean();
        block.posted = in.getBoolean();
        block.consumed = in.getBoolean();
        block.direct = AccountAmounts.read(in);
        block.shares = BlockShares.read(in);
        block.excludedRounds = format >= LedgerRules.KEEP_HISTORY ? EndedRounds.read(in) : null;
        if (block.excludedRounds != null) {
            block.fullWeighing = BlockWeighing.read(in, format, terms.roundBased());
        }
        if (format >= LedgerRules.ACCOUNTS) {
            block.ownFees = AccountAmounts.read(in);
        }
        return block;
    }
}
