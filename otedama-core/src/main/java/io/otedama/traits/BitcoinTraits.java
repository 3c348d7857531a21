package io.otedama.traits;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import java.math.BigDecimal;
import java.util.Optional;

/** The traits of Bitcoin and of every chain derived from it. */
record BitcoinTraits(Network chain) implements FamilyTraits {
    @Override
    public boolean supports(Feature feature) {
        return true;
    }

    @Override
    public long paymentThreshold() {
        return 1_000_000;
    }

    @Override
    public int paymentConfirmations() {
        return 6;
    }

    /** Wallets derived from Bitcoin Core wait for one confirmation more than consensus requires. */
    @Override
    public int walletMaturity() {
        return chain.rules().coinbaseMaturity() + 1;
    }

    @Override
    public int maxPayees() {
        return Integer.MAX_VALUE;
    }

    @Override
    public boolean paysAlone(byte[] payee) {
        return false;
    }

    @Override
    public Optional<Hash256> parentOf(byte[] block) {
        return block.length < BlockHeader.BYTES
                ? Optional.empty()
                : Optional.of(BlockHeader.parse(block, 0).previousBlock());
    }

    @Override
    public BigDecimal displayedDifficulty(BigDecimal exact) {
        return exact;
    }

    @Override
    public String baseUnitName() {
        return chain.name().startsWith(Network.LITECOIN.name()) ? "litoshi" : "satoshi";
    }

    @Override
    public String passwordExample() {
        return "DOGE=ADDRESS, d=1024";
    }
}
