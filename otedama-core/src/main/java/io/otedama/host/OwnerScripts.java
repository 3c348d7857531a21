package io.otedama.host;

import io.otedama.account.AccountDirectory;
import io.otedama.accounting.Accounting;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.internal.RecentMap;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.Admission;
import io.otedama.spi.Admission.Admitted;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import io.otedama.spi.PayoutScriptRecord;
import io.otedama.spi.PoolClock;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets every coinbase scheme pay the owners that an application's authenticator returns. A coinbase for one miner takes
 * the script from the owner, so an owner that is only an address is given its script. A shared coinbase knows only
 * account names, so the script of a name is remembered from its latest login, and journaled for the next start.
 * Thread-safe.
 */
public final class OwnerScripts {
    private final Network chain;
    private final BooksGate gate;
    private final PoolClock clock;
    private final AccountDirectory registered;
    private final boolean isJournaled;
    private final Map<String, Owner> latest;
    private final Map<String, Owner> journaled;

    /**
     * Loads the scripts stored in the ledger.
     *
     * @param maxAccounts the cache size; beyond it, the least recently used script is evicted until its owner's next
     *     login
     */
    public OwnerScripts(Network chain, int maxAccounts, BooksGate gate, PoolClock clock) {
        this.chain = chain;
        this.gate = gate;
        this.clock = clock;
        this.registered = gate.ask(Accounting::customers);
        // False while a cluster has a node of an older version.
        this.isJournaled = gate.ask(Accounting::tracksRestores);
        this.latest = Collections.synchronizedMap(RecentMap.byUse(maxAccounts));
        this.journaled = Collections.synchronizedMap(RecentMap.byUse(maxAccounts));
        gate.ask(accounting -> accounting.payoutScripts().list())
                .forEach(owner -> journaled.put(owner.account(), owner));
        latest.putAll(journaled);
    }

    /** Returns an authenticator that passes each admitted owner through this object. */
    public MinerAuthenticator wrap(MinerAuthenticator delegate) {
        return new MinerAuthenticator() {
            @Override
            public Admission admit(String user, String password) {
                Admission admission = delegate.admit(user, password);
                return admission instanceof Admitted admitted
                        ? new Admitted(payable(admitted.owner()), admitted.worker(), admitted.remark())
                        : admission;
            }

            @Override
            public int maxNameChars() {
                return delegate.maxNameChars();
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
        // Anyone may be able to invent names without a script, which matter only if they replace one.
        if (owner.hasScript() || latest.containsKey(account) || journaled.containsKey(account)) {
            latest.put(account, owner);
        }
        return owner;
    }

    /**
     * Returns the script with which a coinbase pays an account that is not an address; null if it has none. A new script
     * is journaled here, on the job thread, because a login must not wait for the pipeline.
     */
    public byte @Nullable [] forCoinbase(String account) {
        Owner owner = latest.get(account);
        // An adopted name may still have the script of an earlier login.
        if (owner == null || registered.isRegisteredName(account)) {
            return null;
        }
        if (isJournaled && !owner.equals(journaled.getOrDefault(account, Owner.of(account)))) {
            var unused = gate.publish(PayoutScriptRecord.of(clock.epochMillis(), owner))
                    .thenRun(() -> journaled.put(account, owner));
        }
        return owner.hasScript() ? owner.script() : null;
    }
}
