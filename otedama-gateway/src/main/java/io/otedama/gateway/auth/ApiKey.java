package io.otedama.gateway.auth;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An API key or token as the admin API lists it, without its secret. Times are epoch milliseconds.
 *
 * @param name a label chosen by the operator
 * @param subject the account that {@link Scope#MINER} grants access to, or null
 * @param expiresAt null if it never expires
 * @param lastUsedAt null if it was never used; the stored value can lag by a minute
 * @param maker the ID of the key or token that was used to create this one; deleting that credential also deletes this
 *     one. Null for the initial keys, which no other credential created
 */
public record ApiKey(
        String id,
        String name,
        Set<Scope> scopes,
        @Nullable String subject,
        long createdAt,
        @Nullable Long expiresAt,
        @Nullable Long lastUsedAt,
        @Nullable String maker) {
    public ApiKey {
        // Sorted, so that files and responses list the scopes in a stable order.
        scopes = Collections.unmodifiableSet(new TreeSet<>(scopes));
    }

    boolean isValidAt(long epochMillis) {
        return expiresAt == null || epochMillis < expiresAt;
    }

    long untilMillis() {
        return expiresAt == null ? Long.MAX_VALUE : expiresAt;
    }

    ApiKey withLastUsedAt(long epochMillis) {
        return new ApiKey(id, name, scopes, subject, createdAt, expiresAt, epochMillis, maker);
    }

    ApiKey withMaker(@Nullable String makerId) {
        return new ApiKey(id, name, scopes, subject, createdAt, expiresAt, lastUsedAt, makerId);
    }
}
