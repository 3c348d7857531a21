package io.otedama.examples.toy;

import io.otedama.chain.AddressFormat;
import io.otedama.chain.ChainRules;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.family.CoinFamily;
import io.otedama.plugin.PluginParameters;
import io.otedama.session.LineProtocol;
import io.otedama.session.VardiffConfig;
import io.otedama.spi.CoinNode;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Defines Toycoin, an example coin, as a coin family: the plug-in through which a pool supports a kind of blockchain.
 * Toycoin has two decimal places, a block reward of 50.00 TOY, and no wallet.
 */
public final class ToyFamily implements CoinFamily {
    static final long REWARD = 5_000;

    static final Network NETWORK = Network.ofFamily(
            "toycoin",
            ToyPuzzle.hash("the first block of Toycoin".getBytes(StandardCharsets.US_ASCII)),
            true,
            ChainRules.ofFamily(new ToyFamily(), "TOY", "toyhash", 1, 60, REWARD, new ChainRules.Fees(100, 1)));

    /** For {@link java.util.ServiceLoader}. */
    public ToyFamily() {}

    @Override
    public String name() {
        return "toycoin";
    }

    @Override
    public int decimals() {
        return 2;
    }

    /** With this factor, a share's difficulty is its expected number of hashes. */
    @Override
    public long shareMultiplier() {
        return 4_295_032_833L;
    }

    @Override
    public List<Network> networks() {
        return List.of(NETWORK);
    }

    @Override
    public AddressFormat addresses(Network network) {
        return new ToyAddresses();
    }

    @Override
    public Optional<Hash256> parentOf(byte[] block) {
        return ToyPuzzle.parentOf(block);
    }

    @Override
    public LineProtocol protocol() {
        return ToyDialog::new;
    }

    @Override
    public VardiffConfig vardiff() {
        return new VardiffConfig(Duration.ofSeconds(10), Difficulty.of(16));
    }

    /** A real family connects to the daemons and has their templates pay the pool's address. */
    @Override
    public CoinNode node(List<URI> daemons, String poolAddress, PluginParameters parameters) {
        return new ToyNode(parameters.whole("difficulty", 256, 1, Long.MAX_VALUE));
    }
}
