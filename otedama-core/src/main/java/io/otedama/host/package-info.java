/**
 * Wraps the parts that the embedding application, the host, gives the pool, because its code may throw, hang or answer nonsense.
 * Rank 10. Not exported.
 *
 * <pre>
 *   its authenticator    HostAuthenticator, OwnAccounts: nobody mines under the name of an account of the pool
 *   its metrics          PoolMeters -&gt; HostMetrics
 *   its snapshot store   HostLedgerStore
 *   its error handler    LoggedErrors, where it gives none
 * </pre>
 */
@NullMarked
package io.otedama.host;

import org.jspecify.annotations.NullMarked;
