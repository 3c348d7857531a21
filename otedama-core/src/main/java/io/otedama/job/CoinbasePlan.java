package io.otedama.job;

import io.otedama.chain.CompactSize;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.spi.CoinbaseSplitSource.Output;
import io.otedama.spi.JobVariant;
import java.util.Arrays;

/**
 * A job's coinbase for one client class (miner firmware with a given coinbase size limit), complete except for the
 * recipient of the remaining reward: the pool, or the miner in solo mode. Immutable, so any thread may finish it.
 *
 * <p>The first output pays the remaining reward, which is the coinbase value minus all other outputs. It is omitted if
 * that amount is 0 and there are other outputs. It is followed by the direct payouts to miners (the split), then the
 * outputs that the template requires, and finally the witness commitment.
 */
final class CoinbasePlan {
    private final ClientClass clientClass;
    private final CoinbaseFrame frame;
    private final long splitId;
    private final int count;

    /** The first {@code count} outputs of the split, serialised. */
    private final byte[] outputs;

    private final long remainder;

    /**
     * Takes the split's outputs in order, up to the first that does not fit.
     *
     * @throws IllegalArgumentException if the split exceeds the reward or has an invalid output
     */
    CoinbasePlan(ClientClass clientClass, CoinbaseFrame frame, CoinbaseSplit split, int budgetBytes) {
        this.clientClass = clientClass;
        this.frame = frame;
        this.splitId = split.splitId();
        CoinbaseRoom room = new CoinbaseRoom(budgetBytes);
        CoinbaseBytes out = new CoinbaseBytes(256);
        int fitting = 0;
        long paid = 0;
        for (Output output : split.outputs()) {
            if (!room.take(output.script())) {
                break; // This output and all later ones stay in the remainder, so no value is lost.
            }
            check(output);
            paid = Math.addExact(paid, output.value());
            out.writeOutput(output.value(), output.script());
            fitting++;
        }
        this.count = fitting;
        this.outputs = out.toByteArray();
        this.remainder = frame.value() - paid;
        if (remainder < 0) {
            throw new IllegalArgumentException("coinbase split " + splitId + " pays " + paid + " of " + frame.value()
                    + " base units: its outputs exceed the block reward");
        }
    }

    private void check(Output output) {
        if (output.value() <= 0) {
            throw new IllegalArgumentException("coinbase split " + splitId + " pays " + output.value()
                    + " base units in one output, but every output must be positive");
        }
        if (WitnessCommitment.hasPrefix(output.script())) {
            throw new IllegalArgumentException(
                    "coinbase split " + splitId + " has an output that nodes would mistake for a witness commitment");
        }
    }

    /** Returns whether both plans pay the same outputs of the same split. */
    boolean hasSameOutputs(CoinbasePlan other) {
        return splitId == other.splitId && Arrays.equals(outputs, other.outputs);
    }

    /**
     * Completes the coinbase by paying the remainder to a script. The same owner always yields the same bytes.
     *
     * @param owner the account; empty for the pool
     */
    JobVariant payRemainderTo(String owner, byte[] script) {
        boolean hasRemainderOutput = remainder > 0 || count == 0;
        CoinbaseBytes out = new CoinbaseBytes(256 + outputs.length);
        out.writeBytes(frame.scriptTail());
        out.writeInt(CoinbaseFrame.SEQUENCE);
        CompactSize.write(
                out,
                (hasRemainderOutput ? 1L : 0L) + count + frame.requiredOutputs().size());
        if (hasRemainderOutput) {
            out.writeOutput(remainder, script);
        }
        out.writeBytes(outputs);
        frame.requiredOutputs().forEach(output -> out.writeOutput(output.value(), output.script()));
        out.writeBytes(frame.trailer());
        JobVariant variant = new JobVariant(clientClass, owner, splitId, frame.prefix(), out.toByteArray());
        CoinbaseAudit.assertSum(
                variant.coinbaseSuffix(), frame.scriptTail().length, frame.totalValue(), frame.trailer().length);
        CoinbaseAudit.assertSize(variant, frame.extranonceBytes());
        return variant;
    }
}
