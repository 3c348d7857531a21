/**
 * The outcome checks, which verify that miners get what they work for. They compare what miners send with the ledger,
 * and use neither the verdicts nor the threads of the components that do the work, except that a wallet can be read
 * only on its payment thread. Not exported.
 *
 * <pre>
 *   shares -&gt; ShareEvidence --+-&gt; CreditCheck       is the work credited, and accepted by upstreams?
 *   nodes, peers, upstreams --+-&gt; TipCheck          is it on the best chain tip?
 *   ledger -&gt; LedgerReading --+-&gt; PayabilityCheck   can it be paid?
 *   query store or journal ---+-&gt; PaymentCheck      is it being paid?
 *   wallet -&gt; FundsReading ---+-&gt; FundsCheck        are the coins there?
 * </pre>
 *
 * <p>{@code OutcomeChecks} runs all five once a minute and publishes their {@code Finding}s as health, and by account
 * for the miners' pages. Work is a {@code double} here, because it only feeds statistics and estimates. The sixth
 * check, of trial blocks, is in the package {@code trial}.
 */
@NullMarked
package io.otedama.watch.outcome;

import org.jspecify.annotations.NullMarked;
