package io.otedama.pool.settings;

import io.otedama.chain.Network;
import io.otedama.payment.PaymentPolicy;
import io.otedama.spi.Wallet;
import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The wallet of a coin family plug-in.
 *
 * @param coin the family with its daemons, which a wallet may ask about its transactions
 * @param url with its credentials
 */
record FamilyWallet(FamilySettings coin, URI url, PaymentPolicy policy) implements WalletSettings {
    @Override
    public String name() {
        return FamilySettings.nameOf(url);
    }

    @Override
    public String identity() {
        return "set";
    }

    @Override
    public Wallet open(@Nullable Path data, Network chain) {
        return coin.family().wallet(url, coin.daemons(), chain, coin.newParameters());
    }

    @Override
    public String toString() {
        return coin.family().name() + " wallet at " + name();
    }
}
