/**
 * What one coin does after an old copy of the data directory has been restored: it records the coinbases that the copy
 * lacks, and reports what the operator must check. It reaches the running coin only through {@link
 * io.otedama.recovery.frozen.coin.CoinAccess}. Not exported.
 *
 * <pre>
 *   MissingCoinbases  searches the chain for each ChainCoinbase of this pool, and divides it with BackupBalances
 *   EstimatedDeductions, OffsetCredits   health issues
 * </pre>
 *
 * <p><b>This package is frozen.</b> An old copy does not show what happened after it was made, so this code has to infer
 * that, and each further inference is another way to pay twice. Correct a wrong result, or reject the case with a
 * message, but add no new inference.
 */
@NullMarked
package io.otedama.recovery.frozen.coin;

import org.jspecify.annotations.NullMarked;
