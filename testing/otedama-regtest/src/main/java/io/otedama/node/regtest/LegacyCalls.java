package io.otedama.node.regtest;

import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcMethod;
import io.otedama.node.regtest.rpc.RpcMethods;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The wallet RPC methods as they behave in daemons derived from Bitcoin Core 0.14, such as Dogecoin's and Pepecoin's.
 * Thread-safe.
 *
 * <ul>
 *   <li>{@code signrawtransaction} replaces {@code signrawtransactionwithwallet}, and {@code testmempoolaccept} does
 *       not exist.
 *   <li>{@code lockunspent} accepts any outpoint without checking it, and a lock remains after its UTXO is spent.
 *   <li>{@code fundrawtransaction} has fewer options, and adds more wallet UTXOs if the given inputs are not enough.
 *   <li>There are no labels. {@code validateaddress} reports {@code ismine}, and {@code getwalletinfo} the balances.
 *   <li>{@code getnetworkinfo} reports the chain's dust limits.
 * </ul>
 */
final class LegacyCalls {
    private static final List<String> UNSUPPORTED_METHODS =
            List.of("testmempoolaccept", "gettxspendingprevout", "getbalances", "getaddressinfo", "setlabel");

    private LegacyCalls() {}

    /** Registers the legacy variants. Call after registering the methods that they replace. */
    static void register(Map<String, RpcMethod> methods) {
        methods.put("signrawtransaction", Objects.requireNonNull(methods.remove("signrawtransactionwithwallet")));
        UNSUPPORTED_METHODS.forEach(methods::remove);
        methods.put("estimatesmartfee", a -> Json.object().put("feerate", -1).put("blocks", a.integer(0, "nblocks")));
        RpcMethods.modifyResult(methods, "getnetworkinfo", response -> {
            response.put("relayfee", Json.coins(RelayRules.LEGACY_FEE_PER_KILOBYTE));
            response.put("incrementalfee", Json.coins(RelayRules.LEGACY_FEE_PER_KILOBYTE / 10));
            response.put("softdustlimit", Json.coins(RelayRules.LEGACY_SOFT_DUST));
            response.put("harddustlimit", Json.coins(RelayRules.LEGACY_HARD_DUST));
        });
        RpcMethods.modifyResult(methods, "getmempoolinfo", response -> response.put("mempoolminfee", Json.coins(0)));
        RpcMethods.modifyResult(methods, "getwalletinfo", response -> {
            response.put("paytxfee", Json.coins(RelayRules.LEGACY_WALLET_FEE_PER_KILOBYTE));
            response.remove(List.of("private_keys_enabled", "avoid_reuse", "scanning", "descriptors", "walletname"));
        });
        RpcMethods.modifyResult(methods, "gettransaction", response -> response.remove("blockheight"));
    }
}
