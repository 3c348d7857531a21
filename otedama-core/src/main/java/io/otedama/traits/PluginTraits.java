package io.otedama.traits;

import io.otedama.chain.ChainFamily;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/** The traits of a chain whose coin family is a plug-in, such as Monero. */
record PluginTraits(Network chain, ChainFamily family) implements FamilyTraits {
    /** The plug-in's daemon builds the coinbase, and its blocks, RPC interface and miner protocol are its own. */
    @Override
    public boolean supports(Feature feature) {
        return false;
    }

    @Override
    public long paymentThreshold() {
        return family.paymentThreshold();
    }

    @Override
    public int paymentConfirmations() {
        return family.paymentConfirmations();
    }

    /** A plug-in states the maturity that its wallets use. */
    @Override
    public int walletMaturity() {
        return chain.rules().coinbaseMaturity();
    }

    @Override
    public int maxPayees() {
        return family.addresses(chain).maxPayees();
    }

    @Override
    public boolean paysAlone(byte[] payee) {
        return family.addresses(chain).paysAlone(payee);
    }

    @Override
    public Optional<Hash256> parentOf(byte[] block) {
        return family.parentOf(block);
    }

    /** The difficulty is a whole number, which Bitcoin's scale only approximates. */
    @Override
    public BigDecimal displayedDifficulty(BigDecimal exact) {
        return exact.setScale(0, RoundingMode.HALF_UP);
    }

    @Override
    public String baseUnitName() {
        return "base unit of " + chain.name();
    }

    @Override
    public String passwordExample() {
        return "d=50000";
    }
}
