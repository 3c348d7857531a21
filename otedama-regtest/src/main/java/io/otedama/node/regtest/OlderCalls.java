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
 *   <li>{@code getnetworkinfo} reports the chain's dust limits.
 * </ul>
 */
final class OlderCalls {
    private static final List<String> NOT_YET = List.of("testmempoolaccept", "gettxspendingprevout", "getbalances");

    private OlderCalls() {}

    /** Registers the legacy variants. Call after registering the methods that they replace. */
    static void register(Map<String, RpcMethod> methods) {
        methods.put("signrawtransaction", Objects.requireNonNull(methods.remove("signrawtransactionwithwallet")));
        NOT_YET.forEach(methods::remove);
        methods.put("estimatesmartfee", a -> Json.object().put("feerate", -1).put("blocks", a.integer(0, "nblocks")));
        RpcMethods.change(methods, "getnetworkinfo", answer -> {
            answer.put("relayfee", Json.coins(RelayRules.OLDER_FEE_PER_KILOBYTE));
            answer.put("incrementalfee", Json.coins(RelayRules.OLDER_FEE_PER_KILOBYTE / 10));
            answer.put("softdustlimit", Json.coins(RelayRules.OLDER_SOFT_DUST));
            answer.put("harddustlimit", Json.coins(RelayRules.OLDER_HARD_DUST));
        });
        RpcMethods.change(methods, "getmempoolinfo", answer -> answer.put("mempoolminfee", Json.coins(0)));
        RpcMethods.change(methods, "getwalletinfo", answer -> {
            answer.put("paytxfee", Json.coins(RelayRules.OLDER_WALLET_FEE_PER_KILOBYTE));
            answer.remove(List.of("private_keys_enabled", "avoid_reuse", "scanning", "descriptors", "walletname"));
        });
        RpcMethods.change(methods, "gettransaction", answer -> answer.remove("blockheight"));
    }
}
