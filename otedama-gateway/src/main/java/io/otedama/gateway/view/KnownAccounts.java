package io.otedama.gateway.view;

import io.otedama.Accounts;
import io.otedama.account.AccountDirectory;
import io.otedama.account.Logins;
import io.otedama.account.RegisteredAccount;
import io.otedama.annotation.Internal;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/** What the gateway knows about the pool's registered accounts, and therefore which accounts it keeps private. Thread-safe. */
@Internal
public interface KnownAccounts {
    AccountDirectory directory();

    /** Returns what miners log in with. */
    default Logins logins() {
        return Logins.ADDRESSES;
    }

    /** Returns false while the {@link #directory} is empty only because the pool has not started or reported. */
    default boolean isKnown() {
        return true;
    }

    /** Returns whether the account is a registered name. Names can be guessed, so they are never public. */
    default boolean isPrivate(String account) {
        RegisteredAccount registered = directory().find(account);
        return registered == null ? !isKnown() : !registered.isAddress();
    }

    /** Like {@link #isPrivate}, for accounts whose data comes from the query store. May block on that store. */
    default Set<String> privateAmong(Collection<String> accounts) {
        return accounts.stream().filter(this::isPrivate).collect(Collectors.toSet());
    }

    /** Returns the live accounts of a pool in this JVM. */
    static KnownAccounts of(Accounts accounts) {
        return new Local(accounts.customers(), accounts.policy().logins());
    }

    /** The directory that the ledger keeps. */
    record Local(AccountDirectory directory, Logins logins) implements KnownAccounts {}
}
