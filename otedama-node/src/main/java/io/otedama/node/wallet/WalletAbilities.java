package io.otedama.node.wallet;

import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a daemon's wallet can do, as its own help says. Daemons of merged coins such as Dogecoin descend from Bitcoin Core 0.14
 * and have older calls for the same work.
 *
 * @param sign the call that signs with the wallet's keys
 * @param judges whether the daemon judges a transaction before it is sent. One that does not also locks whatever it is told to,
 *     keeps locks of coins that are spent, and knows no estimate to rely on
 * @param leavesCoins whether it can be told to add no coins to those that we chose
 * @param makesChange whether it can be told the kind of address for what comes back
 */
record WalletAbilities(String sign, boolean judges, boolean leavesCoins, boolean makesChange) {
    private static final String SIGN = "signrawtransactionwithwallet";
    private static final String OLDER_SIGN = "signrawtransaction";
    private static final String FUND = "fundrawtransaction";

    /** Of Bitcoin Core and Litecoin Core. */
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
     * Asks for the help. Where there is none, or our user may not read it, the daemon is taken for one of today.
     *
     * @throws WalletException when it lacks what a payment needs, naming it
     */
    static WalletAbilities ask(WalletRpc rpc) {
        String all = rpc.help();
        if (all.isEmpty()) {
            return TODAY;
        }
        Set<String> calls = all.lines().map(line -> line.split(" ", 2)[0]).collect(Collectors.toSet());
        if (!calls.contains("listunspent")) {
            var unused = rpc.unspent(); // says why there is no wallet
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
                    "the daemon at " + rpc.name() + " is too old to pay miners, it lacks " + String.join(", ", missing)
                            + "; use a newer version");
        }
        return new WalletAbilities(
                signs ? SIGN : OLDER_SIGN,
                calls.contains("testmempoolaccept"),
                options.contains("add_inputs"),
                options.contains("change_type"));
    }
}
