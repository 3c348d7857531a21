package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.plugin.LoginPlugin;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Contract tests for a {@link LoginPlugin} and the authenticator that it opens. */
public abstract class LoginPluginContract extends PluginContract<LoginPlugin.Opener, MinerAuthenticator> {
    /** Creates the test; JUnit does so for each test method. */
    protected LoginPluginContract() {
        super(LoginPlugin.class);
    }

    /** Returns different spellings of one account, with and without a worker name. Each must be admitted. */
    protected abstract List<String> spellingsOfOneAccount();

    /** Returns a user name that is admitted for another account. */
    protected abstract String anotherAccount();

    /** Returns the password that admits this user, or {@code x} if passwords are ignored. */
    protected abstract String password(String user);

    /** Returns the chain that is mined. */
    protected Network chain() {
        return Network.BITCOIN_REGTEST;
    }

    @Override
    final MinerAuthenticator open(LoginPlugin.Opener opener) throws Exception {
        return opener.open(chain());
    }

    /**
     * Otherwise two spellings of one address would be two accounts, or a coinbase would pay someone other than the
     * account in the ledger.
     */
    @Test
    void addressAccountHasCanonicalSpellingAndScript() {
        for (String user : List.of(spellingsOfOneAccount().get(0), anotherAccount())) {
            Admission admission = part().admit(user, password(user));
            assertThat(admission).isInstanceOf(Admission.Admitted.class);
            Owner owner = ((Admission.Admitted) admission).owner();
            if (Address.isValid(owner.account(), chain())) {
                Address address = Address.parse(owner.account(), chain());
                assertThat(owner)
                        .as("owner of %s: answer Owner.of(address.canonical(), address.script())", user)
                        .isEqualTo(Owner.of(address.canonical(), address.script()));
            }
        }
    }

    @Nested
    class AsAnAuthenticator extends MinerAuthenticatorContract {
        @Override
        protected MinerAuthenticator authenticator() {
            return part();
        }

        @Override
        protected List<String> spellingsOfOneAccount() {
            return LoginPluginContract.this.spellingsOfOneAccount();
        }

        @Override
        protected String anotherAccount() {
            return LoginPluginContract.this.anotherAccount();
        }

        @Override
        protected String password(String user) {
            return LoginPluginContract.this.password(user);
        }
    }
}
