package io.otedama.host;

import io.otedama.account.AccountDirectory;
import io.otedama.account.Logins;
import io.otedama.spi.Admission;
import io.otedama.spi.Admission.Admitted;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;

/**
 * An authenticator wrapper that applies the rules of registered accounts to the owners that another authenticator
 * returns: a closed account is rejected, and a named account loses its payout script, because only its own settings
 * decide where it is paid. Thread-safe.
 */
public final class RegisteredOwners implements MinerAuthenticator {
    private static final Admission REJECTED = Admission.refused(NameAuthenticator.NO_SUCH_ACCOUNT);

    private final MinerAuthenticator delegate;
    private final AccountDirectory accounts;
    private final boolean requiresName;

    public RegisteredOwners(MinerAuthenticator delegate, AccountDirectory accounts, Logins logins) {
        this.delegate = delegate;
        this.accounts = accounts;
        this.requiresName = !logins.acceptsAddresses();
    }

    @Override
    public Admission admit(String user, String password) {
        Admission admission = delegate.admit(user, password);
        if (!(admission instanceof Admitted admitted)) {
            return admission;
        }
        String account = admitted.owner().account();
        if (!accounts.isRegisteredName(account)) {
            return requiresName ? REJECTED : admission;
        }
        return accounts.isOpenName(account)
                ? new Admitted(Owner.of(account), admitted.worker(), admitted.remark())
                : REJECTED;
    }

    @Override
    public int maxNameChars() {
        return delegate.maxNameChars();
    }
}
