package io.otedama.payout;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of one payout scheme: it receives credited shares and decides how each block's reward is divided. It is
 * called by one thread in journal order, both in a running pool and in a replay, and must be deterministic: the same
 * calls must give the same results on any host at any time.
 *
 * <p>Several books of one scheme exist at the same time, for the ledger, the query store and the snapshots. None
 * may block. An exception stops the pool, and every start replays the same record, so the scheme must be fixed
 * before the pool can run again.
 *
 * <h2>The order of calls</h2>
 *
 * <dl>
 *   <dt>The settings are validated
 *   <dd>{@link PayoutScheme#open}; the book is then discarded. Validate parameters there, but do not read shares.
 *   <dt>The scheme takes effect
 *   <dd>{@code open}, {@link #deposit}, {@link #onTerms}.
 *   <dt>The chain tip, network difficulty or block subsidy changes, or a block enters the chain, matures or is
 *       orphaned
 *   <dd>{@code onTerms}. A job that changes only the transaction fees causes no call.
 *   <dt>A share is credited
 *   <dd>{@link #onShare}. If it is a block, {@link #firstShare}, {@link #weigh(int)} and {@link #afterBlock} follow.
 *   <dt>A share that was not credited, such as a stale one, is a block, or a merge-mined block is found
 *   <dd>{@code weigh} and {@code afterBlock}, when the block is recorded.
 *   <dt>A job is built while this scheme or its successor pays {@link DirectPayment#BY_WEIGHT}
 *   <dd>{@code weigh} without a block, unless the scheme is round-based.
 *   <dt>An account's own fee changes, and the book {@linkplain #bearsRisk bears the risk}
 *   <dd>{@code onTerms} before the change if the account has new shares, and after it if the lowest fee has
 *       changed. The engine applies own fees; a book never sees them.
 *   <dt>A ledger snapshot is taken, which can happen between any two calls
 *   <dd>{@link #write}.
 *   <dt>The pool starts from a snapshot
 *   <dd>{@code open}, {@link #read}, then the usual calls from the next record on.
 *   <dt>A reward is recovered without its block after a restore
 *   <dd>{@code weigh} as for a forecast, if the scheme divides it.
 *   <dt>A block is recorded late, or an old copy finds that it has lost blocks
 *   <dd>See {@link #afterBlock}. After lost blocks, {@code onTerms} follows, and the engine itself updates rounds,
 *       each {@link SlidingWindow} and {@link DecayingScore}, and deferred credits.
 * </dl>
 *
 * <h2>A change of settings</h2>
 *
 * <dl>
 *   <dt>The fee, the donation, or a parameter that the scheme reads through {@link SchemeParameters#blockChoice}
 *       changes
 *   <dd>{@code open} for a new book, {@code write} on the old one, then {@code read}, {@code deposit} and {@code
 *       onTerms} on the new one. A hybrid receives {@link #end} first. It also keeps its window when {@code
 *       reserve} changes, and when {@code payout} is removed and later restored.
 *   <dt>Any setting changes for a book that bears the risk and is no hybrid, or any other parameter changes for a
 *       book with debts but no {@code firstShare}
 *   <dd>{@code onTerms} or {@code end} on the old book, then as above. A plain {@link PerShareBook}, and any book
 *       whose state is empty or does not suit the new settings, receives {@code end} and is replaced by an empty
 *       one.
 *   <dt>The scheme is replaced, or a parameter changes in any other case
 *   <dd>The old book stays open until its shares have been paid. It keeps receiving {@code onShare} and {@code
 *       afterBlock}, under a single account number and without a worker, so that its window advances. It receives
 *       {@code end} immediately if it bears the risk or has no unpaid shares: {@code firstShare} is 0 and no round
 *       is open. A hybrid's state is then restored into a new book, which stays open for its window; what that
 *       book credits from the reserve is ignored.
 * </dl>
 *
 * <h2>Crediting from the reserve</h2>
 *
 * <p>A book that does so without a {@link PerShareBook} must withhold {@link SchemeContext#feeBasisPoints()}
 * itself, and must credit each share only once, however often {@code onTerms} is called.
 *
 * <p>A book may owe more than it has credited, as under SMPPS. If it prices shares with a {@code PerShareBook}, it
 * must not return that from {@link #perShare}, which limits shares to what the reserve covers. It saves its debts
 * in {@code write}, but not the fee or the parameters. The pool then carries them over when the fee, the donation
 * or a parameter changes, and keeps them while {@code payout} is removed. It first tries the handover on copies of
 * the book, and journals the order of calls that preserves what each account is owed.
 *
 * <p>If another scheme takes over, or if {@code read} throws, the ledger keeps the debts, and health reports them until
 * the operator has paid them. That covers only what {@code onTerms} and {@code end} would credit from an ample reserve.
 * A book that has a window and does not bear the risk must pay its debts itself before that window has passed.
 */
public interface PayoutBook {
    /** Called for each credited share. Must not allocate in steady state. */
    void onShare(CreditedShare share);

    /**
     * Returns the proportions in which a block's reward is divided. Called once per block, right after the block's own
     * share if that was credited. A {@linkplain #isRoundBased() round-based} scheme starts a new round here. Any other
     * scheme must not change its state, because this is also called for forecasts, which a replay does not repeat;
     * change it in {@link #afterBlock} instead.
     *
     * @param finder the account number of the block's finder
     */
    BlockWeights weigh(int finder);

    /**
     * Called instead of {@link #weigh(int)} for a block that the latest share does not describe: one whose share was not credited,
     * or a recovered reward. Only a {@linkplain #isHybrid hybrid} needs these amounts, and a book that wraps one must pass the call on.
     *
     * @param subsidy the block's subsidy in base units
     * @param fees its transaction fees in base units
     */
    default BlockWeights weigh(int finder, long subsidy, long fees) {
        return weigh(finder);
    }

    /**
     * Called once for each block that the pool finds, right after {@link #weigh(int)} has fixed its division, and never for a
     * forecast. A scheme whose state changes at a block, such as the double geometric method, changes it here. A book
     * that wraps another must pass the call on.
     *
     * <p>The change is final. If the block is orphaned, its credits are cancelled and no other block is affected; if it
     * returns to the chain, they are restored without another call.
     *
     * <p>A block that reaches the journal late, as after a crash, is weighed by a copy of the book as it was then. This
     * book receives the call when the block is recorded, unless all of its {@linkplain #firstShare shares} are newer. Its
     * {@link #decayingScores} then multiply only what the shares before the block have added; any other state already includes
     * the later shares. Each block that a restore has lost is reported in the same way once the pool knows of it,
     * without {@link #weigh(int)} and with the pool's own account as the finder.
     *
     * @param finder the account number of the block's finder. If the scheme was replaced before the block was found, it
     *     is the one number under which the book receives all later shares
     */
    default void afterBlock(int finder) {}

    /**
     * Returns the {@link DecayingScore}s that this book wraps, always in the same order. The engine needs them to apply a
     * {@linkplain #afterBlock late block} to the right shares. Once such a scheme is replaced, it also pays only its miners'
     * remaining scores, and no longer {@linkplain BlockWeights#retained() retains} anything.
     */
    default List<DecayingScore> decayingScores() {
        return List.of();
    }

    /**
     * Returns the journal sequence of the oldest share that {@link #weigh(int)} would count now, or 0 if there is none or
     * the scheme ignores shares. After a change of scheme, this one keeps running for as long as that share predates
     * the change; if it returns 0, it ends at once.
     */
    default long firstShare() {
        return 0;
    }

    /**
     * Whether each block ends a round. If so, an orphan's round counts towards the next block, and the round of a
     * block that is recorded late is subtracted from it. For a given finder, the weights of two rounds must therefore
     * add up to the weights of both as one round. If they do not, as with any decay, return false and use {@link
     * #afterBlock}.
     */
    default boolean isRoundBased() {
        return false;
    }

    /**
     * Whether the pool pays for shares from its reserve: at once as in PPS, or as funds allow as in SMPPS. Every reward then
     * goes to the reserve, which keeps the fee, and the scheme credits accounts from there. {@link PerShareBook} does all that for PPS.
     */
    default boolean bearsRisk() {
        return false;
    }

    /**
     * Whether a scheme that {@linkplain #bearsRisk bears the risk} also gives miners a part of each block, as PPS+ does.
     * The engine deducts the fee from that part, as under any window. If the settings change but still {@linkplain
     * PayoutTerms#countsLike count shares alike}, the engine calls {@link #end} and then restores this book's state into
     * the new one. After any other change, the window runs beside the new scheme until it has passed. See {@link PerShareBook#withWindow}.
     */
    default boolean isHybrid() {
        return false;
    }

    /**
     * Returns the book that prices this scheme's shares, or null if there is none. With it, the pool counts each share
     * against the reserve as it is admitted. Otherwise {@link #isReserveSpent} takes effect only once a share is in the
     * journal, so a burst of shares can overdraw the reserve.
     */
    default @Nullable PerShareBook perShare() {
        return null;
    }

    /**
     * Whether earlier shares affect how a block is divided. If not, it does not matter how late a block is recorded.
     */
    default boolean weighsShares() {
        return !bearsRisk() || isHybrid();
    }

    /**
     * Whether the reserve pays for the {@linkplain CreditedShare#fees() transaction fees} of a share's job, as in FPPS.
     * The pool then rejects jobs that miners declare, because it cannot price them, and does not start in a cluster
     * with a node that is too old to record fees.
     */
    default boolean paysFees() {
        return false;
    }

    /**
     * Returns what one block's worth of work on a job earns beyond the subsidy, in base units and before the pool's fee:
     * usually the transaction fees that miners are paid for, and negative if they earn less than the subsidy. The engine
     * uses it for the estimates of a scheme that {@linkplain #bearsRisk bears the risk}, on any thread, so it must depend
     * only on the scheme's parameters.
     */
    default long paidFees(long subsidy, long fees) {
        return paysFees() ? fees : 0;
    }

    /** Called when the difficulty, the subsidy, the chain's tip or the reserve may have changed. */
    default void onTerms(JobTerms terms, ReserveAccount reserve) {}

    /**
     * Called when the scheme is dropped, either with no unpaid shares or because the pool discards them. A {@linkplain
     * #isHybrid hybrid} receives it at every change of the payout settings, and must then credit all that it owes. Another
     * book may receive it before its state is {@linkplain #read restored} under new settings, so keep what remains unpaid.
     */
    default void end(ReserveAccount reserve) {}

    /** Whether the reserve cannot pay for another share. The pool rejects shares while this is true. */
    default boolean isReserveSpent() {
        return false;
    }

    /**
     * Returns the base units that shares have earned and the next {@link #onTerms} will take from the reserve. The
     * operator cannot move or withdraw them.
     */
    default long unsettled() {
        return 0;
    }

    /** Returns the base units that the operator has declared as deposited in the reserve. */
    default long deposit() {
        return 0;
    }

    /** Returns which accounts coinbases pay directly. */
    default DirectPayment direct() {
        return DirectPayment.NONE;
    }

    /**
     * Returns the first journal sequence that this scheme may re-read, or {@link Long#MAX_VALUE} if it needs none.
     */
    default long retainFrom() {
        return Long.MAX_VALUE;
    }

    /**
     * Returns the length of the scheme's share window for the dashboard, or null if it has none. It must depend only on the scheme's
     * parameters.
     *
     * <p>The simulator needs it to fill a window of more than 12 blocks that is not a {@link SlidingWindow} or {@link
     * DecayingScore}.
     */
    default @Nullable WindowLength windowLength() {
        return null;
    }

    /** Saves all state that affects future results. */
    void write(StateWriter out);

    /**
     * Restores the state that {@link #write} saved. Called on a new instance, whose fee and parameters may differ from the
     * writer's. Unpaid work must survive that, and the old fee must not.
     */
    void read(StateReader in);

    /** Which accounts a coinbase pays directly. */
    enum DirectPayment {
        /** The coinbase pays only the pool. */
        NONE,
        /**
         * The accounts that {@link #weigh(int)} returns, largest first, as many as fit. It is then called for every job, so
         * a round-based scheme cannot use this.
         */
        BY_WEIGHT,
        /** The miner that the job belongs to, as in solo mining. */
        OWNER
    }
}
