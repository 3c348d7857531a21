package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hex;
import io.otedama.error.PaymentRefusedException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.payment.PaymentPlanner;
import io.otedama.spi.PaymentOutput;
import java.util.List;

/**
 * What no node would pass on must not be written down as a payment. The daemon is asked before anything is sent; for an older
 * one, which cannot be asked, the rules that a payment could break are looked at here.
 */
final class RelayCheck {
    /** Of "min relay fee not met" and "mempool min fee not met". */
    private static final String FEE_TOO_LOW = "fee not met";

    private final WalletRpc rpc;
    private final FeeRules fees;

    RelayCheck(WalletRpc rpc, FeeRules fees) {
        this.rpc = rpc;
        this.fees = fees;
    }

    /**
     * @param raw the signed transaction
     * @param fee that it pays, base units
     * @throws WalletException when it would not be passed on
     */
    void require(PaymentTransaction signed, byte[] raw, long fee) {
        String reason = rpc.abilities().judges() ? ask(raw) : judge(signed, fee);
        if (reason.isEmpty()) {
            return;
        }
        String message = rpc.name() + " would not pass the payment on: " + reason;
        if (reason.contains(FEE_TOO_LOW)) { // whoever is paid
            throw new WalletException(Reason.REFUSED, message + "; offer a higher fee rate");
        }
        throw new PaymentRefusedException(message + hint(reason));
    }

    private static String hint(String reason) {
        return switch (reason.split("[ ,]", 2)[0]) {
            case "dust" -> "; an output is too small to be passed on";
            case "tx-size" -> "; pay fewer at a time";
            case "too-long-mempool-chain" -> "; wait for the next block";
            case "txn-mempool-conflict" ->
                "; the node keeps the transaction that waits with the same coins: wait for its block. Litecoin Core"
                        + " replaces one only with mempoolreplacement=1";
            default -> "";
        };
    }

    private String ask(byte[] raw) {
        JsonNode verdict =
                rpc.call("testmempoolaccept", List.of(Hex.encode(raw))).path(0);
        return verdict.path("allowed").asBoolean(false)
                ? ""
                : verdict.path("reject-reason").asText("no reason given");
    }

    /** The coins were there when they were locked, and the daemon verified the scripts when it signed. */
    private String judge(PaymentTransaction signed, long fee) {
        if (signed.weight() >= PaymentPlanner.MAX_WEIGHT) {
            return "tx-size";
        }
        long least = fees.leastOutput();
        if (signed.outputs().stream().mapToLong(PaymentOutput::amount).anyMatch(amount -> amount < least)) {
            return "dust, less than " + least;
        }
        return fee * 1_000 < fees.relayRate() * signed.bytes() ? "min relay " + FEE_TOO_LOW : "";
    }
}
