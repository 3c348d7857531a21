package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Address;
import io.otedama.chain.ChainRules;
import io.otedama.chain.Hex;
import io.otedama.error.PaymentRefusedException;
import io.otedama.error.PaymentTooDearException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.node.rpc.RpcException;
import io.otedama.payment.PaymentPlanner;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TxOutPoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plan to signed transaction. The daemon reckons fee and change for coins that we chose; everything it answers is compared
 * with the plan before it signs and after.
 *
 * <p>Coins are locked by a call of their own and not by {@code fundrawtransaction}: after a time-out of that one we would
 * not know whether they are, and Litecoin Core does not fund from coins that are locked.
 */
final class TransactionMaker {
    /** Coins that are tried beside those that should have sufficed. */
    private static final int MAX_MORE_COINS = 10;

    /** Each means that somebody else took a coin between our choice and our lock. */
    private static final int MAX_ATTEMPTS = 20;

    /** Of "min relay fee not met" and "mempool min fee not met". */
    private static final String FEE_TOO_LOW = "fee not met";

    /** Reject reasons for a fee above the daemon's own limit, in newer and older versions. */
    private static final List<String> FEE_TOO_HIGH = List.of("max-fee-exceeded", "absurdly-high-fee");

    /** More than an output takes, whatever the usual kind of address. */
    private static final int OUTPUT_BYTES = 43;

    private final WalletRpc rpc;
    private final CoinLocks locks;
    private final ChangeAddress changeAddress;
    private final @Nullable Supplier<char[]> passphrase;
    private final KeyUnlock keys = new KeyUnlock();
    private final FeeRules fees = new FeeRules();

    TransactionMaker(
            WalletRpc rpc, CoinLocks locks, ChangeAddress changeAddress, @Nullable Supplier<char[]> passphrase) {
        this.rpc = rpc;
        this.locks = locks;
        this.changeAddress = changeAddress;
        this.passphrase = passphrase;
    }

    PreparedTransaction make(TransactionPlan plan, Set<TxOutPoint> spendFirst) {
        long rate = rate(plan.feeRate());
        if (!plan.allowsFeeRate(rate)) {
            throw new PaymentTooDearException(
                    "the fee rate of " + rate + " base units per 1,000 vB exceeds the limit of " + plan.maxFeeRate()
                            + "; wait for lower fees or raise maxFeeRate");
        }
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            FundedPlan funded = choose(plan, spendFirst, rate);
            Optional<PreparedTransaction> signed = lockAndSign(funded, funded.inputs());
            if (signed.isPresent()) {
                return signed.get();
            }
        }
        throw new WalletException(
                Reason.REFUSED,
                "somebody else takes the coins of the wallet at " + rpc.name()
                        + " faster than they can be chosen; nothing was sent");
    }

    private FundedPlan choose(TransactionPlan plan, Set<TxOutPoint> spendFirst, long rate) {
        CoinSelection coins = new CoinSelection(rpc.unspent(), spendFirst);
        boolean walletPays = plan.feePayer() == FeePayer.WALLET;
        int ownBytes = PaymentTransaction.serialise(List.of(), plan.outputs()).length;
        coins.cover(Math.addExact(plan.total(), walletPays ? ownBytes * rate / 1_000 : 0), walletPays ? rate : 0);
        long roughFee = (ownBytes + (long) coins.inputs().size() * CoinSelection.INPUT_BYTES) * rate / 1_000;
        boolean largestCoversFee = plan.outputs().get(FundedPlan.greatest(plan)).amount() / 2 > roughFee;
        List<PaymentOutput> requested =
                walletPays || largestCoversFee ? plan.outputs() : FundedPlan.concentrated(plan, fees.leastOutput());
        Optional<Address> change = changeAddress.get();
        PaymentTransaction transaction = fund(requested, coins, options(plan, rate, change));
        if (change.isEmpty() && transaction.outputs().size() == requested.size() + 1) {
            changeAddress.adopt(transaction.outputs().get(requested.size()));
        }
        return FundedPlan.of(plan, requested, coins, transaction);
    }

    /** Base units per 1,000 virtual bytes; never less than the node's memory pool asks for when the node is asked anyway. */
    private long rate(FeeRate wanted) {
        if (!wanted.isEstimated()) {
            return wanted.unitsPerKilobyte();
        }
        long estimate = fees.estimateFee(wanted.targetBlocks()).orElse(wanted.unitsPerKilobyte());
        long relayRate = fees.relayRate();
        if (!rpc.abilities().judges()) {
            return Math.max(Math.max(estimate, fees.walletRate()), relayRate);
        }
        return Math.max(estimate, relayRate > 0 ? relayRate : FeeRate.MIN_UNITS_PER_KILOBYTE);
    }

    private PaymentTransaction fund(List<PaymentOutput> outputs, CoinSelection coins, Map<String, Object> options) {
        for (int attempt = 0; ; attempt++) {
            String raw = Hex.encode(PaymentTransaction.serialise(coins.inputs(), outputs));
            try {
                JsonNode answer = rpc.call("fundrawtransaction", raw, options);
                PaymentTransaction funded =
                        rpc.transaction("fundrawtransaction", rpc.bytes("fundrawtransaction", answer.path("hex")));
                boolean added = funded.inputs().size() > coins.inputs().size();
                if (rpc.abilities().leavesCoins() || !added || attempt == MAX_MORE_COINS) {
                    return funded;
                }
                coins.takeOne(); // an older wallet helps itself when ours do not suffice, to unconfirmed ones too
            } catch (RpcException e) {
                if (!WalletErrors.isTooLittle(e)) {
                    throw WalletErrors.isAboutPayment(e) ? WalletErrors.refused(e) : e;
                }
                if (attempt == MAX_MORE_COINS) {
                    throw new WalletException(Reason.INSUFFICIENT_FUNDS, String.valueOf(e.getMessage()), e);
                }
                coins.takeOne();
            }
        }
    }

    private Map<String, Object> options(TransactionPlan plan, long rate, Optional<Address> change) {
        Map<String, Object> options = new LinkedHashMap<>();
        if (rpc.abilities().leavesCoins()) {
            options.put("add_inputs", false);
        }
        options.put("feeRate", rpc.coins(rate));
        options.put("changePosition", plan.outputs().size());
        if (change.isPresent()) {
            options.put("changeAddress", change.get().toString());
        } else if (rpc.tellsKinds()) {
            options.put("change_type", "bech32"); // never Litecoin's extension block
        }
        if (plan.feePayer() == FeePayer.OUTPUTS) {
            options.put("subtractFeeFromOutputs", List.of(FundedPlan.greatest(plan)));
        }
        return options;
    }

    /**
     * Makes a dearer version of a transaction. The daemon's own {@code bumpfee} is not used: it sends at once, before anybody could
     * write down what.
     *
     * <pre>
     *   the same coins, the same payments | less change | no change | one coin more, new change
     * </pre>
     */
    PreparedTransaction raise(TransactionPlan plan, byte[] raw, long fee) {
        PaymentTransaction last = PaymentTransaction.parse(raw);
        List<PaymentOutput> change = new ArrayList<>(last.outputs());
        boolean same = plan.outputs().stream().allMatch(change::remove);
        if (!same || change.size() > 1) {
            throw new PaymentRefusedException("transaction " + last.txid() + " does not pay what is planned");
        }
        long rate = Math.max(rate(plan.feeRate()), fees.relayRate());
        long step = fees.replacementStep();
        long leastChange = fees.leastOutput();
        int lastBytes = last.bytes();
        int bytes = lastBytes + (change.isEmpty() ? OUTPUT_BYTES : 0);
        long value = last.outputValue() + fee;
        CoinSelection more = null;
        List<TxOutPoint> added = List.of();
        while (true) {
            long least = Math.max(fee, fee * bytes / lastBytes) + step * bytes / 1_000 + 1;
            long wanted = Math.max(Math.max(least, fee + fee / 4), rate * bytes / 1_000);
            long limit =
                    plan.maxFeeRate() == 0 ? plan.maxFee() : Math.min(plan.maxFee(), feeAt(plan.maxFeeRate(), bytes));
            long dearest = Math.min(wanted, limit);
            if (dearest < least) {
                throw new PaymentTooDearException(
                        "the replacement needs a fee of " + least + " base units, more than the " + limit
                                + " allowed; raise " + (limit == plan.maxFee() ? "maxFee" : "maxFeeRate"));
            }
            long left = value - plan.total() - dearest;
            if (left >= leastChange || (left >= 0 && dearest + left <= plan.maxFee())) {
                List<PaymentOutput> rest = left < leastChange ? List.of() : List.of(change(change, left));
                List<TxOutPoint> inputs = new ArrayList<>(last.inputs());
                inputs.addAll(added);
                long paid = rest.isEmpty() ? dearest + left : dearest;
                return lockAndSign(new FundedPlan(inputs, plan.outputs(), rest, paid), added)
                        .orElseThrow(TransactionMaker::coinsTaken);
            }
            more = more == null ? new CoinSelection(rpc.unspent()) : more;
            more.takeOne();
            added = more.inputs();
            value = last.outputValue() + fee + more.value();
            bytes += CoinSelection.INPUT_BYTES;
        }
    }

    /** Saturates, because a configured limit may be arbitrarily high. */
    private static long feeAt(long unitsPerKilobyte, int bytes) {
        return Math.min(unitsPerKilobyte, Long.MAX_VALUE / bytes) * bytes / 1_000;
    }

    private static WalletException coinsTaken() {
        return new WalletException(
                Reason.REFUSED, "somebody else has taken the coins meanwhile; nothing was sent, try again");
    }

    private PaymentOutput change(List<PaymentOutput> before, long amount) {
        byte[] script = before.isEmpty()
                ? changeAddress.get().orElseThrow(this::noChangeAddress).script()
                : before.get(0).script();
        return new PaymentOutput(script, amount);
    }

    private WalletException noChangeAddress() {
        return new WalletException(
                Reason.REFUSED,
                rpc.name() + " did not issue a change address; allow getrawchangeaddress in its"
                        + " rpcwhitelist, or unlock the wallet and run keypoolrefill");
    }

    /**
     * @param added coins of it that are not locked yet
     * @return empty when one of them is somebody else's by now: another program may use the same wallet
     */
    private Optional<PreparedTransaction> lockAndSign(FundedPlan funded, List<TxOutPoint> added) {
        boolean areLocked = false;
        try {
            areLocked = locks.take(added);
            return areLocked ? Optional.of(sign(funded)) : Optional.empty();
        } catch (RuntimeException | Error e) {
            if (areLocked || e instanceof WalletException) { // without an answer they may be
                release(added, e);
            }
            throw e;
        }
    }

    private void release(List<TxOutPoint> inputs, Throwable cause) {
        try {
            locks.unlock(inputs);
        } catch (RpcException | WalletException e) {
            cause.addSuppressed(e);
        }
    }

    private PreparedTransaction sign(FundedPlan funded) {
        String unsigned = Hex.encode(PaymentTransaction.serialise(funded.inputs(), funded.allOutputs()));
        String method = rpc.abilities().sign();
        JsonNode answer = keys.whileUnlocked(() -> rpc.call(method, unsigned));
        if (!answer.path("complete").asBoolean(false)) {
            String why = answer.path("errors").path(0).path("error").asText("no reason given");
            throw new WalletException(Reason.REFUSED, rpc.name() + " cannot sign for all coins of the payment: " + why);
        }
        byte[] raw = rpc.bytes(method, answer.path("hex"));
        PaymentTransaction signed = rpc.transaction(method, raw);
        if (!signed.inputs().equals(funded.inputs()) || !signed.outputs().equals(funded.allOutputs())) {
            throw rpc.nonsense(method, "another transaction than it was given");
        }
        rpc.requireId(raw, signed.txid());
        requireRelay(signed, raw, funded.fee());
        return new PreparedTransaction(
                signed.txid(),
                raw,
                signed.inputs(),
                funded.payments(),
                funded.change().stream().mapToLong(PaymentOutput::amount).sum(),
                funded.fee(),
                signed.weight());
    }

    /**
     * What no node would pass on must not be written down as a payment. The daemon is asked before anything is sent; for
     * an older one, which cannot be asked, the rules that a payment could break are looked at here.
     *
     * @param raw the signed transaction
     * @param fee that it pays, base units
     * @throws WalletException when it would not be passed on
     */
    private void requireRelay(PaymentTransaction signed, byte[] raw, long fee) {
        String reason = rpc.abilities().judges() ? askRelay(raw) : judgeRelay(signed, fee);
        if (reason.isEmpty()) {
            return;
        }
        String message = rpc.name() + " would not pass the payment on: " + reason;
        if (reason.contains(FEE_TOO_LOW)) { // whoever is paid
            throw new WalletException(Reason.REFUSED, message + "; offer a higher fee rate");
        }
        if (FEE_TOO_HIGH.stream().anyMatch(reason::contains)) {
            throw new PaymentTooDearException(message + "; wait for lower fees, or set a lower feeRate");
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

    private String askRelay(byte[] raw) {
        JsonNode verdict =
                rpc.call("testmempoolaccept", List.of(Hex.encode(raw))).path(0);
        return verdict.path("allowed").asBoolean(false)
                ? ""
                : verdict.path("reject-reason").asText("no reason given");
    }

    /** The coins were there when they were locked, and the daemon verified the scripts when it signed. */
    private String judgeRelay(PaymentTransaction signed, long fee) {
        if (signed.weight() >= PaymentPlanner.MAX_WEIGHT) {
            return "tx-size";
        }
        long least = fees.leastOutput();
        if (signed.outputs().stream().mapToLong(PaymentOutput::amount).anyMatch(amount -> amount < least)) {
            return "dust, less than " + least;
        }
        return fee * 1_000 < fees.relayRate() * signed.bytes() ? "min relay " + FEE_TOO_LOW : "";
    }

    /** What the node says of fees and of the smallest outputs. What it does not say, or not to our user, has a usual value. */
    private final class FeeRules {
        /** The greatest that any supported node asks for by default. */
        private static final long DEFAULT_STEP = 10_000;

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

    /**
     * Lets the wallet use its keys for one call. An encrypted wallet is unlocked just before, for at most ten seconds, and
     * locked straight after, whatever happened; one that its owner had unlocked is locked then, too.
     */
    private final class KeyUnlock {
        /** Should we die in between, the wallet locks itself. */
        static final int SECONDS = 10;

        private static final Logger LOG = LoggerFactory.getLogger(CoreWallet.class);

        <T> T whileUnlocked(Supplier<T> call) {
            if (!unlock()) {
                return call.get();
            }
            try {
                return call.get();
            } finally {
                lock();
            }
        }

        /** False when there is nothing to unlock. */
        private boolean unlock() {
            if (passphrase == null) {
                return false;
            }
            char[] secret = passphrase.get();
            try {
                rpc.call("walletpassphrase", new String(secret), SECONDS);
                return true;
            } catch (RpcException e) {
                if (e.code() == WalletErrors.WRONG_ENCRYPTION_STATE) {
                    return false; // not encrypted
                }
                throw e;
            } catch (WalletException e) {
                lock(); // no answer: perhaps it is open
                throw e;
            } finally {
                Arrays.fill(secret, '\0');
            }
        }

        private void lock() {
            try {
                rpc.call("walletlock");
            } catch (RpcException | WalletException e) {
                LOG.warn("the wallet could not be locked, it locks itself within {} s: {}", SECONDS, e.getMessage());
            }
        }
    }
}
