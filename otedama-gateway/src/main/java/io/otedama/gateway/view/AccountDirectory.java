package io.otedama.gateway.view;

import io.otedama.Accounts;
import io.otedama.account.AccountRegistry;
import io.otedama.account.Logins;
import io.otedama.account.RegisteredAccount;
import io.otedama.annotation.Internal;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The pool's registered accounts, as far as the gateway knows them. Thread-safe. */
@Internal
public interface AccountDirectory {
    /** Returns the record of a name or of a canonical address; null if there is none. */
    @Nullable
    RegisteredAccount find(String name);

    /** Returns the account whose watcher secret has this hash; null if there is none. */
    @Nullable
    RegisteredAccount findByWatcher(String watcherHash);

    Collection<RegisteredAccount> all();

    /** Returns what miners log in with. */
    default Logins logins() {
        return Logins.ADDRESSES;
    }

    default boolean isKnown() {
        return true;
    }

    /** Returns whether the account is a registered name. Names can be guessed, so they are never public. */
    default boolean isPrivate(String account) {
        RegisteredAccount registered = find(account);
        return registered == null ? !isKnown() : !registered.isAddress();
    }

    /** Like {@link #isPrivate}, for accounts whose data comes from the query store. May block on that store. */
    default Set<String> privateAmong(Collection<String> accounts) {
        return accounts.stream().filter(this::isPrivate).collect(Collectors.toSet());
    }

    /** Returns the live directory of a pool in this JVM. */
    static AccountDirectory of(Accounts accounts) {
        return new Local(accounts.customers(), accounts.policy().logins());
    }

    /** The directory that the ledger keeps. */
    record Local(AccountRegistry customers, Logins logins) implements AccountDirectory {
        @Override
        public @Nullable RegisteredAccount find(String name) {
            return customers.find(name);
        }

        @Override
        public @Nullable RegisteredAccount findByWatcher(String watcherHash) {
            return customers.findByWatcher(watcherHash);
        }

        @Override
        public Collection<RegisteredAccount> all() {
            return customers.all();
        }
    }
}
