package io.otedama.traits;

import io.otedama.chain.ChainFamily;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import java.math.BigDecimal;
import java.util.Optional;

/** The defaults, limits and formats that a chain has because of its coin family. Immutable. */
public sealed interface FamilyTraits permits BitcoinTraits, PluginTraits {
    /** A feature of the pool that only some coin families allow. */
    enum Feature {
        /** Miners are paid by outputs of the coinbase, so an address must decode to an output script. */
        COINBASE_PAYOUTS,
        /** The coinbase commits to the blocks of other chains. */
        MERGED_MINING,
        /** Work comes from other pools over Stratum V1 or V2. */
        UPSTREAMS,
        /** Found blocks are exchanged with peer pools. */
        BLOCK_RELAY,
        /** The {@code init} command finds the node and writes the settings. */
        GUIDED_SETUP
    }

    static FamilyTraits of(Network chain) {
        ChainFamily family = chain.rules().family();
        return family == null ? new BitcoinTraits(chain) : new PluginTraits(chain, family);
    }

    /** Returns the traits of a chain, or Bitcoin's if the chain is not known. */
    static FamilyTraits of(Optional<Network> chain) {
        return of(chain.orElse(Network.BITCOIN));
    }

    boolean supports(Feature feature);

    /** Returns the default payout threshold in base units. */
    long paymentThreshold();

    /** Returns the default number of confirmations after which a payment is final. */
    int paymentConfirmations();

    /** Returns the number of confirmations after which a wallet spends a block reward. */
    int walletMaturity();

    /** Returns the maximum number of payees in one transaction, whatever its size. */
    int maxPayees();

    /** Returns whether this payee must be the only one in its transaction. */
    boolean paysAlone(byte[] payee);

    /** Returns the hash of a serialised block's parent, or empty if the bytes are not a block. */
    Optional<Hash256> parentOf(byte[] block);

    /** Converts an exactly computed network difficulty to the value that the chain's block explorers show. */
    BigDecimal displayedDifficulty(BigDecimal exact);

    /** Returns the name of the base unit. It appears in JSON output, so scripts depend on it. */
    String baseUnitName();

    /** Returns an example of the options that a miner can put in its password. */
    String passwordExample();
}
