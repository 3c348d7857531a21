package io.otedama.storage.journal;

import io.otedama.spi.RecordView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/** Reads a compressed journal archive, yielding the records of the segment that it replaced. Not thread-safe. */
final class ArchiveReader implements RecordFile {
    private final JournalFile file;
    private final String name;
    private final ArchiveHeader header;
    private final RecordView record = new RecordView();
    private final ByteBuffer block =
            ByteBuffer.allocate(ArchiveWriter.BLOCK_HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private ArchiveColumns.@Nullable Reader records;
    private long position = ArchiveHeader.BYTES;
    private long blockOffset = position;
    private long next;
    private int left;

    /** @param name the file name to use in messages */
    ArchiveReader(JournalFile file, String name) throws IOException {
        this.file = file;
        this.name = name;
        header = ArchiveHeader.read(file, name);
        next = header.segment().first();
    }

    @Override
    public long skipTowards(long sequence) throws IOException {
        while (left == 0 && next <= header.last()) {
            readBlockHeader();
            if (next + records() > sequence) {
                break;
            }
            next += records();
            position += ArchiveWriter.BLOCK_HEADER_BYTES + packedBytes();
        }
        return next;
    }

    @Override
    public long passShares() throws IOException {
        long before = next;
        while (next <= header.last()) {
            int passed = current(false).passShares(left);
            left -= passed;
            next += passed;
            if (left > 0) {
                break;
            }
        }
        return next - before;
    }

    @Override
    public boolean next() throws IOException {
        if (next > header.last()) {
            return false;
        }
        ArchiveColumns.Reader now = current(true);
        try {
            now.next(record);
        } catch (RuntimeException e) { // Malformed input can cause any unchecked exception in the decoder.
            throw damaged("record " + next + " cannot be decoded: " + e);
        }
        left--;
        next++;
        return true;
    }

    /** Returns the reader of the block that contains the next record, loading the block if necessary. */
    private ArchiveColumns.Reader current(boolean withShares) throws IOException {
        return left == 0 || records == null ? readBlock(withShares) : records;
    }

    private int packedBytes() {
        return block.getInt(4);
    }

    private int blockBytes() {
        return block.getInt(8);
    }

    private int records() {
        return block.getInt(12);
    }

    private void readBlockHeader() throws IOException {
        blockOffset = position;
        boolean whole = file.read(block.clear(), position) == ArchiveWriter.BLOCK_HEADER_BYTES;
        if (!whole
                || block.getLong(16) != next
                || records() < 1
                || records() > header.last() - next + 1
                || isNoLength(packedBytes())
                || isNoLength(blockBytes())) {
            throw damaged("no block of the archive begins with record " + next);
        }
    }

    private static boolean isNoLength(int bytes) {
        return bytes < 1 || bytes > ArchiveWriter.MAX_BLOCK_BYTES;
    }

    /**
     * Reads, verifies and decompresses the next block.
     *
     * @param withShares if false, only the columns before the share columns are decompressed
     */
    private ArchiveColumns.Reader readBlock(boolean withShares) throws IOException {
        readBlockHeader();
        ByteBuffer packed = ByteBuffer.allocate(packedBytes());
        int read = file.read(packed, position + ArchiveWriter.BLOCK_HEADER_BYTES);
        CRC32C crc = new CRC32C();
        crc.update(block.array(), Integer.BYTES, ArchiveWriter.BLOCK_HEADER_BYTES - Integer.BYTES);
        crc.update(packed.array());
        if (read < packedBytes() || block.getInt(0) != (int) crc.getValue()) {
            throw damaged("the checksum of the block does not match");
        }
        records = new ArchiveColumns.Reader(unpack(packed.array(), withShares), next);
        position += ArchiveWriter.BLOCK_HEADER_BYTES + packedBytes();
        left = records();
        return records;
    }

    private byte[] unpack(byte[] packed, boolean withShares) {
        byte[] all = new byte[blockBytes()];
        Inflater inflater = new Inflater(true);
        try {
            inflater.setInput(packed);
            if (withShares) {
                unpack(inflater, all, 0, all.length);
            } else {
                int lengths = Math.min(ArchiveColumns.LENGTHS_BYTES, all.length);
                unpack(inflater, all, 0, lengths);
                unpack(inflater, all, lengths, Math.min(ArchiveColumns.sharesAt(all), all.length));
            }
            return all;
        } catch (DataFormatException e) {
            throw damaged("the block cannot be decompressed: " + e.getMessage());
        } finally {
            inflater.end();
        }
    }

    private void unpack(Inflater inflater, byte[] all, int from, int to) throws DataFormatException {
        int length = from;
        while (length < to && !inflater.finished() && !inflater.needsInput()) {
            length += inflater.inflate(all, length, to - length);
        }
        if (length < to) {
            throw damaged("the block ends after " + length + " of " + all.length + " bytes");
        }
    }

    private JournalDamagedException damaged(String what) {
        return new JournalDamagedException(name, blockOffset, what);
    }

    @Override
    public long sequence() {
        return next - 1;
    }

    @Override
    public RecordView record() {
        return record;
    }

    @Override
    public long offset() {
        return blockOffset;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
