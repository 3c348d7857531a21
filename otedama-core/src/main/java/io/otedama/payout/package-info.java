/**
 * Payout schemes, which decide how much of each reward a miner is owed; {@code io.otedama.payment} sends it. They use
 * no clock or I/O, so a scheme's state depends only on the journal. Depends on {@code chain}, {@code spi} and
 * {@code ledger}.
 *
 * <pre>
 *   PayoutScheme (by name) --open(parameters, context)--> PayoutBook
 *
 *   credited share ---onShare---> book                       PPLNS, TIDES: SlidingWindow &lt;--tail-- ShareTail (journal again)
 *   job -------------onTerms----> book --credit--> reserve   PPS only
 *   block -----------weigh------> BlockWeights --largest remainder--> postings
 * </pre>
 *
 * <p>A third party's scheme is a {@link io.otedama.payout.PayoutScheme} that {@link java.util.ServiceLoader} finds; it proves
 * itself by passing {@code PayoutSchemeContract} of the core's test-jar.
 */
@NullMarked
package io.otedama.payout;

import org.jspecify.annotations.NullMarked;
