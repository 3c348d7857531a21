package io.otedama.gateway.http;

/** The permission that a client needs for a route. */
public enum Permission {
    /** No credential is needed, whatever the public access setting. */
    OPEN,
    /**
     * Public if public access is POOL or MINERS; otherwise requires a key or token with the {@code read} or {@code miner} scope.
     */
    POOL,
    /** Like POOL, but also for a {@linkplain AccessRule#isConfined confined} link, which the handler must give no pool-wide figure. */
    POOL_OR_LINK,
    /**
     * For lists of accounts or workers. Public if public access is MINERS and the leaderboard is enabled; otherwise
     * requires the {@code read} scope.
     */
    MINERS,
    /**
     * Public if public access is MINERS; otherwise requires the {@code read} scope, or the {@code miner} scope for the
     * account in the path.
     */
    ACCOUNT,
    /** Like ACCOUNT, but the handler determines which account the resource belongs to. */
    ACCOUNT_OF_WHAT_IS_FOUND,
    /** Requires the {@code admin:read} scope. */
    ADMIN_READ,
    /** Requires the {@code admin:write} scope. */
    ADMIN_WRITE,
    /** Requires the {@code admin:read} or {@code accounts:write} scope: a change needs the account's current version. */
    ACCOUNTS_READ,
    /** Requires the {@code accounts:write} scope. */
    ACCOUNTS_WRITE,
    /** Requires the {@code miner} scope, which a watcher link has. */
    OWN_ACCOUNT,
    /** Requires an owner's link, whose account is the caller's subject. No key or token has this permission. */
    OWNER;

    /** Returns whether this is an admin permission. */
    public boolean isAdmin() {
        return this == ADMIN_READ || this == ADMIN_WRITE || this == ACCOUNTS_READ || this == ACCOUNTS_WRITE;
    }
}
