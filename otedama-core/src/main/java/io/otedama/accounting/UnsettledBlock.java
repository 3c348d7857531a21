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
    private static final BlockWeighing NOBODYS =
            BlockWeighing.older(BlockWeights.single(AccountTable.ROUNDING), false, false);

    final Hash256 hash;
    final int finder;
    BlockTerms terms;
    BlockWeighing weighing;

    /** The weights that the ledger gave it, where they counted rounds of a late block; else the same. */
    private BlockWeighing whole;

    private @Nullable EndedRounds leftOut;

    /** Sequences of the shares that the weights count, both inclusive; the first is 0 when the scheme does not go by shares. */
    final long firstShare;

    final long lastShare;

    int height;
    long value;

    /** The coinbase pays the finder what others and the pool do not get. */
    boolean restToFinder;

    /** What the coinbase pays of this block itself. */
    AccountAmounts direct = AccountAmounts.NONE;

    boolean known;
    boolean posted;

    /** Its work went to a later block, which is mature: it is not given to another one. */
    boolean consumed;

    BlockShares shares = BlockShares.NONE;

    /** What the shares were computed from; null when that is not known. No part of the state. */
    BlockLifecycle.@Nullable Basis basis;

    UnsettledBlock(
            Hash256 hash, int finder, BlockTerms terms, BlockWeighing weighing, long firstShare, long lastShare) {
        this.hash = hash;
        this.finder = finder;
        this.terms = terms;
        this.weighing = weighing;
        this.whole = weighing;
        this.firstShare = firstShare;
        this.lastShare = lastShare;
    }

    /** One of which nobody is owed anything, since nobody knows who is. */
    static UnsettledBlock unshared(Hash256 hash, int finder) {
        return new UnsettledBlock(hash, finder, NO_TERMS, NOBODYS, 0, 0);
    }

    @Nullable
    EndedRounds leftOut() {
        return leftOut;
    }

    /** Rounds that a late block before it has ended do not count for it, in place of those that were left out so far. */
    void leaveOut(@Nullable EndedRounds rounds, BlockWeigher weigher) {
        if (rounds != null) {
            leftOut = rounds;
            weighing = weigher.without(whole, finder, rounds);
            basis = null;
        }
    }

    /** First share that counts for it; 0 when the scheme does not go by shares. */
    long firstCounted() {
        boolean isCut = firstShare != 0 && weighing.schemes().stream().allMatch(SchemePart::isRound);
        return leftOut != null && isCut ? leftOut.moment() + 1 : firstShare;
    }

    /** Whether its round counts for a later block when this one is an orphan. */
    boolean hasOpenRound() {
        return terms.roundBased() && !consumed;
    }

    /** The round that counts for this scheme of a later block when this one is an orphan; null when there is none. */
    @Nullable
    SchemePart roundOf(SchemePart scheme, BlockWeighing later) {
        for (SchemePart part : weighing.schemes()) {
            if (later.isSame(scheme, part.lastShare(), lastShare) && part.isRound() && !part.isEmpty()) {
                return part;
            }
        }
        return null;
    }

    /**
     * What the block's own record says.
     *
     * @param isSplitLost whether nobody knows whom its coinbase has paid: then nobody can be owed anything of it
     */
    void describe(BlockRecord record, CoinbaseSplits.Split split, boolean isSplitLost) {
        if (!known) {
            if (isSplitLost) {
                terms = NO_TERMS;
                weighing = NOBODYS;
                leftOut = null;
            }
            known = true;
            height = record.height();
            value = record.coinbaseValue();
            restToFinder = split.restToOwner();
            direct = split.shares();
        }
    }

    void write(StateWriter out, int format) {
        out.putHash(hash).putInt(finder);
        terms.write(out, format >= LedgerRules.KEEP_WORK);
        weighing.write(out, format);
        out.putLong(firstShare).putLong(lastShare);
        out.putInt(height).putLong(value).putBoolean(restToFinder);
        out.putBoolean(known).putBoolean(posted).putBoolean(consumed);
        direct.write(out);
        shares.write(out);
        if (format >= LedgerRules.RECALL) {
            EndedRounds.write(out, leftOut);
            if (leftOut != null) {
                whole.write(out, format);
            }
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
        block.known = in.getBoolean();
        block.posted = in.getBoolean();
        block.consumed = in.getBoolean();
        block.direct = AccountAmounts.read(in);
        block.shares = BlockShares.read(in);
        block.leftOut = format >= LedgerRules.RECALL ? EndedRounds.read(in) : null;
        if (block.leftOut != null) {
            block.whole = BlockWeighing.read(in, format, terms.roundBased());
        }
        return block;
    }
}
