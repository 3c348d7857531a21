package io.otedama.gateway.auth;

import io.otedama.gateway.view.KnownAccounts;
import io.otedama.operator.WatcherAction;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Verifies the secrets of watcher links. A client presents one as the bearer credential {@code otw_SECRET}, and then has
 * the {@code miner} scope for that account. The journal holds their hashes, so they are valid on every cluster node.
 * Thread-safe.
 */
public final class Watchers {
    public static final String PREFIX = "otw_";

    /** Begins the caller ID of a watcher, which continues with the hash of its secret. */
    private static final String ID_PREFIX = "watcher:";

    private final Supplier<KnownAccounts> accounts;

    public Watchers(Supplier<KnownAccounts> accounts) {
        this.accounts = accounts;
    }

    public static boolean isWatcher(String credential) {
        return credential.startsWith(PREFIX);
    }

    public static boolean isWatcher(Caller caller) {
        return caller.id().startsWith(ID_PREFIX);
    }

    /** Returns false while the accounts are unknown, so that a valid secret cannot be told from a revoked one. */
    public boolean canVerify() {
        return accounts.get().isKnown();
    }

    /** Returns the caller for a watcher credential; empty if its secret is unknown or revoked. */
    public Optional<Caller> verify(String credential) {
        String hash = WatcherAction.hash(credential.substring(PREFIX.length()));
        return Optional.ofNullable(accounts.get().directory().findByWatcher(hash))
                .map(account -> new Caller(ID_PREFIX + hash, account.name(), Set.of(Scope.MINER), Long.MAX_VALUE));
    }

    /** Returns false once a watcher's link has been replaced or revoked. */
    public boolean isStillValid(Caller watcher) {
        return accounts.get().directory().findByWatcher(watcher.id().substring(ID_PREFIX.length())) != null;
    }
}
