package io.otedama.host;

import io.otedama.account.AccountDirectory;
import io.otedama.account.Logins;
import io.otedama.chain.Network;
import io.otedama.security.AddressAuthenticator;
import io.otedama.spi.Admission;
import io.otedama.spi.Admission.Admitted;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import java.util.Locale;

/**
 * An authenticator that admits {@code NAME} and {@code NAME.WORKER} for registered accounts, with the name in any case,
 * and under {@link Logins#BOTH} addresses as well. A closed account gets the same response as an unknown one. The
 * password is ignored, because mining for somebody only gives them money. Thread-safe.
 */
public final class NameAuthenticator implements MinerAuthenticator {
    /** The reason for rejecting an account that is unknown or closed. */
    static final String NO_SUCH_ACCOUNT = "unknown or closed account";

    /** The length from which a user name is taken for an address first. Shorter names are spared that cost. */
    private static final int USUAL_ADDRESS_CHARS = 25;

    private final AccountDirectory accounts;
    private final AddressAuthenticator addresses;
    private final boolean acceptsAddresses;
    private final Admission unknown;

    public NameAuthenticator(AccountDirectory accounts, Network chain, Logins logins) {
        this.accounts = accounts;
        this.addresses = new AddressAuthenticator(chain);
        this.acceptsAddresses = logins.acceptsAddresses();
        this.unknown = Admission.refused(NO_SUCH_ACCOUNT + "; user name must be ACCOUNT or ACCOUNT.WORKER"
                + (acceptsAddresses ? ", or an address in place of the account" : ", not an address"));
    }

    @Override
    public Admission admit(String user, String password) {
        String login = user.strip(); // A miner's web form keeps spaces that were pasted with the name.
        String written = MinerAuthenticator.accountOf(login);
        String name = written.toLowerCase(Locale.ROOT);
        boolean isOpen = accounts.isOpenName(name);
        boolean resemblesAddress = written.length() >= USUAL_ADDRESS_CHARS;
        Admission asAddress = isOpen && !resemblesAddress ? unknown : addresses.admit(login, password);
        // An address wins, or somebody could register its lower-case spelling and take its miners' work.
        if (asAddress instanceof Admitted) {
            return acceptsAddresses ? asAddress : unknown;
        }
        if (isOpen) {
            return Admission.admitted(Owner.of(name), name + login.substring(written.length()));
        }
        return acceptsAddresses && resemblesAddress ? asAddress : unknown;
    }
}
