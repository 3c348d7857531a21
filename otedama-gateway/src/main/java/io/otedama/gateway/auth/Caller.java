package io.otedama.gateway.auth;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated client of a request, or {@link #ANONYMOUS}.
 *
 * @param id the ID of its key or token, for logs; empty for an anonymous client
 * @param subject the account that {@link Scope#MINER} grants access to, or null
 * @param untilMillis when the credential expires, in epoch milliseconds; {@link Long#MAX_VALUE} if it never does
 */
public record Caller(String id, @Nullable String subject, Set<Scope> scopes, long untilMillis) {
    /** An anonymous client. */
    public static final Caller ANONYMOUS = new Caller("", null, Set.of(), Long.MAX_VALUE);

    public Caller {
        scopes = Set.copyOf(scopes);
    }

    public boolean isAnonymous() {
        return id.isEmpty();
    }

    public boolean has(Scope scope) {
        return scopes.stream().anyMatch(own -> own.includes(scope));
    }

    /** Returns whether the caller may create such a credential: it must hold all of its scopes for at least as long. */
    public boolean mayGrant(Set<Scope> requestedScopes, long requestedUntilMillis) {
        return requestedUntilMillis <= untilMillis
                && requestedScopes.stream().allMatch(scope -> has(scope) || (scope == Scope.MINER && has(Scope.READ)));
    }

    /** Returns whether the caller may read this account's private data as its owner. */
    public boolean owns(String account) {
        return has(Scope.MINER) && account.equals(subject);
    }
}
