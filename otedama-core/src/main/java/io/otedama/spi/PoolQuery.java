package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Read-only queries about a pool's accounts, blocks, payments and hashrate history, served from a store that follows
 * the journal. Thread-safe, and calls may block. The queries of a running pool first wait for the store to have every block,
 * payment and account change so far, unless health reports that the store or the journal is behind. The totals of shares
 * lag by up to ten seconds. Every method may throw
 * {@link io.otedama.error.StoreException}, or {@link IllegalArgumentException} for a limit out of range.
 */
public interface PoolQuery {
    /** The maximum number of rows per page. */
    int MAX_PAGE = 500;

    /** The maximum number of five-minute buckets in one series, which covers 31 days. */
    int MAX_BUCKETS = 8_928;

    /** The cursor for the first page, which has the newest rows. */
    long NEWEST = Long.MAX_VALUE;

    /** Returns the last journal record that the results reflect. */
    StorePosition position();

    /** Returns an account's balances; empty if there is no account with that name. */
    Optional<StoredAccount> account(String name);

    /**
     * Like {@link #account}, but a named account's transfers count as payable while they wait at its addresses, as paying
     * while their payment is unconfirmed, and only then as transferred. The addresses' own balances include the same money,
     * so do not add the two. The default returns {@link #account}.
     */
    default Optional<StoredAccount> accountWithTransfers(String name) {
        return account(name);
    }

    /**
     * Returns those of the accounts that are registered names, and therefore private. The result is at least as recent as
     * that of any earlier query.
     */
    default Set<String> registeredNames(Collection<String> accounts) {
        return accounts.stream()
                .filter(name -> account(name).filter(StoredAccount::registered).isPresent())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Like {@link #registeredNames}, for one account. */
    default boolean isRegisteredName(String account) {
        return !registeredNames(List.of(account)).isEmpty();
    }

    /**
     * Returns accounts ordered by name, including the pool's own.
     *
     * @param after an empty string, or the name of the last account on the previous page
     * @param limit 1 to {@link #MAX_PAGE}
     */
    List<StoredAccount> accounts(String after, int limit);

    /**
     * Returns an account's workers with an id greater than {@code afterId}, ordered by id; at most {@link #MAX_PAGE}.
     */
    List<StoredWorker> workers(String account, int afterId, int limit);

    /**
     * Returns blocks, newest first.
     *
     * @param before {@link #NEWEST}, or the sequence of the last block on the previous page
     * @param limit 1 to {@link #MAX_PAGE}
     */
    List<StoredBlock> blocks(long before, int limit);

    /** Returns the block with this hash; empty if the store does not have it. */
    default Optional<StoredBlock> block(Hash256 hash) {
        List<StoredBlock> page = blocks(NEWEST, MAX_PAGE);
        while (!page.isEmpty()) {
            for (StoredBlock block : page) {
                if (block.hash().equals(hash)) {
                    return Optional.of(block);
                }
            }
            page = blocks(page.get(page.size() - 1).sequence(), MAX_PAGE);
        }
        return Optional.empty();
    }

    /**
     * Returns rounds, newest first. The first is the current round, which has no block yet. An empty store has no
     * rounds.
     *
     * @param before {@link #NEWEST}, or the first sequence of the last round on the previous page
     * @param limit 1 to {@link #MAX_PAGE}
     */
    List<StoredRound> rounds(long before, int limit);

    /**
     * Returns the distribution of a block's reward, sorted by account; no credits if the block is unknown or not in the
     * best chain.
     */
    StoredCredits credits(Hash256 block);

    /**
     * Returns an account's credits per block, newest first. Blocks that credit it nothing are omitted.
     *
     * @param before {@link #NEWEST}, or the sequence of the last block on the previous page
     * @param limit 1 to {@link #MAX_PAGE}
     */
    List<StoredBlockCredit> credits(String account, long before, int limit);

    /**
     * Returns payments with all their outputs, newest first.
     *
     * @param before {@link #NEWEST}, or the id of the last payment on the previous page
     * @param limit 1 to {@link #MAX_PAGE}
     */
    List<StoredPayment> payments(long before, int limit);

    /** Like {@link #payments(long, int)}, with totals instead of the individual outputs. */
    default List<StoredPaymentTotal> paymentTotals(long before, int limit) {
        return payments(before, limit).stream().map(StoredPaymentTotal::of).toList();
    }

    /**
     * Returns the payments to an account, newest first, with only that account's outputs. For a registered name, returns
     * the payments that include its transfers, with its part of the output to each payout address.
     *
     * @param before {@link #NEWEST}, or the id of the last payment on the previous page
     * @param limit 1 to {@link #MAX_PAGE}
     */
    List<StoredPayment> payments(String account, long before, int limit);

    /**
     * Returns an account's work history, oldest first, omitting empty buckets. Buckets are five minutes long, or one
     * hour if older than {@value StoredWork#FINE_DAYS} days.
     *
     * @param fromMillis any time within the first five-minute bucket; hourly buckets that start earlier are omitted
     * @param toMillis exclusive; at most {@link #MAX_BUCKETS} buckets of five minutes later
     */
    List<StoredWork> work(String account, long fromMillis, long toMillis);

    /** Like {@link #work(String, long, long)}, summed over all accounts. The account name in the result is empty. */
    List<StoredWork> work(long fromMillis, long toMillis);

    /**
     * Returns an account's statement for a period.
     *
     * @param fromMillis inclusive, milliseconds since 1970
     * @param toMillis exclusive
     * @return empty if there is no such account, or this store keeps no statements
     * @throws IllegalArgumentException if the period ends before it starts, or has more than {@link Statement#MAX_LINES}
     *     lines
     */
    default Optional<Statement> statement(String account, long fromMillis, long toMillis) {
        return Optional.empty();
    }

    /** Like {@link #statement}, with the {@link PaidDays} of receipts if this store keeps them. */
    @Internal
    default Optional<Statement> statementWithPaidDays(String account, long fromMillis, long toMillis) {
        return statement(account, fromMillis, toMillis).map(PaidDays::noneIn);
    }

    /**
     * Returns what a per-share scheme such as {@code pps} credited to an account, one line per hour, newest first.
     *
     * @param before {@link #NEWEST}, or {@link EntryEvent#number()} of the last line of the previous page
     * @param limit 1 to {@link #MAX_PAGE}
     */
    default List<StatementLine> shareCredits(String account, long before, int limit) {
        return List.of();
    }

    /**
     * Returns an account's uptime on those days for which it is known, oldest first.
     *
     * @param fromDay inclusive, in days since 1970
     * @param toDay exclusive; at most {@link #MAX_PAGE} days later
     */
    @Internal
    default List<StoredUptime> uptime(String account, long fromDay, long toDay) {
        return List.of();
    }

    /**
     * Returns every account's totals for a period. The default adds up each account's {@link #statement}, and leaves the
     * uptime unknown.
     *
     * @param fromMillis inclusive, milliseconds since 1970
     * @param toMillis exclusive
     * @return empty if this store keeps no statements
     * @throws IllegalArgumentException if the period ends before it starts
     */
    default Optional<PeriodReport> periodReport(long fromMillis, long toMillis) {
        return StatementTotals.report(this, fromMillis, toMillis);
    }
}
