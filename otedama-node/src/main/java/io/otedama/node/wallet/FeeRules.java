package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.chain.ChainRules;
import io.otedama.chain.Hash256;
import io.otedama.node.rpc.RpcException;
import java.util.Optional;

/**
 * Reads the node's fee estimate, minimum fee rates and dust limit. Falls back to common defaults if the node does not
 * report a value or forbids the call. All rates are base units per 1,000 virtual bytes.
 */
final class FeeRules {
    /** The highest default incremental relay fee of any supported node. */
    private static final long DEFAULT_INCREMENTAL_FEE = 10_000;

    private final WalletRpc rpc;

    FeeRules(WalletRpc rpc) {
        this.rpc = rpc;
    }

    /** Returns the node's estimate for a confirmation target; empty if it has none. */
    Optional<Long> estimateFee(int targetBlocks) {
        try {
            JsonNode rate = rpc.call("estimatesmartfee", targetBlocks).path("feerate");
            // Older daemons report -1 when they have no estimate.
            return rate.isNumber() && rate.decimalValue().signum() > 0
                    ? Optional.of(rpc.units("estimatesmartfee", rate))
                    : Optional.empty();
        } catch (RpcException e) { // a blocksonly node makes no estimates
            return Optional.empty();
        }
    }

    /** Returns the lowest rate that the node's mempool currently accepts; 0 if unknown. */
    long relayRate() {
        long rate = rate("getmempoolinfo", "mempoolminfee", 0);
        return rpc.capabilities().testsMempoolAccept() ? rate : Math.max(rate, rate("getnetworkinfo", "relayfee", 0));
    }

    /** Returns the wallet's {@code paytxfee}; 0 if unknown. */
    long walletRate() {
        return rate("getwalletinfo", "paytxfee", 0);
    }

    /**
     * Returns the smallest output to create, in base units. Dogecoin reports its own limit, below which an output costs
     * an extra fee.
     */
    long minOutput() {
        return rate("getnetworkinfo", "softdustlimit", ChainRules.Fees.USUAL.dust());
    }

    /** Returns the incremental relay fee: the rate by which a replacement must outbid the original (BIP 125). */
    long incrementalFee() {
        return rate("getnetworkinfo", "incrementalfee", DEFAULT_INCREMENTAL_FEE);
    }

    /**
     * Returns the fees of a mempool transaction and of all that spend it, in base units. A replacement evicts them all, and
     * must outbid their sum (BIP 125). It is 0 if the node does not have the transaction, or does not say.
     */
    long feesWithDescendants(Hash256 txid) {
        String method = "getmempoolentry";
        try {
            JsonNode entry = WalletRpc.withFallback(() -> rpc.call(method, txid.toString()), MissingNode.getInstance());
            JsonNode coins = entry.path("fees").path("descendant");
            return coins.isNumber()
                    ? rpc.units(method, coins)
                    : entry.path("descendantfees").asLong();
        } catch (RpcException e) {
            return 0;
        }
    }

    private long rate(String method, String field, long fallback) {
        try {
            return WalletRpc.withFallback(() -> readRate(method, field, fallback), fallback);
        } catch (RpcException e) {
            return fallback;
        }
    }

    private long readRate(String method, String field, long fallback) {
        JsonNode rate = rpc.call(method).path(field);
        return rate.isNumber() ? rpc.units(method, rate) : fallback;
    }
}
