/**
 * Defensive wrappers around the components that the embedding application (the host) supplies, whose code may throw,
 * hang or return invalid results. Not exported.
 *
 * <p>The classes, by the component that they wrap:
 *
 * <ul>
 *   <li>{@code HostAuthenticator} wraps the authenticator, and {@code OwnAccounts} protects the pool's reserved account
 *       names.
 *   <li>{@code PoolMeters} forwards metrics to the application's sink through {@code HostMetrics}.
 *   <li>{@code HostLedgerStore} wraps the snapshot store.
 *   <li>{@code LoggedErrors} is the default error handler.
 * </ul>
 */
@NullMarked
package io.otedama.host;

import org.jspecify.annotations.NullMarked;
