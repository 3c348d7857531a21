package io.otedama.funds;

import io.otedama.error.PoolException;
import io.otedama.pipeline.BooksGate;
import java.util.Optional;

/** Reads one coin's wallet for an operator's action. */
@FunctionalInterface
public interface SurplusSource {
    SurplusSource NO_WALLET = ledger -> Optional.empty();

    /** For a stopped pool whose settings are not at hand. It fails if the ledger has ever run with a wallet. */
    SurplusSource UNKNOWN = ledger -> {
        if (ledger.ask(RewardScan::hasSeenWallet)) {
            throw new UnknownSettingsException();
        }
        return Optional.empty();
    };

    /**
     * Blocks while the wallet is read.
     *
     * @return empty if the pool has no wallet
     * @throws PoolException if the wallet cannot be compared with the ledger now
     */
    Optional<Surplus> read(BooksGate ledger);
}
