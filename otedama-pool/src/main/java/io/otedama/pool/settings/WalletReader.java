package io.otedama.pool.settings;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads {@code wallet}, {@code walletPassphrase} and {@code payments} of the pool's coin, or of one that is mined along. */
final class WalletReader {
    private static final String WALLET = "wallet";
    private static final String PASSPHRASE = "walletPassphrase";
    private static final String PAYMENTS = "payments";

    /** How {@code payments} says it, and what it leaves to the engine. */
    private static final Map<String, String> WORDS = Map.of(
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

    private WalletReader() {}

    /**
     * @param defaults how that coin is paid unless the section says otherwise
     * @param ofChain whether they are those of its chain already, which the daemons tell otherwise
     */
    static @Nullable PayingWallet read(Section section, PaymentPolicy defaults, boolean ofChain, Problems problems) {
        Section payments = section.section(PAYMENTS);
        PaymentPolicy policy = payments.record(defaults, WORDS);
        policy.problems().forEach(p -> section.wrong(p.key(), p.problem(), p.remedy()));
        String url = section.exact(WALLET);
        String passphrase = section.exact(PASSPHRASE);
        if (url == null) {
            section.refuseWithout("a wallet", "Name it with wallet", PASSPHRASE, PAYMENTS);
            return null;
        }
        checkMiners(section, policy, problems);
        boolean hasMaxFee = ofChain || payments.has("maxFee");
        NodeEndpoint endpoint = PayingWallet.endpoint(section.key(WALLET), url, problems);
        return endpoint == null
                ? null
                : new PayingWallet(endpoint, policy, hasMaxFee, passphrase == null ? null : passphrase::toCharArray);
    }

    /** Miners must be of the chain that rewards are paid on. Some chains share a form of address: the one counts that fits best. */
    private static void checkMiners(Section coin, PaymentPolicy policy, Problems problems) {
        String address = problems.isEmpty() ? coin.text("address") : null; // its own mistake is told once
        Network.known().stream()
                .filter(chain -> address == null || Address.isValid(address, chain))
                .map(policy::thresholdProblems)
                .min(Comparator.comparingInt(List::size))
                .ifPresent(found -> found.forEach(p -> coin.wrong(p.key(), p.problem(), p.remedy())));
    }
}
