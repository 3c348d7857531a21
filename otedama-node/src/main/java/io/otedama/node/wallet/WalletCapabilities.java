package io.otedama.node.wallet;

import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The RPC features of a daemon's wallet, detected from its {@code help} output. Dogecoin Core and similar daemons
 * descend from Bitcoin Core 0.14 and have older calls for the same tasks.
 *
 * @param signMethod the name of the call that signs with the wallet's keys
 * @param testsMempoolAccept whether it has the RPC testmempoolaccept. A daemon without it also locks any outpoint
 *     unchecked, keeps the locks of spent UTXOs, and has no reliable fee estimate
 * @param canFixInputs whether {@code fundrawtransaction} can be told not to add inputs
 * @param hasChangeType whether {@code fundrawtransaction} can be told the type of the change address
 */
record WalletCapabilities(String signMethod, boolean testsMempoolAccept, boolean canFixInputs, boolean hasChangeType) {
    private static final String SIGN = "signrawtransactionwithwallet";
    private static final String LEGACY_SIGN = "signrawtransaction";
    private static final String FUND = "fundrawtransaction";

    /** The features of current Bitcoin Core and Litecoin Core. */
    static final WalletCapabilities CURRENT = new WalletCapabilities(SIGN, true, true, true);

    private static final List<String> REQUIRED_METHODS = List.of(
            FUND,
            "decoderawtransaction",
            "getmempoolentry",
            "gettransaction",
            "gettxout",
            "listlockunspent",
            "listtransactions",
            "lockunspent",
            "sendrawtransaction");

    /**
     * Each option with its synonyms. After version 32, Bitcoin Core's help lists only the last name, but the daemon accepts both.
     * {@code fee_rate} is no synonym, because it has another unit.
     */
    private static final List<List<String>> REQUIRED_OPTIONS = List.of(
            List.of("changePosition", "change_position"),
            List.of("feeRate"),
            List.of("subtractFeeFromOutputs", "subtract_fee_from_outputs"));

    /**
     * Reads the daemon's help. If that is unavailable or forbidden, assumes a current daemon.
     *
     * @throws WalletException naming the features that payments need and the daemon lacks
     */
    static WalletCapabilities detect(WalletRpc rpc) {
        String helpText = rpc.help();
        if (helpText.isEmpty()) {
            return CURRENT;
        }
        Set<String> methods =
                helpText.lines().map(line -> line.split(" ", 2)[0]).collect(Collectors.toSet());
        if (!methods.contains("listunspent")) {
            var unused = rpc.unspent(); // Throws with the daemon's own reason for having no wallet.
        }
        String options = rpc.help(FUND);
        boolean hasWalletSign = methods.contains(SIGN);
        List<String> missing = new ArrayList<>(REQUIRED_METHODS);
        missing.removeAll(methods);
        if (!hasWalletSign && !methods.contains(LEGACY_SIGN)) {
            missing.add(SIGN);
        }
        if (methods.contains(FUND)) {
            REQUIRED_OPTIONS.stream()
                    .filter(names -> names.stream().noneMatch(options::contains))
                    .forEach(names -> missing.add(FUND + " with " + names.get(0)));
        }
        if (!missing.isEmpty()) {
            throw new WalletException(
                    Reason.REFUSED,
                    "the daemon " + rpc.daemonName() + " is too old to pay miners: it lacks "
                            + String.join(", ", missing) + "; upgrade it");
        }
        return new WalletCapabilities(
                hasWalletSign ? SIGN : LEGACY_SIGN,
                methods.contains("testmempoolaccept"),
                options.contains("add_inputs"),
                options.contains("change_type"));
    }
}
