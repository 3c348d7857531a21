package io.otedama.node.regtest;

import static io.otedama.node.regtest.rpc.RpcError.badParameterIf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.Hex;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcArguments;
import io.otedama.node.regtest.rpc.RpcError;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Funds a transaction as {@code fundrawtransaction} does: adds the wallet's UTXOs, largest first, and a change output
 * until the outputs and the fee are covered. Single-use. Guarded by the chain's lock.
 */
final class Funding {
    private static final long DEFAULT_SATS_PER_KILOBYTE = 10_000;
    private static final int INPUT_BYTES = 59; // the virtual size of a hash lock input
    private static final int INPUT_BYTES_WITHOUT_SEGWIT = 110;
    private static final int CHANGE_BYTES = 43;
    private static final long DUST = 330;
    private static final Set<String> OPTIONS = Set.of(
            "add_inputs",
            "changeAddress",
            "changePosition",
            "change_type",
            "conf_target",
            "estimate_mode",
            "feeRate",
            "fee_rate",
            "includeWatching",
            "include_unsafe",
            "lockUnspents",
            "replaceable",
            "subtractFeeFromOutputs");
    private static final Set<String> LEGACY_OPTIONS = Set.of(
            "changeAddress",
            "changePosition",
            "feeRate",
            "includeWatching",
            "lockUnspents",
            "reserveChangeKey",
            "subtractFeeFromOutputs");

    private final ChainState state;

    private final JsonNode options;
    private final List<TxInput> inputs = new ArrayList<>();
    private final List<TxOutput> outputs = new ArrayList<>();
    private long inputValue;

    Funding(ChainState state, JsonNode options) {
        this.state = state;
        this.options = options;
    }

    /** Funds the transaction and returns the RPC result. */
    ObjectNode fund(RegtestTransaction raw) {
        checkOptions();
        outputs.addAll(raw.outputs());
        raw.inputs().forEach(this::addInput);
        List<Integer> feePayerIndexes = new ArrayList<>();
        options.path("subtractFeeFromOutputs").forEach(index -> feePayerIndexes.add(index.asInt(-1)));
        List<RegtestWallet.Spendable> coins = new ArrayList<>(state.wallet().unlocked());
        coins.removeIf(
                coin -> inputs.stream().anyMatch(input -> input.previous().equals(coin.outPoint())));
        coins.sort(Comparator.comparingLong(coin -> -coin.coin().value()));
        long targetValue = raw.outputValue();
        while (inputValue < targetValue + (feePayerIndexes.isEmpty() ? fee(raw, 0) : 0)) {
            if (coins.isEmpty() || !options.path("add_inputs").asBoolean(true)) {
                throw new RpcError(RpcError.WALLET, "Insufficient funds");
            }
            RegtestWallet.Spendable coin = coins.remove(0);
            inputs.add(TxInput.unsigned(coin.outPoint()));
            inputValue += coin.coin().value();
        }
        return finish(raw, feePayerIndexes);
    }

    /** Returns the options that this chain's daemon supports. */
    static Set<String> supportedOptions(Consensus consensus) {
        return consensus.isLegacy() ? LEGACY_OPTIONS : OPTIONS;
    }

    private void checkOptions() {
        Set<String> supported = supportedOptions(state.consensus());
        options.fieldNames().forEachRemaining(name -> {
            if (!supported.contains(name)) {
                throw new RpcError(RpcError.WRONG_TYPE, "Unexpected key " + name);
            }
        });
        badParameterIf(
                options.has("feeRate") && options.has("fee_rate"),
                "Cannot specify both fee_rate (sat/vB) and feeRate (BTC/kvB)");
        badParameterIf(
                options.has("changeAddress") && options.has("change_type"),
                "Cannot specify both change address and address type options");
    }

    private ObjectNode finish(RegtestTransaction raw, List<Integer> feePayerIndexes) {
        long fee = fee(raw, CHANGE_BYTES);
        long change = inputValue - raw.outputValue() - (feePayerIndexes.isEmpty() ? fee : 0);
        long dust = state.consensus().isLegacy() ? RelayRules.LEGACY_SOFT_DUST : DUST;
        int position = -1;
        long surplus = inputValue - raw.outputValue();
        subtractFee(change >= dust ? fee : Math.max(0, fee(raw, 0) - surplus), feePayerIndexes);
        if (state.consensus().isLegacy()) {
            checkLegacyRules(dust);
        }
        if (change >= dust) {
            position = options.path("changePosition").asInt(outputs.size());
            badParameterIf(position < 0 || position > outputs.size(), "changePosition out of bounds");
            outputs.add(position, new TxOutput(change, changeScript()));
        }
        RegtestTransaction funded = new RegtestTransaction(raw.version(), inputs, outputs, raw.lockTime());
        if (options.path("lockUnspents").asBoolean(false)) {
            inputs.forEach(input -> state.wallet().lock(input.previous()));
        }
        return Json.object()
                .put("hex", Hex.encode(funded.sharedBytes()))
                .put("fee", Json.coins(inputValue - funded.outputValue()))
                .put("changepos", position);
    }

    /** Applies the dust and fee rules that a legacy wallet enforces itself. */
    private void checkLegacyRules(long dust) {
        if (outputs.stream().anyMatch(output -> output.value() < dust)) {
            throw new RpcError(RpcError.WALLET, "Transaction amount too small");
        }
        if (satsPerKilobyte() < RelayRules.LEGACY_FEE_PER_KILOBYTE) {
            throw new RpcError(RpcError.WALLET, "Transaction too large for fee policy");
        }
    }

    /** Splits the fee equally among the paying outputs; the first one also pays the remainder. */
    private void subtractFee(long fee, List<Integer> feePayerIndexes) {
        for (int i = 0; i < feePayerIndexes.size(); i++) {
            int index = feePayerIndexes.get(i);
            badParameterIf(index < 0 || index >= outputs.size(), "Invalid parameter, value out of bounds: " + index);
            TxOutput output = outputs.get(index);
            long value = output.value() - fee / feePayerIndexes.size() - (i == 0 ? fee % feePayerIndexes.size() : 0);
            if (value < 0) {
                throw new RpcError(RpcError.WALLET, "The transaction amount is too small to pay the fee");
            }
            outputs.set(index, new TxOutput(value, output.script()));
        }
    }

    private void addInput(TxInput input) {
        String notFoundMessage = "Unable to find UTXO for external input";
        Coin coin = RpcError.requireFound(state.mempool().find(input.previous()), RpcError.WALLET, notFoundMessage);
        inputs.add(input);
        inputValue += coin.value();
    }

    private long fee(RegtestTransaction raw, int extraBytes) {
        int rawBytes = new RegtestTransaction(raw.version(), List.of(), raw.outputs(), 0).baseBytes();
        int inputBytes = state.consensus().segwit() ? INPUT_BYTES : INPUT_BYTES_WITHOUT_SEGWIT;
        long bytes = rawBytes + (long) inputs.size() * inputBytes + extraBytes + 2;
        return (bytes * satsPerKilobyte() + 999) / 1_000;
    }

    private long satsPerKilobyte() {
        if (options.has("feeRate")) {
            return Json.baseUnits(options.path("feeRate"));
        }
        if (options.has("fee_rate")) {
            return new BigDecimal(options.path("fee_rate").asText())
                    .movePointRight(3)
                    .setScale(0, RoundingMode.UP)
                    .longValueExact();
        }
        return DEFAULT_SATS_PER_KILOBYTE;
    }

    private byte[] changeScript() {
        String address = options.path("changeAddress").asText("");
        return address.isEmpty()
                ? state.newKey().outputScript()
                : RpcArguments.script(
                        address,
                        state.consensus().network(),
                        RpcError.UNKNOWN_KEY,
                        "Change address must be a valid bitcoin address");
    }
}
