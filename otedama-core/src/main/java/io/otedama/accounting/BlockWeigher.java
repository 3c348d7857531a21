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

    /** Once per block: rounds end with it. */
    UnsettledBlock weigh(Hash256 hash, int finder) {
        return weigh(hash, finder, ledger.sequence());
    }

    /** Of books that are thrown away afterwards. */
    LateWeighing weighLate(Hash256 hash, int finder, long moment, int knownBlocks) {
        Map<Long, byte[]> rounds = inForce.rounds();
        rules.begin(LedgerRules.WEIGH_WHEN_FOUND);
        UnsettledBlock block = weigh(hash, finder, moment);
        block.weighing.schemes().stream().filter(SchemePart::isEmpty).forEach(part -> rounds.remove(part.lastShare()));
        return new LateWeighing(block, new EndedRounds(moment, knownBlocks, !rules.recall(), rounds));
    }

    /** First share that a block would count now; 0 when there is none, or no scheme goes by shares. */
    long firstShare() {
        return inForce.firstShare(inForce.book());
    }

    /** Whether coinbases pay accounts themselves now. */
    boolean paysDirectly() {
        return inForce.direct() != DirectPayment.NONE;
    }

    /** A block's weights without the begin of its rounds. */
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
        int fee = now.bearsRisk() && modern ? 0 : by.feeBasisPoints(); // the price of a share leaves it in the reserve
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
     * How a block is shared.
     *
     * @param orphans whose rounds count for it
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

    /** All schemes together: the old ones get what they would have got, each of them what those before it leave. */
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
        if (block.shareFee() > 0 || block.isAmongNamed()) { // both divide by what they are multiplied with here
            BigInteger filled = all.total().subtract(all.retained()).max(BigInteger.ONE);
            BigInteger rest =
                    BigInteger.valueOf(PayoutTerms.ALL_BASIS_POINTS - donation).max(BigInteger.ONE);
            all = ReplacedScheme.times(all, filled.multiply(rest), BigInteger.ONE);
        }
        return byOwner(takeFee(all, block.shareFee(), donation), block.isAmongNamed());
    }

    /**
     * The pool's fee out of every account's part, where the engine does not take it from the block.
     *
     * @param shareFee basis points
     * @param donation basis points that the engine does take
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

    /** By older rules, rounded. */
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
     * How a block would be shared now, as far as its coinbase can know: what rounds come to, and whose a block is that its finder gets,
     * is known when it is found.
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

    /** Accounts that were joined count for the one that has their money. */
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
