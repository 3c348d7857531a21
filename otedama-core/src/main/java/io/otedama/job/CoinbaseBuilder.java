package io.otedama.job;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.CoinbaseHeight;
import io.otedama.chain.CompactSize;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.Coinbases;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.spi.CoinbaseSplitSource.Output;
import io.otedama.spi.Owner;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds a job's coinbase transactions, serialised without witness and split around the extranonce. The resulting
 * {@link CoinbasePlan}s leave open who receives the remainder of the reward. Job thread only.
 *
 * <p>A coinbase consists of the version, one input with the null outpoint and the sequence number {@code fffffffe}, the
 * outputs (see {@link CoinbasePlan}), a lock time of the block height minus 1 and, on the few chains that require one,
 * an extra payload. The input script contains, in this order:
 *
 * <ul>
 *   <li>the block height (BIP 34);
 *   <li>the template's {@code coinbaseaux} bytes;
 *   <li>a push of the merged-mining commitment;
 *   <li>one push of the boot number (8 bytes, big-endian), the job number (4 bytes, big-endian), extranonce1 and
 *       extranonce2;
 *   <li>a push of the pool's tag.
 * </ul>
 *
 * <p>Version 2, the sequence and the lock time match the coinbase of Bitcoin Core 30 and later (ready for BIP 54).
 */
final class CoinbaseBuilder {
    /** The longest tag that always fits. With merged mining it may be truncated. */
    static final int MAX_TAG_BYTES = 40;

    static final int BOOT_AND_JOB_BYTES = 12;
    private static final int WITNESS_WEIGHT = 2 + 34; // The marker, the flag and one witness item of 32 bytes.

    private final ExtranonceLayout layout;
    private final byte[] tag;
    private final CoinbaseSplitSource splits;
    private final int remainderBytes;

    CoinbaseBuilder(ExtranonceLayout layout, byte[] poolScript, String tag, CoinbaseSplitSource splits) {
        this.layout = layout;
        this.tag = tag.getBytes(StandardCharsets.US_ASCII);
        this.splits = splits;
        int ownerBytes = splits.perOwner() ? CoinbaseBytes.outputSize(new byte[Owner.MAX_SCRIPT_BYTES]) : 0;
        this.remainderBytes = Math.max(ownerBytes, CoinbaseBytes.outputSize(poolScript));
    }

    /**
     * Plans a coinbase for every client class that can hold the mandatory outputs, smallest first. Classes with
     * identical outputs share the plan of the smallest.
     *
     * @param merged the merged-mining commitment for the script; empty if there is none
     * @throws IllegalArgumentException if no valid coinbase can be built
     */
    List<CoinbasePlan> plan(BlockTemplate template, byte @Nullable [] commitment, byte[] merged, long boot, long job) {
        CoinbaseFrame frame = frame(template, commitment, merged, boot, job);
        List<CoinbasePlan> plans = new ArrayList<>();
        int minBytes = frame.minBytes(remainderBytes);
        for (ClientClass clientClass : ClientClass.all()) {
            int budgetBytes = budgetBytes(template, clientClass, frame.fixedBytes() + remainderBytes);
            // Call the source even for a class that is skipped: it detects the start of a job by the smallest class.
            CoinbaseSplit split = splits.split(template.coinbaseValue(), clientClass, budgetBytes);
            if (minBytes > clientClass.maxCoinbaseBytes()) {
                continue;
            }
            int freedBytes = replacesRemainder(split, template.coinbaseValue()) ? remainderBytes : 0;
            CoinbasePlan plan = new CoinbasePlan(clientClass, frame, split, budgetBytes + freedBytes);
            if (plans.isEmpty() || !plans.get(plans.size() - 1).hasSameOutputs(plan)) {
                plans.add(plan);
            }
        }
        if (plans.isEmpty()) {
            throw new IllegalArgumentException("template " + template.height() + " requires a coinbase of " + minBytes
                    + " bytes, which exceeds the limit of every supported miner firmware");
        }
        return plans;
    }

    /** Returns whether the split is a single output of the whole reward, which replaces the remainder output. */
    private static boolean replacesRemainder(CoinbaseSplit split, long value) {
        return split.outputs().size() == 1 && split.outputs().get(0).value() == value;
    }

    private CoinbaseFrame frame(
            BlockTemplate template, byte @Nullable [] commitment, byte[] merged, long boot, long job) {
        byte[] scriptHead = scriptHead(template, merged, boot, job);
        int widest = Math.max(layout.totalSize(), layout.extranonce1Size() + WideCoinbase.EXTRANONCE2_BYTES);
        int room = Coinbases.MAX_SCRIPT_BYTES - scriptHead.length - widest - 1;
        byte[] scriptTail = push(merged.length > 0 && room < tag.length ? Arrays.copyOf(tag, Math.max(0, room)) : tag);
        int scriptBytes = scriptHead.length + layout.totalSize() + scriptTail.length;
        if (scriptBytes > Coinbases.MAX_SCRIPT_BYTES) {
            throw new IllegalArgumentException("coinbase script of " + scriptBytes + " bytes exceeds "
                    + Coinbases.MAX_SCRIPT_BYTES + ": the node's coinbaseaux takes " + template.coinbaseAux().length
                    + " of those bytes, so use a shorter tag");
        }
        byte[] prefix =
                Coinbases.prefix(template.coinbaseVersion(), scriptHead, layout.totalSize() + scriptTail.length);
        return new CoinbaseFrame(
                prefix,
                layout.totalSize(),
                scriptTail,
                template.coinbaseValue(),
                requiredOutputs(template, commitment),
                trailer(template));
    }

    private static List<Output> requiredOutputs(BlockTemplate template, byte @Nullable [] commitment) {
        List<Output> outputs = new ArrayList<>();
        template.requiredPayments().forEach(payment -> outputs.add(new Output(payment.script(), payment.value())));
        template.requiredOutputs().forEach(script -> outputs.add(new Output(script, 0)));
        if (commitment != null) {
            outputs.add(new Output(commitment, 0));
        }
        return outputs;
    }

    private static byte[] trailer(BlockTemplate template) {
        CoinbaseBytes trailer = new CoinbaseBytes(4);
        trailer.writeInt(template.height() - 1);
        if (template.coinbasePayload().length > 0) {
            CompactSize.write(trailer, template.coinbasePayload().length);
            trailer.writeBytes(template.coinbasePayload());
        }
        return trailer.toByteArray();
    }

    /**
     * Returns the bytes available for split outputs, given the block weight limit and the firmware's coinbase size
     * limit.
     */
    private static int budgetBytes(BlockTemplate template, ClientClass clientClass, int reserved) {
        long headerWeight = 4L * (80 + CompactSize.size(template.transactions().size() + 1));
        long coinbaseWeight = WITNESS_WEIGHT + 4L * (reserved + WideCoinbase.EXTRANONCE2_BYTES);
        long free = template.weightLimit() - template.transactionWeight() - headerWeight - coinbaseWeight;
        if (free < 0) {
            throw new IllegalArgumentException("template " + template.height()
                    + " leaves no weight for a coinbase: raise the node's blockreservedweight, or lower its"
                    + " blockmaxweight");
        }
        return (int) Math.max(0, Math.min(free / 4, clientClass.maxCoinbaseBytes() - reserved));
    }

    private byte[] scriptHead(BlockTemplate template, byte[] merged, long boot, long job) {
        ByteArrayOutputStream script = new ByteArrayOutputStream();
        script.writeBytes(CoinbaseHeight.write(template.height()));
        script.writeBytes(template.coinbaseAux());
        // The commitment precedes the extranonce, so that miners receive it in one piece.
        script.writeBytes(push(merged));
        script.write(BOOT_AND_JOB_BYTES + layout.totalSize()); // One push of at most 28 bytes.
        script.writeBytes(ByteBuffer.allocate(BOOT_AND_JOB_BYTES)
                .putLong(boot)
                .putInt((int) job)
                .array());
        return script.toByteArray();
    }

    private static byte[] push(byte[] bytes) {
        return bytes.length == 0 ? bytes : ByteArrays.concat(new byte[] {(byte) bytes.length}, bytes);
    }
}
