package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Ledger;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.PplnsScheme;
import io.otedama.spi.BlockRecord;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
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
    private final ActiveSchemes activeSchemes;
    private final AccountTable accounts;
    private final Ledger ledger;
    private final OwnFees ownFees;
    private final boolean isPoolPaid;

    /**
     * @param isPoolPaid as {@link io.otedama.spi.JournalSource#isPoolPaid()}
     */
    BlockWeigher(
            LedgerRules rules,
            ActiveSchemes activeSchemes,
            AccountTable accounts,
            Ledger ledger,
            OwnFees ownFees,
            boolean isPoolPaid) {
        this.rules = rules;
        this.activeSchemes = activeSchemes;
        this.accounts = accounts;
        this.ledger = ledger;
        this.ownFees = ownFees;
        this.isPoolPaid = isPoolPaid;
    }

    /** Weighs a block. Call only once per block, because weighing ends the current rounds. */
    UnsettledBlock weigh(Hash256 hash, int finder, BlockValue value) {
        return weigh(hash, finder, value, ledger.sequence());
    }

    /** Returns the value by which the block of this record is weighed if no share has been credited for it. */
    BlockValue valueOf(BlockRecord block) {
        return rules.tracksBlockValues()
                ? activeSchemes.rewards().valueOf(block.jobNumber(), block.coinbaseValue())
                : BlockValue.OF_LATEST_SHARE;
    }

    /** Weighs a block that is recorded late. The ledger must be discarded afterwards. */
    LateWeighing weighLate(Hash256 hash, int finder, BlockValue value, long sequence, int knownBlocks) {
        Map<Long, byte[]> rounds = activeSchemes.rounds();
        rules.upgradeTo(LedgerRules.WEIGH_WHEN_FOUND);
        UnsettledBlock block = weigh(hash, finder, value, sequence);
        block.weighing.schemes().stream().filter(SchemePart::isEmpty).forEach(part -> rounds.remove(part.lastShare()));
        return new LateWeighing(
                block, new EndedRounds(sequence, knownBlocks, !rules.keepsHistory(), rounds), activeSchemes.scores());
    }

    /** Lets the schemes change their state for a block that enters the ledger, unless no scheme has weighed it. */
    void afterBlock(UnsettledBlock block, PastScores scores) {
        if (block.lastShare != 0) {
            activeSchemes.afterBlock(block.finder, block.lastShare, scores);
        }
    }

    /** Returns the first share that a block found now would count; 0 if there is none or no scheme weighs shares. */
    long firstShare() {
        return activeSchemes.firstShare(activeSchemes.book());
    }

    /** Returns whether coinbases currently pay accounts directly. */
    boolean paysDirectly() {
        return activeSchemes.direct() != DirectPayment.NONE;
    }

    /** Returns a block's weights minus the first part of its rounds, which an earlier block has ended. */
    BlockWeighing withoutEndedRounds(BlockWeighing whole, int finder, EndedRounds ended) {
        List<SchemePart> schemes = new ArrayList<>(whole.schemes());
        ended.schemeStates()
                .forEach((lastShare, book) -> schemes.replaceAll(part -> {
                    if (!part.isRound()
                            || part.isEmpty()
                            || !whole.isSameScheme(part, lastShare, ended.lastSequence())) {
                        return part;
                    }
                    int roundFinder =
                            part.lastShare() == SchemePart.CURRENT ? finder : ReplacedScheme.LATER_SHARES_ACCOUNT;
                    BlockWeights firstPart = activeSchemes.weigh(book, roundFinder);
                    return part.minus(whole.isScaled() ? ReplacedScheme.scale(firstPart) : firstPart, roundFinder);
                }));
        return new BlockWeighing(
                List.copyOf(schemes), whole.isLegacy(), whole.isScaled(), whole.shareFee(), whole.scalesReserve());
    }

    private UnsettledBlock weigh(Hash256 hash, int finder, BlockValue value, long sequence) {
        PayoutBook current = activeSchemes.book();
        PayoutTerms payoutTerms = activeSchemes.terms();
        if (current == null || payoutTerms == null) {
            BlockTerms all = new BlockTerms(0, 0, AccountTable.ROUNDING, false, false, activeSchemes.hasModernTerms());
            BlockWeighing pool = BlockWeighing.legacy(BlockWeights.single(AccountTable.POOL), false, false);
            return new UnsettledBlock(hash, finder, all, pool, 0, 0);
        }
        long firstShare = firstShare();
        BlockTerms terms = terms(current, payoutTerms);
        BlockWeighing weighing = weighing(
                current, payoutTerms, book -> book == current ? value.weigh(book, finder) : weighReplaced(book, value));
        activeSchemes.replaced().stream()
                .filter(replaced -> replaced.book().isRoundBased())
                .forEach(replaced -> replaced.prepaid().endRound());
        UnsettledBlock block = new UnsettledBlock(
                hash,
                finder,
                terms,
                rules.weighsWhenFound() ? weighing : combineByLegacyRules(weighing, terms),
                firstShare,
                sequence);
        // A round-based block may later take over the round of an orphan, with accounts that are not in its own.
        block.ownFees = terms.roundBased()
                ? ownFees.ofAll()
                : ownFees.ofWeighed(
                        weighing.schemes().stream().map(SchemePart::weights).toList());
        return block;
    }

    private static BlockWeights weighReplaced(PayoutBook book, BlockValue value) {
        return (book.bearsRisk() ? value : BlockValue.OF_LATEST_SHARE).weigh(book, ReplacedScheme.LATER_SHARES_ACCOUNT);
    }

    private BlockTerms terms(PayoutBook current, PayoutTerms terms) {
        boolean modern = activeSchemes.hasModernTerms();
        int donation =
                terms.donationAccount().isEmpty() ? AccountTable.ROUNDING : accounts.acquire(terms.donationAccount());
        boolean isAllKept = current.bearsRisk() && !modern;
        // The fee is already deducted from the price of each share and stays in the reserve.
        int fee = current.bearsRisk() && modern ? 0 : terms.feeBasisPoints();
        boolean isRoundBased = activeSchemes.payoutBooks(current).anyMatch(PayoutBook::isRoundBased);
        return new BlockTerms(fee, terms.donationBasisPoints(), donation, isAllKept, isRoundBased, modern);
    }

    private BlockWeighing weighing(PayoutBook current, PayoutTerms terms, Function<PayoutBook, BlockWeights> weigh) {
        List<SchemePart> schemes = new ArrayList<>();
        for (ReplacedScheme replaced : activeSchemes.replaced()) {
            // Behind another scheme, a hybrid's window would divide that one's whole remainder, subsidy included.
            schemes.add(
                    replaced.isHybrid() ? 0 : schemes.size(),
                    part(replaced.lastShare(), replaced.book(), weigh.andThen(replaced.prepaid()::separate)));
        }
        schemes.add(part(SchemePart.CURRENT, current, weigh));
        boolean paysMiners = schemes.size() > 1 || activeSchemes.isHybrid();
        int shareFee = current.bearsRisk() && paysMiners ? terms.feeBasisPoints() : 0;
        boolean scalesReserve = PplnsScheme.isAmongNamed(terms)
                || activeSchemes.replaced().stream().anyMatch(ReplacedScheme::scalesReserve);
        return new BlockWeighing(List.copyOf(schemes), false, false, shareFee, scalesReserve);
    }

    private static SchemePart part(long lastShare, PayoutBook book, Function<PayoutBook, BlockWeights> weigh) {
        boolean isRound = book.isRoundBased();
        boolean isEmpty = isRound && book.firstShare() == 0;
        BlockWeights weights = weigh.apply(book);
        boolean isFading = !isRound
                && lastShare != SchemePart.CURRENT
                && (book.bearsRisk() || !book.decayingScores().isEmpty());
        return new SchemePart(lastShare, isRound, isEmpty && weights.total().equals(BigInteger.ONE), isFading, weights);
    }

    /**
     * Returns the combined weights by which a block is divided.
     *
     * @param orphans the orphaned blocks whose rounds count towards it
     */
    BlockWeights weights(UnsettledBlock block, List<UnsettledBlock> orphans) {
        return weights(block, block.weighing, orphans);
    }

    /** Like {@link #weights(UnsettledBlock, List)}, but never deducts the pool's fee from the weights. */
    BlockWeights weightsWithoutFee(UnsettledBlock block, List<UnsettledBlock> orphans) {
        return weights(block, block.weighing.withoutShareFee(), orphans);
    }

    private BlockWeights weights(UnsettledBlock block, BlockWeighing weighing, List<UnsettledBlock> orphans) {
        List<BlockWeights> schemes = weighing.schemes().stream()
                .map(part -> part.isRound() ? withRounds(part, weighing, orphans) : part.weights())
                .toList();
        return weighing.isLegacy() ? schemes.get(0) : combine(weighing, schemes, block.terms.donationBasisPoints());
    }

    private static BlockWeights withRounds(SchemePart part, BlockWeighing weighing, List<UnsettledBlock> orphans) {
        List<UnsettledBlock> counted = orphans.stream()
                .filter(orphan -> orphan.roundOf(part, weighing) != null)
                .toList();
        boolean isScaled = weighing.isScaled() || counted.stream().anyMatch(orphan -> orphan.weighing.isScaled());
        BlockWeights sum = weighing.weights(part, isScaled);
        boolean isEmpty = part.isEmpty() && !weighing.isLegacy();
        for (UnsettledBlock orphan : counted) {
            BlockWeights round =
                    orphan.weighing.weights(Objects.requireNonNull(orphan.roundOf(part, weighing)), isScaled);
            sum = isEmpty ? round : sum.plus(round);
            isEmpty = false;
        }
        return sum;
    }

    /**
     * Combines the weights of all schemes. Each replaced scheme pays what it would have paid, out of what the older
     * schemes leave.
     */
    private BlockWeights combine(BlockWeighing block, List<BlockWeights> weights, int donation) {
        Deque<BlockWeights> fading = new ArrayDeque<>();
        List<BlockWeights> paying = new ArrayList<>();
        for (int i = 0; i < weights.size(); i++) {
            BlockWeights schemeWeights = weights.get(i);
            if (paying.isEmpty() && block.schemes().get(i).isFading()) {
                fading.push(PrepaidWork.toReserve(schemeWeights));
            } else if (i == weights.size() - 1 || !ReplacedScheme.isPaid(schemeWeights)) {
                BlockWeights repaying = PrepaidWork.toReserve(schemeWeights);
                paying.add(paying.isEmpty() ? repaying : ReplacedScheme.withoutReserve(repaying));
            }
        }
        BlockWeights all = paying.get(paying.size() - 1);
        for (int i = paying.size() - 2; i >= 0; i--) {
            all = ReplacedScheme.combine(paying.get(i), all);
        }
        for (BlockWeights scores : fading) {
            all = ReplacedScheme.combineFading(scores, all);
        }
        // Scale the weights up first, because both of the following steps divide by these factors.
        if (block.shareFee() > 0 || block.scalesReserve()) {
            BigInteger filled = all.total().subtract(all.retained()).max(BigInteger.ONE);
            BigInteger rest =
                    BigInteger.valueOf(PayoutTerms.ALL_BASIS_POINTS - donation).max(BigInteger.ONE);
            all = ReplacedScheme.times(all, filled.multiply(rest), BigInteger.ONE);
        }
        return byOwner(deductFee(all, block.shareFee(), donation), block.scalesReserve());
    }

    /**
     * Deducts the pool fee from every account's weight, for cases where the engine does not deduct it from the block
     * reward.
     *
     * @param shareFee the fee, in basis points
     * @param donation the donation that the engine does deduct, in basis points
     */
    private static BlockWeights deductFee(BlockWeights weights, int shareFee, int donation) {
        if (shareFee == 0) {
            return weights;
        }
        BigInteger fee = BigInteger.valueOf(shareFee);
        BigInteger rest = BigInteger.valueOf(Math.max(1, PayoutTerms.ALL_BASIS_POINTS - donation));
        TreeMap<Integer, BigInteger> after = new TreeMap<>();
        weights.byAccount().forEach((account, weight) -> {
            BigInteger feePart = weight.multiply(fee).divide(rest);
            after.merge(account, weight.subtract(feePart), BigInteger::add);
            after.merge(AccountTable.POOL, feePart, BigInteger::add);
        });
        return BlockWeights.of(after, weights.retained());
    }

    /** Combines the weights immediately, with rounding, as the rules of older releases did. */
    private BlockWeighing combineByLegacyRules(BlockWeighing block, BlockTerms terms) {
        List<SchemePart> schemes = block.schemes();
        int newest = schemes.size() - 1;
        BlockWeights all = schemes.get(newest).weights();
        for (int i = newest - 1; i >= 0; i--) {
            SchemePart part = schemes.get(i);
            all = ReplacedScheme.combine(part.weights(), all, i < newest - 1, part.isRound());
        }
        all = byOwner(deductFee(all, block.shareFee(), terms.donationBasisPoints()), block.scalesReserve());
        return BlockWeighing.legacy(all, newest > 0, terms.roundBased());
    }

    /**
     * Returns the weights for a block found now, as far as they are known when its coinbase is built. The totals of
     * rounds, and the recipient of a solo block, are known only when the block is found.
     */
    BlockWeights forecast(BlockValue value) {
        PayoutBook current = activeSchemes.book();
        PayoutTerms terms = activeSchemes.terms();
        if (current == null || terms == null || current.direct() == DirectPayment.OWNER) {
            return BlockWeights.reserve();
        }
        BlockWeighing next = weighing(
                current,
                terms,
                book -> book.isRoundBased()
                        ? BlockWeights.reserve()
                        : value.weigh(book, book == current ? AccountTable.POOL : ReplacedScheme.LATER_SHARES_ACCOUNT));
        // Callers deduct the fee from the reward, so it must not be in the weights as well.
        BlockWeighing gross = activeSchemes.isHybrid() ? next.withoutShareFee() : next;
        return combine(gross, next.schemes().stream().map(SchemePart::weights).toList(), terms.donationBasisPoints());
    }

    /** Moves the weights of merged accounts to the accounts that now hold their balances. */
    private BlockWeights byOwner(BlockWeights weights, boolean scalesReserve) {
        if (ledger.joins() == 0
                && (isPoolPaid || weights.weight(AccountTable.POOL).signum() == 0)) {
            return weights;
        }
        TreeMap<Integer, BigInteger> owners = new TreeMap<>();
        weights.byAccount().forEach((account, weight) -> owners.merge(ledger.owner(account), weight, BigInteger::add));
        BigInteger retained = weights.retained();
        if (!isPoolPaid && owners.size() > 1) {
            BigInteger unnamed = owners.remove(AccountTable.POOL);
            if (unnamed != null && scalesReserve) {
                BigInteger filled = weights.total().subtract(retained);
                retained = retained.multiply(filled.subtract(unnamed)).divide(filled);
            }
        }
        return BlockWeights.of(owners, retained);
    }
}
