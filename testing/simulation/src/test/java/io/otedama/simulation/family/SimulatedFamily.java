package io.otedama.simulation.family;

import io.otedama.chain.AddressFormat;
import io.otedama.chain.ChainRules;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Puzzle;
import io.otedama.chain.Target;
import io.otedama.examples.toy.ToyFamily;
import io.otedama.family.CoinFamily;
import io.otedama.plugin.PluginParameters;
import io.otedama.session.LineDialog;
import io.otedama.session.LineProtocol;
import io.otedama.session.VardiffConfig;
import io.otedama.simulation.feature.Payments;
import io.otedama.simulation.world.Headers;
import io.otedama.simulation.world.World;
import io.otedama.spi.CoinNode;
import io.otedama.spi.Wallet;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The plug-in that the pool loads for {@code family: veilcoin}. Its blocks, addresses and miner protocol are those of the
 * example family, and its node and wallet behave like Monero's.
 */
public final class SimulatedFamily implements CoinFamily {
    static final String NAME = "veilcoin";

    /** Not Bitcoin's eight, so that an amount in the wrong unit shows. */
    static final int DECIMALS = 10;

    static final long SUBSIDY = 5_000_000_000L;
    static final long BLOCK_WORK = 2_048;
    static final int MATURITY = 10;
    static final int MAX_PAYEES = 2;

    /** Such an address needs a transaction of its own, like an integrated address of Monero. */
    static final String PAYS_ALONE_PREFIX = "toyz";

    static final Target BLOCK_TARGET = Target.of(Target.MAX.toBigInteger().divide(BigInteger.valueOf(BLOCK_WORK)));

    static final Network NETWORK = Network.ofFamily(
            NAME,
            hash("the first block of " + NAME),
            true,
            ChainRules.ofFamily(
                    new SimulatedFamily(),
                    "VEIL",
                    "toyhash",
                    MATURITY,
                    (int) World.STEP.toSeconds(),
                    SUBSIDY,
                    ChainRules.Fees.USUAL));

    private final CoinFamily toy = new ToyFamily();

    /** For {@link java.util.ServiceLoader}. */
    public SimulatedFamily() {}

    static Hash256 hash(String text) {
        return Hash256.ofInternal(Headers.sha256d(text.getBytes(StandardCharsets.US_ASCII)));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int decimals() {
        return DECIMALS;
    }

    @Override
    public long shareMultiplier() {
        return toy.shareMultiplier();
    }

    @Override
    public long paymentThreshold() {
        return Payments.DEFAULT_THRESHOLD;
    }

    @Override
    public List<Network> networks() {
        return List.of(NETWORK);
    }

    @Override
    public AddressFormat addresses(Network network) {
        return new Addresses(toy.addresses(network));
    }

    @Override
    public Optional<Hash256> parentOf(byte[] block) {
        return toy.parentOf(block);
    }

    @Override
    public LineProtocol protocol() {
        return link -> new Dialog(toy.protocol().open(link));
    }

    @Override
    public VardiffConfig vardiff() {
        return toy.vardiff();
    }

    @Override
    public CoinNode node(List<URI> daemons, String poolAddress, PluginParameters parameters) {
        return new FamilyNode(FamilyCoin.at(daemons.get(0)));
    }

    @Override
    public Wallet wallet(URI wallet, List<URI> daemons, Network network, PluginParameters parameters) {
        return new FamilyWallet(FamilyCoin.at(wallet));
    }

    private record Addresses(AddressFormat toy) implements AddressFormat {
        @Override
        public byte[] decode(String text) {
            return toy.decode(text);
        }

        @Override
        public Optional<String> encode(byte[] payee) {
            return toy.encode(payee);
        }

        @Override
        public boolean resembles(String text) {
            return toy.resembles(text);
        }

        @Override
        public int maxPayees() {
            return MAX_PAYEES;
        }

        @Override
        public boolean paysAlone(byte[] payee) {
            return Transaction.addressOf(payee).startsWith(PAYS_ALONE_PREFIX);
        }
    }

    /** The example's dialog understands only its own puzzle. */
    private record Dialog(LineDialog toy) implements LineDialog {
        @Override
        public void onLine(String line) {
            toy.onLine(line);
        }

        @Override
        public void onWork(Assignment work) {
            Puzzle plain = ((CostlyPuzzle) work.puzzle()).toy();
            toy.onWork(new Assignment(work.job(), plain, work.extranonce(), work.target()));
        }
    }
}
