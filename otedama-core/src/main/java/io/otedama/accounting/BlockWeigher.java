package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Ledger;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.PplnsScheme;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Computes the proportions (weights) in which a block's reward is divided, from the current payout scheme and any
 * replaced schemes that still have unpaid shares. Not thread-safe.
 *
 * <p>It works in two steps. When the block is found, each scheme computes its own weights, which are kept in a
 * {@link BlockWeighing}. When the block is in the chain, the rounds of earlier orphaned blocks are added to the weights
 * of the scheme that they belong to. The schemes are then combined, oldest first, into one weight per account.
 */
final class BlockWeigher {

    private final LedgerRules rules;
    private final ActiveSchemes inForce;
    private final AccountTable accounts;
    private final Ledger ledger;
    private final boolean isPoolPaid;

    /**
     * @param isPoolPaid as {@link io.otedama.spi.JournalSource#isPoolPaid()}
     */
    BlockWeigher(LedgerRules rules, ActiveSchemes inForce, AccountTable accounts, Ledger ledger, boolean isPoolPaid) {
        this.rules = rules;
        this.inForce = inForce;
        this.accounts = accounts;
        this.ledger = ledger;
        this.isPoolPaid = isPoolPaid;
    }

    /** Weighs a block. Call only once per block, because weighing ends the current rounds. */
    UnsettledBlock weigh(Hash256 hash, int finder) {
        return weigh(hash, finder, ledger.sequence());
    }

    /** Weighs a block that is recorded late. The ledger must be discarded afterwards. */
    LateWeighing weighLate(Hash256 hash, int finder, long moment, int knownBlocks) {
        Map<Long, byte[]> rounds = inForce.rounds();
        rules.begin(LedgerRules.WEIGH_WHEN_FOUND);
        UnsettledBlock block = weigh(hash, finder, moment);
        block.weighing.schemes().stream().filter(SchemePart::isEmpty).forEach(part -> rounds.remove(part.lastShare()));
        return new LateWeighing(block, new EndedRounds(moment, knownBlocks, !rules.recall(), rounds));
    }

    /** Returns the first share that a block found now would count; 0 if there is none or no scheme weighs shares. */
    long firstShare() {
        return inForce.firstShare(inForce.book());
    }

    /** Returns whether coinbases currently pay accounts directly. */
    boolean paysDirectly() {
        return inForce.direct() != DirectPayment.NONE;
    }

    /** Returns a block's weights minus the first part of its rounds, which an earlier block has ended. */
    BlockWeighing without(BlockWeighing whole, int finder, EndedRounds ended) {
        List<SchemePart> schemes = new ArrayList<>(whole.schemes());
        ended.books()
                .forEach((lastShare, book) -> schemes.replaceAll(part -> {
                    if (!part.isRound() || part.isEmpty() || !whole.isSame(part, lastShare, ended.moment())) {
                        return part;
                    }
                    int by = part.lastShare() == SchemePart.IN_FORCE ? finder : ReplacedScheme.LATER;
                    BlockWeights begin = inForce.weigh(book, by);
                    return part.minus(whole.isScaled() ? ReplacedScheme.scale(begin) : begin, by);
                }));
        return new BlockWeighing(
                List.copyOf(schemes), whole.isOlder(), whole.isScaled(), whole.shareFee(), whole.isAmongNamed());
    }

    private UnsettledBlock weigh(Hash256 hash, int finder, long moment) {
        PayoutBook now = inForce.book();
        PayoutTerms by = inForce.terms();
        if (now == null || by == null) {
            BlockTerms all = new BlockTerms(0, 0, AccountTable.ROUNDING, false, false, inForce.hasModernTerms());
            BlockWeighing pool = BlockWeighing.older(BlockWeights.single(AccountTable.POOL), false, false);
            return new UnsettledBlock(hash, finder, all, pool, 0, 0);
        }
        long firstShare = firstShare();
        BlockTerms terms = terms(now, by);
        BlockWeighing weighing = weighing(now, by, book -> book.weigh(book == now ? finder : ReplacedScheme.LATER));
        inForce.replaced().stream()
                .filter(before -> before.book().isRoundBased())
                .forEach(before -> before.prepaid().endRound());
        return new UnsettledBlock(
                hash, finder, terms, rules.weighWhenFound() ? weighing : asBefore(weighing, terms), firstShare, moment);
    }

    private BlockTerms terms(PayoutBook now, PayoutTerms by) {
        boolean modern = inForce.hasModernTerms();
        int donation = by.donationAccount().isEmpty() ? AccountTable.ROUNDING : accounts.acquire(by.donationAccount());
        boolean isAllKept = now.bearsRisk() && !modern;
        // The fee is already deducted from the price of each share and stays in the reserve.
        int fee = now.bearsRisk() && modern ? 0 : by.feeBasisPoints();
        boolean isRoundBased = inForce.books(now).anyMatch(PayoutBook::isRoundBased);
        return new BlockTerms(fee, by.donationBasisPoints(), donation, isAllKept, isRoundBased, modern);
    }

    private BlockWeighing weighing(PayoutBook now, PayoutTerms by, Function<PayoutBook, BlockWeights> ask) {
        List<SchemePart> schemes = new ArrayList<>();
        for (ReplacedScheme before : inForce.replaced()) {
            schemes.add(part(before.lastShare(), before.book(), ask.andThen(before.prepaid()::separate)));
        }
        schemes.add(part(SchemePart.IN_FORCE, now, ask));
        int shareFee = now.bearsRisk() && schemes.size() > 1 ? by.feeBasisPoints() : 0;
        boolean isAmongNamed =
                PplnsScheme.isAmongNamed(by) || inForce.replaced().stream().anyMatch(ReplacedScheme::isAmongNamed);
        return new BlockWeighing(List.copyOf(schemes), false, false, shareFee, isAmongNamed);
    }

    private static SchemePart part(long lastShare, PayoutBook book, Function<PayoutBook, BlockWeights> ask) {
        boolean isRound = book.isRoundBased();
        boolean isEmpty = isRound && book.firstShare() == 0;
        BlockWeights weights = ask.apply(book);
        return new SchemePart(lastShare, isRound, isEmpty && weights.total().equals(BigInteger.ONE), weights);
    }

    /**
     * Returns the combined weights by which a block is divided.
     *
     * @param orphans the orphaned blocks whose rounds count towards it
     */
    BlockWeights weights(UnsettledBlock block, List<UnsettledBlock> orphans) {
        BlockWeighing own = block.weighing;
        List<BlockWeights> schemes = own.schemes().stream()
                .map(part -> part.isRound() ? withRounds(part, own, orphans) : part.weights())
                .toList();
        return own.isOlder() ? schemes.get(0) : together(own, schemes, block.terms.donationBasisPoints());
    }

    private static BlockWeights withRounds(SchemePart part, BlockWeighing own, List<UnsettledBlock> orphans) {
        List<UnsettledBlock> counted = orphans.stream()
                .filter(orphan -> orphan.roundOf(part, own) != null)
                .toList();
        boolean isScaled = own.isScaled() || counted.stream().anyMatch(orphan -> orphan.weighing.isScaled());
        BlockWeights sum = own.weights(part, isScaled);
        boolean isEmpty = part.isEmpty() && !own.isOlder();
        for (UnsettledBlock orphan : counted) {
            BlockWeights round = orphan.weighing.weights(Objects.requireNonNull(orphan.roundOf(part, own)), isScaled);
            sum = isEmpty ? round : sum.plus(round);
            isEmpty = false;
        }
        return sum;
    }

    /**
     * Combines the weights of all schemes. Each replaced scheme pays what it would have paid, out of what the older
     * schemes leave.
     */
    private BlockWeights together(BlockWeighing block, List<BlockWeights> weights, int donation) {
        List<BlockWeights> paying = new ArrayList<>();
        for (int i = 0; i < weights.size(); i++) {
            BlockWeights own = weights.get(i);
            if (i == weights.size() - 1 || !ReplacedScheme.isPaid(own)) {
                BlockWeights repaying = PrepaidWork.toReserve(own);
                paying.add(paying.isEmpty() ? repaying : ReplacedScheme.withoutReserve(repaying));
            }
        }
        BlockWeights all = paying.get(paying.size() - 1);
        for (int i = paying.size() - 2; i >= 0; i--) {
            all = ReplacedScheme.share(paying.get(i), all);
        }
        // Scale the weights up first, because both of the following steps divide by these factors.
        if (block.shareFee() > 0 || block.isAmongNamed()) {
            BigInteger filled = all.total().subtract(all.retained()).max(BigInteger.ONE);
            BigInteger rest =
                    BigInteger.valueOf(PayoutTerms.ALL_BASIS_POINTS - donation).max(BigInteger.ONE);
            all = ReplacedScheme.times(all, filled.multiply(rest), BigInteger.ONE);
        }
        return byOwner(takeFee(all, block.shareFee(), donation), block.isAmongNamed());
    }

    /**
     * Deducts the pool fee from every account's weight, for cases where the engine does not deduct it from the block
     * reward.
     *
     * @param shareFee the fee, in basis points
     * @param donation the donation that the engine does deduct, in basis points
     */
    private static BlockWeights takeFee(BlockWeights weights, int shareFee, int donation) {
        if (shareFee == 0) {
            return weights;
        }
        BigInteger fee = BigInteger.valueOf(shareFee);
        BigInteger rest = BigInteger.valueOf(Math.max(1, PayoutTerms.ALL_BASIS_POINTS - donation));
        TreeMap<Integer, BigInteger> after = new TreeMap<>();
        weights.byAccount().forEach((account, weight) -> {
            BigInteger kept = weight.multiply(fee).divide(rest);
            after.merge(account, weight.subtract(kept), BigInteger::add);
            after.merge(AccountTable.POOL, kept, BigInteger::add);
        });
        return BlockWeights.of(after, weights.retained());
    }

    /** Combines the weights immediately, with rounding, as the rules of older releases did. */
    private BlockWeighing asBefore(BlockWeighing block, BlockTerms terms) {
        List<SchemePart> schemes = block.schemes();
        int newest = schemes.size() - 1;
        BlockWeights all = schemes.get(newest).weights();
        for (int i = newest - 1; i >= 0; i--) {
            SchemePart part = schemes.get(i);
            all = ReplacedScheme.share(part.weights(), all, i < newest - 1, part.isRound());
        }
        all = byOwner(takeFee(all, block.shareFee(), terms.donationBasisPoints()), block.isAmongNamed());
        return BlockWeighing.older(all, newest > 0, terms.roundBased());
    }

    /**
     * Returns the weights for a block found now, as far as they are known when its coinbase is built. The totals of
     * rounds, and the recipient of a solo block, are known only when the block is found.
     */
    BlockWeights forecast() {
        PayoutBook now = inForce.book();
        PayoutTerms by = inForce.terms();
        if (now == null || by == null || now.direct() == DirectPayment.OWNER) {
            return BlockWeights.reserve();
        }
        BlockWeighing next = weighing(
                now,
                by,
                book -> book.isRoundBased()
                        ? BlockWeights.reserve()
                        : book.weigh(book == now ? AccountTable.POOL : ReplacedScheme.LATER));
        return together(next, next.schemes().stream().map(SchemePart::weights).toList(), by.donationBasisPoints());
    }

    /** Moves the weights of merged accounts to the accounts that now hold their balances. */
    private BlockWeights byOwner(BlockWeights weights, boolean isAmongNamed) {
        if (ledger.joins() == 0
                && (isPoolPaid || weights.weight(AccountTable.POOL).signum() == 0)) {
            return weights;
        }
        TreeMap<Integer, BigInteger> owners = new TreeMap<>();
        weights.byAccount().forEach((account, weight) -> owners.merge(ledger.owner(account), weight, BigInteger::add));
        BigInteger retained = weights.retained();
        if (!isPoolPaid && owners.size() > 1) {
            BigInteger unnamed = owners.remove(AccountTable.POOL);
            if (unnamed != null && isAmongNamed) {
                BigInteger filled = weights.total().subtract(retained);
                retained = retained.multiply(filled.subtract(unnamed)).divide(filled);
            }
        }
        return BlockWeights.of(owners, retained);
    }
}
