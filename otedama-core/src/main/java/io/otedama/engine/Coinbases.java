package io.otedama.engine;

import io.otedama.account.AccountDirectory;
import io.otedama.coin.CoinAccounting;
import io.otedama.coin.DirectSplits;
import io.otedama.coin.PayoutSchemeChange;
import io.otedama.host.OwnerScripts;
import io.otedama.spi.Admission;
import io.otedama.spi.CoinNode;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.upstream.NoNode;
import org.jspecify.annotations.Nullable;

/**
 * How the primary coin's coinbases pay miners.
 *
 * @param splits supplies the outputs beside the pool's own
 * @param poolScript the script of the pool's own output
 * @param areBooked whether the ledger knows those outputs, which it does not if the application chooses them
 * @param ownerScripts null unless the application authenticates miners whom the coinbase pays
 * @param customers the registered accounts, whose names no coinbase pays
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
record Coinbases(
        CoinbaseSplitSource splits,
        byte[] poolScript,
        boolean areBooked,
        @Nullable OwnerScripts ownerScripts,
        AccountDirectory customers) {
    private static final String NAME_IN_SOLO_POOL = "this pool pays in the coinbase, so log in with an address";

    /**
     * Chooses the source of coinbase outputs for the payout scheme. After a restore, also prepares the scan for
     * coinbase payouts that the backup lacks. The ledger must be open.
     *
     * @throws io.otedama.error.ConfigurationException if the pool needs an address of its own and has none
     */
    static Coinbases of(
            PoolSetup settings, CoinAccounting primary, CoinNode node, byte[] poolScript, AccountDirectory customers) {
        OwnerScripts scripts =
                new OwnerScripts(primary.coin().chain(), settings.config.maxWorkers(), primary.gate(), settings.clock);
        CoinbaseSplitSource splits = primary.splits(node, poolScript, scripts::forCoinbase)
                .or(() -> settings.shared()
                        .map(main -> main.payout().finderSplit())
                        .map(split -> split.toSource(poolScript)))
                .orElse(settings.splits);
        primary.checkCoinbases(node, poolScript);
        if (!(node instanceof NoNode)) {
            primary.checkCutRuns(node, poolScript);
        }
        if (settings.config.payoutAddress() == null && !splits.perOwner() && settings.upstreams.usesOwnNodes()) {
            throw PayoutSchemeChange.addressNeeded();
        }
        boolean paysOwners = splits.perOwner() || splits instanceof DirectSplits;
        boolean areBooked = !splits.equals(settings.splits) || splits.equals(PoolSetup.NO_SPLITS);
        return new Coinbases(
                splits,
                poolScript,
                areBooked,
                settings.authenticator != null && paysOwners ? scripts : null,
                customers);
    }

    /**
     * Makes the authenticator record each owner's payout script, if coinbases need it, and reject the owners that their
     * own coinbase could not pay.
     */
    MinerAuthenticator decorate(MinerAuthenticator authenticator) {
        MinerAuthenticator checked = splits.perOwner() ? withoutNames(authenticator) : authenticator;
        return ownerScripts == null ? checked : ownerScripts.wrap(checked);
    }

    private MinerAuthenticator withoutNames(MinerAuthenticator delegate) {
        return new MinerAuthenticator() {
            @Override
            public Admission admit(String user, String password) {
                Admission admission = delegate.admit(user, password);
                return admission instanceof Admission.Admitted admitted
                                && customers.isRegisteredName(admitted.owner().account())
                        ? Admission.refused(NAME_IN_SOLO_POOL)
                        : admission;
            }

            @Override
            public int maxNameChars() {
                return delegate.maxNameChars();
            }
        };
    }
}
