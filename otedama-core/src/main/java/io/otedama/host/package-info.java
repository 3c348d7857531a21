/**
 * Defensive wrappers around the components that the embedding application (the host) supplies, whose code may throw,
 * hang or return invalid results. Not exported.
 *
 * <pre>
 * authenticator    HostAuthenticator; OwnAccounts protects the pool's reserved account names
 * metrics sink     PoolMeters -&gt; HostMetrics
 * snapshot store   HostLedgerStore
 * error handler    LoggedErrors, the default
 * </pre>
 */
@NullMarked
package io.otedama.host;

import org.jspecify.annotations.NullMarked;
