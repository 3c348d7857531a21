package io.otedama.gateway.view;

import io.otedama.account.AccountDirectory;

/** The two reasons why the gateway knows no accounts. */
public enum AbsentAccounts implements KnownAccounts {
    /** The source has no customer accounts. */
    EMPTY,
    /** The pool has not started or reported yet, so any account could be private. */
    UNKNOWN;

    @Override
    public boolean isKnown() {
        return this == EMPTY;
    }

    @Override
    public AccountDirectory directory() {
        return AccountDirectory.EMPTY;
    }
}
