package io.otedama.engine;

import io.otedama.coin.CoinAccounting;
import io.otedama.coin.DirectSplits;
import io.otedama.coin.PayoutSchemeChange;
import io.otedama.host.OwnerScripts;
import io.otedama.spi.CoinNode;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.MinerAuthenticator;
import org.jspecify.annotations.Nullable;

/**
 * How the primary coin's coinbases pay miners.
 *
 * @param splits supplies the outputs beside the pool's own
 * @param ownerScripts null unless the application authenticates miners whom the coinbase pays
 */
record Coinbases(CoinbaseSplitSource splits, @Nullable OwnerScripts ownerScripts) {
    /**
     * Chooses the source of coinbase outputs for the payout scheme. After a restore, also prepares the scan for
     * coinbase payouts that the backup lacks. The ledger must be open.
     *
     * @throws io.otedama.error.ConfigurationException if the pool needs an address of its own and has none
     */
    static Coinbases of(PoolSetup settings, CoinAccounting primary, CoinNode node, byte[] poolScript) {
        OwnerScripts scripts =
                new OwnerScripts(primary.coin().chain(), settings.config.maxWorkers(), primary.gate(), settings.clock);
        CoinbaseSplitSource splits =
                primary.splits(node, poolScript, scripts::forCoinbase).orElse(settings.splits);
        primary.checkCoinbases(node, poolScript);
        if (settings.config.payoutAddress() == null && !splits.perOwner() && settings.upstreams.usesOwnNodes()) {
            throw PayoutSchemeChange.addressNeeded();
        }
        boolean paysOwners = splits.perOwner() || splits instanceof DirectSplits;
        return new Coinbases(splits, settings.authenticator != null && paysOwners ? scripts : null);
    }

    /** Makes the authenticator record each owner's payout script, if coinbases need it. */
    MinerAuthenticator decorate(MinerAuthenticator authenticator) {
        return ownerScripts == null ? authenticator : ownerScripts.wrap(authenticator);
    }
}
