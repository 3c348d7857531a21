package io.otedama.gateway.view;

import io.otedama.account.RegisteredAccount;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The account directories without entries. */
public enum AbsentAccounts implements AccountDirectory {
    /** The source has no customer accounts. */
    EMPTY,
    /** The pool has not started or reported yet, so any account could be private. */
    UNKNOWN;

    @Override
    public boolean isKnown() {
        return this == EMPTY;
    }

    @Override
    public @Nullable RegisteredAccount find(String name) {
        return null;
    }

    @Override
    public @Nullable RegisteredAccount findByWatcher(String watcherHash) {
        return null;
    }

    @Override
    public Collection<RegisteredAccount> all() {
        return List.of();
    }
}
