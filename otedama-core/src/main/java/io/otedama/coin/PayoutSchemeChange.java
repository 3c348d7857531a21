package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.ActiveSchemes;
import io.otedama.accounting.UnpaidWork;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.LittleEndian;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ConfigRecord;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares the configured payout scheme with the one in the journal at start-up. It builds the CONFIG record for a
 * change, and describes the effect on unpaid work to the operator.
 */
public final class PayoutSchemeChange {
    private static final int MAX_RECORD_BYTES = 2_048;

    private PayoutSchemeChange() {}

    /**
     * Describes the effect of changing to these terms.
     *
     * @param terms null if the pool keeps all rewards
     * @return empty if nothing changes
     * @throws ConfigurationException if the pool would not start with these terms
     */
    public static Optional<String> describe(Accounting books, @Nullable PayoutTerms terms, Network chain) {
        String now = books.terms().map(PayoutTerms::scheme).orElse("");
        if (terms == null) {
            return books.terms()
                    .map(old -> "payouts under " + now
                            + " end, and the pool keeps every block reward from now on; work that " + now
                            + " has not paid for is kept until payouts are enabled again");
        }
        PayoutTerms wanted = checked(books, terms, chain);
        if (books.terms().equals(Optional.of(wanted))) {
            return Optional.empty();
        }
        return switch (books.schemes().unpaidWork(wanted)) {
            case GOES_ON ->
                Optional.of(
                        now.isEmpty()
                                ? "payouts under " + wanted.scheme() + " resume where they stopped"
                                : "the new parameters apply from the next block; unpaid work still counts");
            case PAID_BESIDE ->
                Optional.of((now.isEmpty() ? "an earlier scheme" : now)
                        + " has unpaid work, which still receives its part of each block; " + wanted.scheme()
                        + " distributes the rest");
            case NONE -> now.isEmpty() ? Optional.empty() : Optional.of(now + " ends with no unpaid work");
        };
    }

    /**
     * Returns the health issue of a pool that has no payout scheme although its ledger holds unpaid work, as happens when
     * a data directory is started with other settings. Null if there is no such work or the operator has confirmed it.
     */
    static @Nullable ComponentHealth unconfirmedEnd(Accounting books, MinedCoin coin) {
        if (coin.terms() != null || coin.keepsRewards() || !books.schemes().hasUnpaidWork()) {
            return null;
        }
        return ComponentHealth.degraded(
                        "payout scheme",
                        "no payout scheme is set, so the pool keeps every block reward, but the ledger has work that an"
                                + " earlier scheme has not paid for")
                .because(
                        "the payout scheme was removed while miners have unpaid work",
                        "Set payout again and restart the pool. To end payouts on purpose, set payout to none (in Java,"
                                + " PoolBuilder.noPayout).");
    }

    /**
     * Checks that a solo pool can run without a payout address. It cannot while an earlier scheme has unpaid work,
     * because the pool's output then receives whatever a coinbase does not pay.
     *
     * @throws ConfigurationException if it needs an address
     */
    public static void allowWithoutAddress(Accounting books, PayoutTerms terms) {
        if (books.schemes().replacedCount() > 0 || books.schemes().unpaidWork(terms) == UnpaidWork.PAID_BESIDE) {
            throw addressNeeded();
        }
    }

    /** Returns the error that {@link #allowWithoutAddress} throws. */
    public static ConfigurationException addressNeeded() {
        return new ConfigurationException(
                "payoutAddress",
                "is missing, but an earlier payout scheme still has unpaid work",
                "Keep the pool's address in the settings until that work is paid");
    }

    /**
     * Returns the CONFIG record to write, or null if these terms already apply.
     *
     * @param terms null if the pool keeps all rewards
     * @throws ConfigurationException if the change would lose unpaid work
     */
    static @Nullable ConfigRecord record(Accounting books, @Nullable PayoutTerms terms, Network chain, long nowMillis) {
        if (terms == null) {
            return books.terms().isEmpty() ? null : record(PayoutTerms.of(""), nowMillis);
        }
        PayoutTerms wanted = checked(books, terms, chain);
        if (books.schemes().hasModernTerms() && books.terms().equals(Optional.of(wanted))) {
            return null;
        }
        return record(wanted, nowMillis);
    }

    /**
     * Validates the terms and returns them in the canonical form that the journal stores.
     *
     * @throws ConfigurationException if the donation account is not an address of the chain, or the change would lose
     *     unpaid work
     */
    private static PayoutTerms checked(Accounting books, PayoutTerms terms, Network chain) {
        PayoutTerms wanted = canonical(terms, chain);
        if (books.schemes().replacedCount() == ActiveSchemes.MAX_REPLACED
                && books.schemes().unpaidWork(wanted) == UnpaidWork.PAID_BESIDE) {
            throw new ConfigurationException(
                    "payout",
                    "cannot change while " + ActiveSchemes.MAX_REPLACED + " earlier schemes still have unpaid work",
                    "Keep the current scheme until more blocks have matured");
        }
        return wanted;
    }

    private static ConfigRecord record(PayoutTerms terms, long nowMillis) {
        return new ConfigRecord()
                .encodeKeeping(
                        LittleEndian.bytes(MAX_RECORD_BYTES),
                        nowMillis,
                        terms.scheme(),
                        terms.parameterText(),
                        terms.feeBasisPoints(),
                        terms.donationBasisPoints(),
                        terms.donationAccount());
    }

    private static PayoutTerms canonical(PayoutTerms terms, Network chain) {
        if (terms.donationAccount().isEmpty()) {
            return terms;
        }
        String account = Address.ofSetting(terms.donationKey(), terms.donationAccount(), chain)
                .canonical();
        return new PayoutTerms(
                terms.scheme(), terms.parameters(), terms.feeBasisPoints(), terms.donationBasisPoints(), account);
    }
}
