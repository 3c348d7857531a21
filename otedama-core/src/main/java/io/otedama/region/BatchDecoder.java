package io.otedama.region;

import io.otedama.chain.Amount;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.internal.ByteArrays;
import io.otedama.region.BatchEntry.JobPrice;
import io.otedama.region.BatchEntry.Login;
import io.otedama.spi.Owner;
import io.otedama.spi.RegionBatchRecord.Reward;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads what a {@link BatchEncoder} wrote. It checks every value before anything is journaled, because a record that the
 * ledger cannot apply would stop the main pool at every start.
 */
final class BatchDecoder {
    /** A share of 2^96 hashes is far beyond any network's difficulty, and far from overflowing the ledger's sums. */
    private static final int MAX_WORK_BITS = 96;

    private final ByteBuffer in;
    private final JournalRange range;
    private final List<Login> logins = new ArrayList<>();
    private final List<JobPrice> prices = new ArrayList<>();
    private final List<JobTarget> targets = new ArrayList<>();
    private final List<BatchEntry> entries = new ArrayList<>();
    private long lastSequence;

    /** @param blocks how many blocks such a share is worth */
    private record JobTarget(ShareTarget target, int bits, double blocks) {}

    private BatchDecoder(byte[] bytes, JournalRange range) {
        this.in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        this.range = range;
        this.lastSequence = range.first() - 1;
    }

    /** Returns the entries in journal order, or throws an unchecked exception if any is invalid. */
    static List<BatchEntry> decode(byte[] bytes, JournalRange range) {
        BatchDecoder decoder = new BatchDecoder(bytes, range);
        while (decoder.in.hasRemaining()) {
            decoder.readEntry(decoder.in.get());
        }
        return decoder.entries;
    }

    private void readEntry(byte type) {
        switch (type) {
            case BatchEncoder.WORKER -> logins.add(readLogin());
            case BatchEncoder.PRICE -> prices.add(new JobPrice(readHeight(), new Reward(readAmount(), readAmount())));
            case BatchEncoder.TARGET -> targets.add(readTarget());
            case BatchEncoder.SHARE, BatchEncoder.BLOCK_SHARE ->
                entries.add(readShare(type == BatchEncoder.BLOCK_SHARE));
            case BatchEncoder.BEST_SHARE ->
                entries.add(new BatchEntry.BestShare(readSequence(), logins.get(in.getShort()), readDifficulty()));
            case BatchEncoder.BLOCK -> entries.add(readBlock());
            default -> throw new IllegalArgumentException("unknown entry type " + type);
        }
        require(entries.size() <= BatchEncoder.MAX_ENTRIES, "too many entries");
    }

    private Login readLogin() {
        boolean isRegistered = in.get() != 0;
        String name = readText();
        int prefix = Byte.toUnsignedInt(in.get());
        require(!name.isEmpty(), "a worker has no name");
        return new Login(name, Owner.of(prefix > 0 ? name.substring(0, prefix) : readText()), isRegistered);
    }

    private JobTarget readTarget() {
        Work work = new Work(in.getLong(), in.getLong());
        Difficulty difficulty = readDifficulty();
        int bits = in.getInt();
        BigInteger hashes = work.toBigInteger();
        require(hashes.signum() > 0 && hashes.bitLength() <= MAX_WORK_BITS, "a share's work is out of range");
        double blocks = hashes.doubleValue()
                / Work.of(Target.ofCompact(bits)).toBigInteger().doubleValue();
        require(blocks <= Short.MAX_VALUE, "a share is far above the network difficulty");
        return new JobTarget(new ShareTarget(difficulty, Target.ofExpectedHashes(hashes), work), bits, blocks);
    }

    private BatchEntry readShare(boolean isBlock) {
        long sequence = readSequence();
        Login login = logins.get(in.getShort());
        JobPrice price = prices.get(Byte.toUnsignedInt(in.get()));
        JobTarget target = targets.get(in.getShort());
        double value =
                target.blocks * (price.reward().subsidy() + price.reward().fees());
        return new BatchEntry.Share(
                sequence, login, price, target.target, target.bits, isBlock, ByteArrays.take(in, Hash256.BYTES), value);
    }

    private BatchEntry readBlock() {
        long sequence = readSequence();
        int finder = in.getShort();
        return new BatchEntry.Block(
                sequence,
                finder < 0 ? null : logins.get(finder),
                readText(),
                Hash256.ofInternal(ByteArrays.take(in, Hash256.BYTES)),
                readHeight(),
                readAmount(),
                in.get() != 0);
    }

    private long readSequence() {
        long sequence = range.first() + in.getInt();
        require(sequence > lastSequence && sequence <= range.last(), "an entry is out of order");
        lastSequence = sequence;
        return sequence;
    }

    private Difficulty readDifficulty() {
        return Difficulty.of(BigDecimal.valueOf(in.getLong(), in.getInt()));
    }

    private int readHeight() {
        int height = in.getInt();
        require(height >= 0, "a height is negative");
        return height;
    }

    private long readAmount() {
        long amount = in.getLong();
        require(amount >= 0 && amount <= Amount.MAX_UNITS, "an amount is out of range");
        return amount;
    }

    private String readText() {
        byte[] ascii = ByteArrays.take(in, Byte.toUnsignedInt(in.get()));
        for (byte character : ascii) {
            require(character >= ' ' && character <= '~', "a name is not printable");
        }
        return new String(ascii, StandardCharsets.US_ASCII);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
