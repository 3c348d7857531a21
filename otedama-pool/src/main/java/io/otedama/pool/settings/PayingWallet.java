package io.otedama.pool.settings;

import io.otedama.chain.ChainRules;
import io.otedama.chain.Network;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.wallet.CoreWallet;
import io.otedama.node.wallet.CoreWalletBuilder;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Out of which wallet miners are paid. Shows no secret.
 *
 * @param endpoint the daemon, with the wallet's path
 * @param policy as it is written; {@link #policyOn} holds
 * @param hasMaxFee false: the chain says what a transaction may cost
 * @param passphrase of an encrypted wallet, a new array each time; null: it is not encrypted
 */
public record PayingWallet(
        NodeEndpoint endpoint,
        PaymentPolicy policy,
        boolean hasMaxFee,
        @Nullable Supplier<char[]> passphrase) {
    private static final String URL_FORM = "Write it as http://user:password@127.0.0.1:8332/wallet/NAME";

    /** A wallet that is not encrypted. */
    public PayingWallet(NodeEndpoint endpoint, PaymentPolicy policy) {
        this(endpoint, policy, true, null);
    }

    /** With what the chain's file says of fees and dust. */
    public PaymentPolicy policyOn(Network chain) {
        ChainRules.Fees fees = chain.rules().fees();
        long maxFee = hasMaxFee ? policy.maxFee() : fees.maxFee();
        return policy.withFee(policy.feeRate(), policy.feePayer(), maxFee).withDust(fees.dust());
    }

    /**
     * The endpoint at a URL, which needs a user and a password: a cookie changes at each start of the daemon.
     *
     * @return null after having noted what is wrong
     */
    public static @Nullable NodeEndpoint endpoint(String key, String url, Problems problems) {
        if (url.indexOf('@') < 0) {
            problems.add(key, "the URL has no user and password", URL_FORM);
            return null;
        }
        return problems.attempt(k -> key, () -> NodeEndpoint.parse(EnvironmentText.unquoted(url)));
    }

    /**
     * For the one process that writes to a data directory.
     *
     * @param data null: there is none
     * @param network that the daemon must be on
     */
    public CoreWallet open(@Nullable Path data, Network network) {
        CoreWalletBuilder builder = CoreWallet.builder().endpoint(endpoint).network(network);
        if (data != null) {
            builder.lockNotes(DataDirectory.lockNotes(data, network));
        }
        return (passphrase == null ? builder : builder.passphrase(passphrase)).build();
    }
}
