package io.otedama.gateway.view;

import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.account.AccountDirectory;
import io.otedama.account.Logins;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether the pool is a regional server, whose own ledger and accounts are empty and must not be shown as the
 * pool's. It reads the health, which a separate gateway has too. Thread-safe.
 */
public final class RegionalRole {
    /** The health component that only a regional server has. */
    static final String COMPONENT = "main pool";

    private final PoolSource pool;

    /** Null until the pool runs, and then empty unless it is a regional server. */
    private volatile @Nullable String knownName;

    RegionalRole(PoolSource pool) {
        this.pool = pool;
    }

    public boolean isRegionalServer() {
        return serverName().isPresent();
    }

    Optional<String> serverName() {
        String name = knownName;
        if (name == null) {
            PoolHealth health = pool.health();
            name = serverName(health).orElse("");
            if (health.state() == PoolState.RUNNING) {
                knownName = name;
            }
        }
        return name.isEmpty() ? Optional.empty() : Optional.of(name);
    }

    private static Optional<String> serverName(PoolHealth health) {
        return health.components().stream()
                .filter(component -> component.component().equals(COMPONENT))
                .findFirst()
                .map(component -> component.facts().get("server"));
    }

    /** Returns the accounts for access control. A regional server's ledger lists no names, so all are private there. */
    public KnownAccounts knownAccounts() {
        KnownAccounts known = pool.knownAccounts();
        return known.isKnown() && isRegionalServer() ? new AllPrivate(known.directory(), known.logins()) : known;
    }

    private record AllPrivate(AccountDirectory directory, Logins logins) implements KnownAccounts {
        @Override
        public boolean isPrivate(String account) {
            return true;
        }
    }
}
