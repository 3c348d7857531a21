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
    private final ByteBuffer blockHeader =
            ByteBuffer.allocate(ArchiveWriter.BLOCK_HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private ArchiveColumns.@Nullable Reader records;
    private long position = ArchiveHeader.BYTES;
    private long blockOffset = position;
    private long next;
    private int remainingInBlock;

    /** @param name the file name to use in messages */
    ArchiveReader(JournalFile file, String name) throws IOException {
        this.file = file;
        this.name = name;
        header = ArchiveHeader.read(file, name);
        next = header.segment().first();
    }

    @Override
    public long skipTowards(long sequence) throws IOException {
        while (remainingInBlock == 0 && next <= header.last()) {
            readBlockHeader();
            if (next + recordCount() > sequence) {
                break;
            }
            next += recordCount();
            position += ArchiveWriter.BLOCK_HEADER_BYTES + compressedBytes();
        }
        return next;
    }

    @Override
    public long skipShares() throws IOException {
        long before = next;
        while (next <= header.last()) {
            int skipped = currentBlock(false).skipShares(remainingInBlock);
            remainingInBlock -= skipped;
            next += skipped;
            if (remainingInBlock > 0) {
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
        ArchiveColumns.Reader blockReader = currentBlock(true);
        try {
            blockReader.next(record);
        } catch (RuntimeException e) { // Malformed input can cause any unchecked exception in the decoder.
            throw damaged("record " + next + " cannot be decoded: " + e);
        }
        remainingInBlock--;
        next++;
        return true;
    }

    /** Returns the reader of the block that contains the next record, loading the block if necessary. */
    private ArchiveColumns.Reader currentBlock(boolean withShares) throws IOException {
        return remainingInBlock == 0 || records == null ? readBlock(withShares) : records;
    }

    private int compressedBytes() {
        return blockHeader.getInt(4);
    }

    private int blockBytes() {
        return blockHeader.getInt(8);
    }

    private int recordCount() {
        return blockHeader.getInt(12);
    }

    private void readBlockHeader() throws IOException {
        blockOffset = position;
        boolean complete = file.read(blockHeader.clear(), position) == ArchiveWriter.BLOCK_HEADER_BYTES;
        if (!complete
                || blockHeader.getLong(16) != next
                || recordCount() < 1
                || recordCount() > header.last() - next + 1
                || isInvalidLength(compressedBytes())
                || isInvalidLength(blockBytes())) {
            throw damaged("no block of the archive begins with record " + next);
        }
    }

    private static boolean isInvalidLength(int bytes) {
        return bytes < 1 || bytes > ArchiveWriter.MAX_BLOCK_BYTES;
    }

    /**
     * Reads, verifies and decompresses the next block.
     *
     * @param withShares if false, only the columns before the share columns are decompressed
     */
    private ArchiveColumns.Reader readBlock(boolean withShares) throws IOException {
        readBlockHeader();
        ByteBuffer compressed = ByteBuffer.allocate(compressedBytes());
        int read = file.read(compressed, position + ArchiveWriter.BLOCK_HEADER_BYTES);
        CRC32C crc = new CRC32C();
        crc.update(blockHeader.array(), Integer.BYTES, ArchiveWriter.BLOCK_HEADER_BYTES - Integer.BYTES);
        crc.update(compressed.array());
        if (read < compressedBytes() || blockHeader.getInt(0) != (int) crc.getValue()) {
            throw damaged("the checksum of the block does not match");
        }
        records = new ArchiveColumns.Reader(decompress(compressed.array(), withShares), next);
        position += ArchiveWriter.BLOCK_HEADER_BYTES + compressedBytes();
        remainingInBlock = recordCount();
        return records;
    }

    private byte[] decompress(byte[] compressed, boolean withShares) {
        byte[] uncompressed = new byte[blockBytes()];
        Inflater inflater = new Inflater(true);
        try {
            inflater.setInput(compressed);
            if (withShares) {
                decompress(inflater, uncompressed, 0, uncompressed.length);
            } else {
                int lengths = Math.min(ArchiveColumns.LENGTHS_BYTES, uncompressed.length);
                decompress(inflater, uncompressed, 0, lengths);
                decompress(
                        inflater,
                        uncompressed,
                        lengths,
                        Math.min(ArchiveColumns.sharesOffset(uncompressed), uncompressed.length));
            }
            return uncompressed;
        } catch (DataFormatException e) {
            throw damaged("the block cannot be decompressed: " + e.getMessage());
        } finally {
            inflater.end();
        }
    }

    private void decompress(Inflater inflater, byte[] uncompressed, int from, int to) throws DataFormatException {
        int length = from;
        while (length < to && !inflater.finished() && !inflater.needsInput()) {
            length += inflater.inflate(uncompressed, length, to - length);
        }
        if (length < to) {
            throw damaged("the block ends after " + length + " of " + uncompressed.length + " bytes");
        }
    }

    private JournalDamagedException damaged(String problem) {
        return new JournalDamagedException(name, blockOffset, problem);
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
