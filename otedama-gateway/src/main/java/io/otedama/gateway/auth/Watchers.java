package io.otedama.gateway.auth;

import io.otedama.account.AccountDirectory;
import io.otedama.account.RegisteredAccount;
import io.otedama.gateway.view.KnownAccounts;
import io.otedama.operator.WatcherAction;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Verifies the secrets of watcher links and owner's links. An owner is a watcher who may also use the owner's routes. A client
 * presents a secret as the bearer credential {@code otw_SECRET} or {@code oto_SECRET}, and then has
 * the {@code miner} scope for that account. The journal holds their hashes, so they are valid on every cluster node.
 * Thread-safe.
 */
public final class Watchers {
    public static final String PREFIX = "otw_";
    public static final String OWNER_PREFIX = "oto_";

    /** Begins the caller ID of a watcher, which continues with the hash of its secret. */
    private static final String ID_PREFIX = "watcher:";

    private static final String OWNER_ID_PREFIX = "owner:";

    private final Supplier<KnownAccounts> accounts;

    public Watchers(Supplier<KnownAccounts> accounts) {
        this.accounts = accounts;
    }

    public static boolean isWatcher(String credential) {
        return credential.startsWith(PREFIX) || credential.startsWith(OWNER_PREFIX);
    }

    public static boolean isWatcher(Caller caller) {
        return caller.id().startsWith(ID_PREFIX) || isOwner(caller);
    }

    public static boolean isOwner(Caller caller) {
        return caller.id().startsWith(OWNER_ID_PREFIX);
    }

    /** Returns the hash of the secret that a watcher or an owner has presented. */
    public static String linkHash(Caller watcher) {
        return watcher.id().substring(watcher.id().indexOf(':') + 1);
    }

    /** Returns false while the accounts are unknown, so that a valid secret cannot be told from a revoked one. */
    public boolean canVerify() {
        return accounts.get().isKnown();
    }

    /** Returns the caller for a watcher credential; empty if its secret is unknown or revoked. */
    public Optional<Caller> verify(String credential) {
        String hash = WatcherAction.hash(credential.substring(PREFIX.length()));
        boolean isOwner = credential.startsWith(OWNER_PREFIX);
        String id = (isOwner ? OWNER_ID_PREFIX : ID_PREFIX) + hash;
        return find(isOwner, hash).map(account -> new Caller(id, account.name(), Set.of(Scope.MINER), Long.MAX_VALUE));
    }

    /** Returns false once a watcher's link has been replaced or revoked. */
    public boolean isStillValid(Caller watcher) {
        return find(isOwner(watcher), linkHash(watcher)).isPresent();
    }

    private Optional<RegisteredAccount> find(boolean isOwner, String hash) {
        AccountDirectory directory = accounts.get().directory();
        return Optional.ofNullable(isOwner ? directory.findByOwner(hash) : directory.findByWatcher(hash));
    }
}
