package io.otedama.node.regtest;

import static io.otedama.node.regtest.RejectedException.invalidIf;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates a transaction, both without context ({@link #check}) and against the outputs that it spends. */
final class TransactionRules {
    private static final int MIN_COINBASE_SCRIPT = 2;
    private static final int MAX_COINBASE_SCRIPT = 100;
    private static final long LOCK_TIME_THRESHOLD = 500_000_000L;

    private final Consensus consensus;

    TransactionRules(Consensus consensus) {
        this.consensus = consensus;
    }

    Consensus consensus() {
        return consensus;
    }

    /** Looks up whether an output exists and is unspent. */
    interface CoinView {
        /** Returns the UTXO, or null if it does not exist or is spent. */
        @Nullable
        Coin find(OutPoint outPoint);
    }

    void check(RegtestTransaction transaction) throws RejectedException {
        invalidIf(transaction.inputs().isEmpty(), "bad-txns-vin-empty");
        invalidIf(transaction.outputs().isEmpty(), "bad-txns-vout-empty");
        invalidIf(
                (long) transaction.baseBytes() * RegtestTransaction.WITNESS_SCALE > Consensus.MAX_BLOCK_WEIGHT,
                "bad-txns-oversize");
        checkOutputs(transaction);
        checkOutPoints(transaction);
    }

    private void checkOutputs(RegtestTransaction transaction) throws RejectedException {
        long sum = 0;
        for (TxOutput output : transaction.outputs()) {
            invalidIf(output.value() < 0, "bad-txns-vout-negative");
            invalidIf(output.value() > consensus.maxMoney(), "bad-txns-vout-toolarge");
            sum += output.value();
            invalidIf(!consensus.isInMoneyRange(sum), "bad-txns-txouttotal-toolarge");
        }
    }

    private static void checkOutPoints(RegtestTransaction transaction) throws RejectedException {
        Set<OutPoint> seen = new HashSet<>();
        for (TxInput input : transaction.inputs()) {
            invalidIf(!seen.add(input.previous()), "bad-txns-inputs-duplicate");
        }
        if (transaction.isCoinbase()) {
            int length = transaction.inputs().get(0).script().length;
            invalidIf(length < MIN_COINBASE_SCRIPT || length > MAX_COINBASE_SCRIPT, "bad-cb-length");
        } else {
            invalidIf(seen.contains(OutPoint.NONE), "bad-txns-prevout-null");
        }
    }

    /**
     * Returns whether the lock time allows the transaction in a block at this height whose parent has this median time
     * past.
     */
    static boolean isFinal(RegtestTransaction transaction, int height, long medianTimePast) {
        long lockTime = Integer.toUnsignedLong(transaction.lockTime());
        boolean passed = lockTime < (lockTime < LOCK_TIME_THRESHOLD ? height : medianTimePast);
        return lockTime == 0
                || passed
                || transaction.inputs().stream().allMatch(input -> input.sequence() == TxInput.FINAL_SEQUENCE);
    }

    /**
     * Checks that every input exists and is mature, and that the inputs cover the outputs.
     *
     * @param height of the block that is to contain the transaction
     * @return the fee in base units
     */
    long checkInputs(RegtestTransaction transaction, CoinView coins, int height) throws RejectedException {
        boolean missing = transaction.inputs().stream().anyMatch(input -> coins.find(input.previous()) == null);
        invalidIf(missing, "bad-txns-inputs-missingorspent");
        long sum = 0;
        for (TxInput input : transaction.inputs()) {
            Coin coin = Objects.requireNonNull(coins.find(input.previous()));
            invalidIf(!consensus.isMature(coin, height), "bad-txns-premature-spend-of-coinbase");
            sum += coin.value();
            invalidIf(!consensus.isInMoneyRange(sum), "bad-txns-inputvalues-outofrange");
        }
        invalidIf(sum < transaction.outputValue(), "bad-txns-in-belowout");
        return sum - transaction.outputValue();
    }

    /**
     * Verifies the script of every input. Call {@link #checkInputs} first.
     *
     * @param reasonPrefix {@code block} or {@code mempool}, the prefix of Bitcoin Core's rejection reason
     */
    static void checkScripts(RegtestTransaction transaction, CoinView coins, String reasonPrefix)
            throws RejectedException {
        for (TxInput input : transaction.inputs()) {
            String scriptError = checkScript(
                    Objects.requireNonNull(coins.find(input.previous())).script(), input);
            invalidIf(!scriptError.isEmpty(), reasonPrefix + "-script-verify-flag-failed (" + scriptError + ")");
        }
    }

    private static String checkScript(byte[] outputScript, TxInput input) {
        if (Scripts.isWitnessScriptHash(outputScript)) {
            return input.script().length > 0
                    ? "Witness requires empty scriptSig"
                    : HashLock.checkWitness(outputScript, input.witness());
        }
        if (Scripts.isScriptHash(outputScript)) {
            return HashLock.checkScript(outputScript, input);
        }
        if (!Scripts.isAnyoneCanSpend(outputScript)) {
            return "Script is of a kind that this chain cannot check";
        }
        if (input.script().length > 0) {
            return "Stack size must be exactly one after execution";
        }
        return input.witness().isEmpty() ? "" : "Witness provided for non-witness script";
    }
}
