package io.otedama.watch.trial;

import io.otedama.spi.FoundBlock;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TrialStatus.Verdict;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One trial block with its results.
 *
 * @param outputs the outputs of its coinbase that have a value
 * @param difference how they differ from the ledger's split; empty if they match, null if they were not compared
 */
record Trial(
        Sample sample,
        FoundBlock block,
        List<PaymentOutput> outputs,
        @Nullable String difference,
        Verdicts verdicts) {

    /** The marker, the flag and one witness item of 32 bytes, each of which weighs one unit. */
    private static final int COINBASE_WITNESS_BYTES = 2 + 34;

    private static final int WEIGHT_PER_BASE_BYTE = 4;

    /**
     * One node's response to the proposal.
     *
     * @param reason the node's words, or why it did not respond; empty if it accepted the block
     */
    record Response(String node, Verdict verdict, String reason) {}

    List<Response> responses() {
        return verdicts.responses();
    }

    boolean has(Verdict verdict) {
        return verdicts.has(verdict);
    }

    List<String> nodesWith(Verdict verdict) {
        return verdicts.nodesWith(verdict);
    }

    boolean hasWrongOutputs() {
        return difference != null && !difference.isEmpty();
    }

    /** Returns the worst result; {@code UNSUPPORTED} only if no node could judge the block. */
    Verdict verdict() {
        if (hasWrongOutputs() || verdicts.hasFailed()) {
            return Verdict.REJECTED;
        }
        for (Verdict verdict : List.of(Verdict.ACCEPTED, Verdict.INCONCLUSIVE, Verdict.UNANSWERED)) {
            if (has(verdict)) {
                return verdict;
            }
        }
        return Verdict.UNSUPPORTED;
    }

    /** Returns the block reward, in base units. */
    long value() {
        return sample.job().coinbaseValue();
    }

    /** Returns the block's weight (BIP 141). */
    long weight() {
        int witnessBytes = block.witness() ? COINBASE_WITNESS_BYTES : 0;
        return (long) WEIGHT_PER_BASE_BYTE * (block.front().length - witnessBytes)
                + witnessBytes
                + Objects.requireNonNull(sample.job().template()).transactionWeight();
    }

    /** Returns what a coinbase that was built for the share's owner pays to their script; 0 for any other coinbase. */
    long paidToOwner() {
        if (sample.solution().variant().owner().isEmpty() || !sample.owner().hasScript()) {
            return 0;
        }
        byte[] script = sample.owner().script();
        return outputs.stream()
                .filter(output -> Arrays.equals(output.script(), script))
                .mapToLong(PaymentOutput::amount)
                .sum();
    }

    /** Names the block, for messages. */
    String describe() {
        String account = sample.subject().account();
        return "the trial block at height " + block.height() + " (template of "
                + sample.job().source() + ") from " + sample.kind().describe()
                + (account.isEmpty() ? "" : ", sent by " + account);
    }
}
