/**
 * Contract tests: for each interface that you can implement, an abstract JUnit 5 class that checks what the pool relies
 * on. Add {@code io.otedama:otedama-contracts} or the test kit to your test dependencies, and extend the contract:
 *
 * <pre>{@code
 * class PpsPlusSchemeTest extends PayoutSchemeContract {
 *     protected PayoutScheme scheme() {
 *         return new PpsPlusScheme();
 *     }
 * }
 * }</pre>
 *
 * <p>{@link io.otedama.contract.SchemeBench} and {@link io.otedama.contract.SchemeLedger} let you test the exact amounts
 * that a payout scheme pays. A randomised test prints its seed; repeat it with {@code -Dotedama.seed=SEED}.
 */
@NullMarked
package io.otedama.contract;

import org.jspecify.annotations.NullMarked;
