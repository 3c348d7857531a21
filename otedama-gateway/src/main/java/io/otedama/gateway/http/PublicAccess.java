package io.otedama.gateway.http;

/** What the API serves without a credential. */
public enum PublicAccess {
    /** Only the health probes. */
    NONE,
    /** Pool-wide statistics, without account names and balances. */
    POOL,
    /** Also accounts, workers and their payments. */
    MINERS
}
