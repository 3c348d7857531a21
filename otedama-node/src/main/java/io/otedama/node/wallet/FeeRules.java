package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.ChainRules;
import io.otedama.node.rpc.RpcException;
import java.util.Optional;

/** What the node says of fees and of the smallest outputs. What it does not say, or not to our user, has a usual value. */
final class FeeRules {
    /** The greatest that any supported node asks for by default. */
    private static final long DEFAULT_STEP = 10_000;

    private final WalletRpc rpc;

    FeeRules(WalletRpc rpc) {
        this.rpc = rpc;
    }

    /** The node's estimate, base units per 1,000 virtual bytes; empty when it has none or makes none. */
    Optional<Long> estimateFee(int targetBlocks) {
        try {
            JsonNode rate = rpc.call("estimatesmartfee", targetBlocks).path("feerate");
            return rate.isNumber() && rate.decimalValue().signum() > 0 // older ones say -1
                    ? Optional.of(rpc.units("estimatesmartfee", rate))
                    : Optional.empty();
        } catch (RpcException e) { // a node that takes blocks only has nothing to learn from
            return Optional.empty();
        }
    }

    /** What the node passes on at the moment, base units per 1,000 virtual bytes; 0 when it does not say. */
    long relayRate() {
        long rate = rate("getmempoolinfo", "mempoolminfee", 0);
        return rpc.abilities().judges() ? rate : Math.max(rate, rate("getnetworkinfo", "relayfee", 0));
    }

    /** What the wallet pays when nobody tells it, base units per 1,000 bytes; 0 when it does not say. */
    long walletRate() {
        return rate("getwalletinfo", "paytxfee", 0);
    }

    /** No smaller output is made, base units. Dogecoin's daemons say theirs: smaller ones cost as much again in fees. */
    long leastOutput() {
        return rate("getnetworkinfo", "softdustlimit", ChainRules.Fees.USUAL.dust());
    }

    /** By how much a replacement must pay more, base units per 1,000 virtual bytes of its own. */
    long replacementStep() {
        return rate("getnetworkinfo", "incrementalfee", DEFAULT_STEP);
    }

    private long rate(String method, String field, long otherwise) {
        try {
            return WalletRpc.unlessRefused(() -> told(method, field, otherwise), otherwise);
        } catch (RpcException e) {
            return otherwise;
        }
    }

    private long told(String method, String field, long otherwise) {
        JsonNode rate = rpc.call(method).path(field);
        return rate.isNumber() ? rpc.units(method, rate) : otherwise;
    }
}
