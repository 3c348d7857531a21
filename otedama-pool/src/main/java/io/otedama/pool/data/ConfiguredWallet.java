package io.otedama.pool.data;

import io.otedama.OfflineCoin;
import io.otedama.chain.Network;
import io.otedama.funds.Surplus;
import io.otedama.funds.SurplusSource;
import io.otedama.internal.SafeClose;
import io.otedama.pipeline.BooksGate;
import io.otedama.pool.settings.PoolLocation;
import io.otedama.spi.Wallet;
import java.util.Optional;

/** The wallet in a pool's settings, which a command opens only if its action must be compared with it. */
record ConfiguredWallet(PoolLocation location, OfflineCoin coin, Network chain) implements SurplusSource {
    @Override
    public Optional<Surplus> read(BooksGate ledger) {
        if (!location.namesWallet(coin)) {
            return (location.hasFile() ? NO_WALLET : UNKNOWN).read(ledger);
        }
        Wallet wallet = location.wallet(coin, Optional.of(chain), null, null)
                .orElseThrow()
                .open(null, chain);
        try {
            return Optional.of(Surplus.ofStoppedPool(chain, ledger, wallet, location.payments(coin, chain)));
        } finally {
            SafeClose.close(wallet instanceof AutoCloseable closeable ? closeable : null);
        }
    }
}
