package io.otedama.pool.settings;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ExplicitValues;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.node.wallet.CoreWalletBuilder;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.spi.FeeRate;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The wallet of a Bitcoin-like coin that pays miners, with its payment policy. Its {@code toString} reveals no secret.
 *
 * @param endpoint the daemon, with the wallet's path, or the signer in front of it
 * @param policy as configured; {@link #policyOn} gives the effective one
 * @param passphrase supplies the passphrase of an encrypted wallet, in a new array on each call; null if the wallet is
 *     not encrypted
 */
public record PayingWallet(
        NodeEndpoint endpoint,
        PaymentPolicy policy,
        @Nullable Supplier<char[]> passphrase) implements WalletSettings {
    static final String URL_FORM = "Write it as http://user:password@127.0.0.1:8332/wallet/NAME";

    private static final String WALLET = "wallet";
    private static final String PASSPHRASE = "walletPassphrase";
    private static final String PAYMENTS = "payments";

    /**
     * Maps {@link PaymentPolicy} names to their spelling in the {@code payments} section. An empty string marks a
     * component that is not read from a key of its own name.
     */
    private static final Map<String, String> SETTING_NAMES = Map.of(
            "feePayer",
            "fee",
            "WALLET",
            "pool",
            "OUTPUTS",
            "miners",
            "checkInterval",
            "",
            "feeRate",
            "",
            "dust",
            "",
            "maxOutputs",
            "");

    /** Creates the settings of an unencrypted wallet. */
    public PayingWallet(NodeEndpoint endpoint, PaymentPolicy policy) {
        this(endpoint, policy, null);
    }

    @Override
    public String name() {
        return endpoint.name();
    }

    @Override
    public String identity() {
        return endpoint.isSigner() ? "a signer" : "'" + endpoint.walletName() + "'";
    }

    /** Reads the policy for a wallet that the application supplies as an object. */
    static Function<Network, PaymentPolicy> readForCustom(Section root) {
        root.skip(WALLET);
        root.rejectWithout("a wallet URL", "Unlock your Wallet yourself", PASSPHRASE);
        SignerUrl.rejectKey(root);
        return readChecked(root, PaymentPolicy.defaults())::forChain;
    }

    /** Reads a policy and validates the miner addresses in it. */
    static PaymentPolicy readChecked(Section coin, PaymentPolicy defaults) {
        PaymentPolicy policy = readPolicy(coin, defaults);
        checkMinerAddresses(coin, policy);
        return policy;
    }

    /**
     * Returns the endpoint of a coin's {@code wallet}. A URL without credentials takes those of the coin's node at the
     * same address, which is how a wallet logs in with a cookie file.
     *
     * @return null after recording a problem
     */
    static @Nullable NodeEndpoint endpoint(Section coin, String url) {
        if (SignerUrl.isSigner(url)) {
            return SignerUrl.endpoint(coin, coin.key(WALLET), url);
        }
        if (url.indexOf('@') >= 0 || coin.elements("nodes", "url").isEmpty()) {
            return endpoint(coin.key(WALLET), url, coin.problems());
        }
        List<NodeEndpoint> nodes = NodeReader.nodes(coin);
        return coin.attempt(
                WALLET,
                () -> nodes.stream()
                        .flatMap(node -> node.forUrl(EnvironmentText.unquoted(url)).stream())
                        .findFirst()
                        .orElseThrow(() -> new ConfigurationException(
                                WALLET,
                                "the URL has no user and password, and none of the nodes has its address",
                                URL_FORM)));
    }

    /**
     * Parses a wallet URL that contains a user and a password.
     *
     * @return null after recording a problem
     */
    public static @Nullable NodeEndpoint endpoint(String key, String url, Problems problems) {
        if (url.indexOf('@') < 0) {
            problems.add(key, "the URL has no user and password", URL_FORM);
            return null;
        }
        return problems.attempt(k -> key, () -> NodeEndpoint.parse(EnvironmentText.unquoted(url)));
    }

    @Override
    public CoreWallet open(@Nullable Path data, Network network) {
        CoreWalletBuilder builder = CoreWallet.builder().endpoint(endpoint).network(network);
        if (data != null) {
            builder.lockNotes(DataDirectory.lockedUtxosFile(data, network))
                    .changeAddressFile(DataDirectory.changeAddress(data, network));
        }
        return (passphrase == null ? builder : builder.passphrase(passphrase)).build();
    }

    /**
     * Reads a coin's wallet settings; returns null if no wallet is set or its URL is invalid.
     *
     * @param defaults the coin's payment policy for keys that the section omits
     */
    static @Nullable PayingWallet read(Section section, PaymentPolicy defaults) {
        PaymentPolicy policy = readPolicy(section, defaults);
        String url = section.exact(WALLET);
        if (SignerUrl.isSigner(url)) {
            section.forbid(SignerUrl.HOLDS_PASSPHRASE, SignerUrl.MOVE_PASSPHRASE, PASSPHRASE);
        } else {
            SignerUrl.rejectKey(section);
        }
        String passphrase = section.exact(PASSPHRASE);
        if (url == null) {
            section.rejectWithout("a wallet", "Set wallet", PASSPHRASE, PAYMENTS);
            return null;
        }
        checkMinerAddresses(section, policy);
        NodeEndpoint endpoint = endpoint(section, url);
        return endpoint == null
                ? null
                : new PayingWallet(endpoint, policy, passphrase == null ? null : passphrase::toCharArray);
    }

    /**
     * Checks that the miner addresses belong to the chain that rewards are paid on. Some chains share an address
     * format, so the chain with the fewest problems is used.
     */
    private static void checkMinerAddresses(Section coin, PaymentPolicy policy) {
        // Avoids reporting an invalid address twice.
        String address = coin.problems().isEmpty() ? coin.text("address") : null;
        Network.known().stream()
                .filter(chain -> address == null || Address.isValid(address, chain))
                .map(policy::thresholdProblems)
                .min(Comparator.comparingInt(List::size))
                .ifPresent(found -> found.forEach(p -> coin.addProblem(p.key(), p.problem(), p.remedy())));
    }

    /** Reads {@code feeRate}, which fixes the rate, or {@code feeTarget}, the confirmation target of the node's estimate. */
    private static FeeRate feeRate(Section payments, FeeRate defaults) {
        long fixed = payments.longInteger("feeRate", 0);
        int target = payments.integer("feeTarget", defaults.targetBlocks());
        if (fixed < 0) {
            payments.addProblem(
                    "feeRate", "is " + fixed, "Use base units per 1,000 virtual bytes, or 0 for the node's estimate");
        } else if (target < 1 || target > FeeRate.MAX_TARGET_BLOCKS) {
            payments.addProblem("feeTarget", "is " + target, "Use 1 to " + FeeRate.MAX_TARGET_BLOCKS + " blocks");
        } else {
            return fixed > 0 ? FeeRate.fixed(fixed) : FeeRate.estimated(target, defaults.unitsPerKilobyte());
        }
        return defaults;
    }

    /** Reads a coin's {@code payments} section, for the pool and for the commands that pay in its place. */
    static PaymentPolicy readPolicy(Section coin, PaymentPolicy defaults) {
        PaymentPolicy fromCode = coin.overlay(PAYMENTS, PaymentPolicy.class);
        PaymentPolicy base =
                fromCode == null ? defaults : ExplicitValues.withDefaults(fromCode, PaymentPolicy.defaults(), defaults);
        Section payments = coin.section(PAYMENTS);
        FeeRate rate = feeRate(payments, base.feeRate());
        if (!ExplicitValues.isSet(base, "feeRate")) {
            base = base.withFeeRate(rate);
        }
        PaymentPolicy policy = payments.recordWithOverrides(base, SETTING_NAMES);
        policy.problems().forEach(p -> coin.addProblem(p.key(), p.problem(), p.remedy()));
        return policy;
    }
}
