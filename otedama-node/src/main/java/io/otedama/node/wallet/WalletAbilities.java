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
 * @param sign the name of the call that signs with the wallet's keys
 * @param testsMempoolAccept whether it has the RPC testmempoolaccept. A daemon without it also locks any outpoint
 *     unchecked, keeps the locks of spent UTXOs, and has no reliable fee estimate
 * @param canFixInputs whether {@code fundrawtransaction} can be told not to add inputs
 * @param hasChangeType whether {@code fundrawtransaction} can be told the type of the change address
 */
record WalletAbilities(String sign, boolean testsMempoolAccept, boolean canFixInputs, boolean hasChangeType) {
    private static final String SIGN = "signrawtransactionwithwallet";
    private static final String OLDER_SIGN = "signrawtransaction";
    private static final String FUND = "fundrawtransaction";

    /** The features of current Bitcoin Core and Litecoin Core. */
    static final WalletAbilities TODAY = new WalletAbilities(SIGN, true, true, true);

    private static final List<String> NEEDED = List.of(
            FUND,
            "decoderawtransaction",
            "getmempoolentry",
            "gettransaction",
            "gettxout",
            "listlockunspent",
            "listtransactions",
            "lockunspent",
            "sendrawtransaction");
    private static final List<String> NEEDED_OPTIONS = List.of("changePosition", "feeRate", "subtractFeeFromOutputs");

    /**
     * Reads the daemon's help. If that is unavailable or forbidden, assumes a current daemon.
     *
     * @throws WalletException naming the features that payments need and the daemon lacks
     */
    static WalletAbilities ask(WalletRpc rpc) {
        String all = rpc.help();
        if (all.isEmpty()) {
            return TODAY;
        }
        Set<String> calls = all.lines().map(line -> line.split(" ", 2)[0]).collect(Collectors.toSet());
        if (!calls.contains("listunspent")) {
            var unused = rpc.unspent(); // Throws with the daemon's own reason for having no wallet.
        }
        String options = rpc.help(FUND);
        boolean signs = calls.contains(SIGN);
        List<String> missing = new ArrayList<>(NEEDED);
        missing.removeAll(calls);
        if (!signs && !calls.contains(OLDER_SIGN)) {
            missing.add(SIGN);
        }
        if (calls.contains(FUND)) {
            NEEDED_OPTIONS.stream().filter(o -> !options.contains(o)).forEach(o -> missing.add(FUND + " with " + o));
        }
        if (!missing.isEmpty()) {
            throw new WalletException(
                    Reason.REFUSED,
                    "the daemon at " + rpc.name() + " is too old to pay miners: it lacks " + String.join(", ", missing)
                            + "; upgrade it");
        }
        return new WalletAbilities(
                signs ? SIGN : OLDER_SIGN,
                calls.contains("testmempoolaccept"),
                options.contains("add_inputs"),
                options.contains("change_type"));
    }
}
