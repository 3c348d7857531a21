package io.otedama.host;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.internal.RecentMap;
import io.otedama.spi.Admission;
import io.otedama.spi.Admission.Admitted;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets every coinbase scheme pay the owners that an application's authenticator returns. A coinbase for one miner takes
 * the script from the owner, so an owner that is only an address is given its script. A shared coinbase knows only
 * account names, so the script of a name is remembered from its latest login. Thread-safe.
 */
public final class OwnerScripts {
    private final Network chain;
    private final Map<String, Owner> named;

    /** @param maxAccounts beyond this, the script that was used least recently is forgotten until its next login */
    public OwnerScripts(Network chain, int maxAccounts) {
        this.chain = chain;
        this.named = Collections.synchronizedMap(RecentMap.byUse(maxAccounts));
    }

    /** Returns an authenticator that passes each admitted owner through this object. */
    public MinerAuthenticator around(MinerAuthenticator host) {
        return new MinerAuthenticator() {
            @Override
            public Admission admit(String user, String password) {
                Admission answer = host.admit(user, password);
                return answer instanceof Admitted admitted
                        ? new Admitted(payable(admitted.owner()), admitted.worker(), admitted.remark())
                        : answer;
            }

            @Override
            public int maxNameChars() {
                return host.maxNameChars();
            }
        };
    }

    private Owner payable(Owner owner) {
        String account = owner.account();
        if (Address.isValid(account, chain)) {
            return owner.hasScript()
                    ? owner
                    : Owner.of(account, Address.parse(account, chain).script());
        }
        if (owner.hasScript()) {
            named.put(account, owner);
        } else {
            named.remove(account);
        }
        return owner;
    }

    /** Returns the script of an account that is not an address; null unless it has logged in with one since the start. */
    public byte @Nullable [] of(String account) {
        Owner owner = named.get(account);
        return owner == null ? null : owner.script();
    }
}
