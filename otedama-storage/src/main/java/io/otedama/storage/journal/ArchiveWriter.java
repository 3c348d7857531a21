package io.otedama.storage.journal;

import io.otedama.internal.CheckedFile;
import io.otedama.spi.RecordView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.Deflater;

/** Compresses the records of a journal segment into an archive, block by block. Not thread-safe. */
final class ArchiveWriter implements AutoCloseable {
    /**
     * The size of a block header. Its fields, by byte offset: 0, CRC32C of the rest of the block; 4, compressed size;
     * 8, uncompressed size; 12, record count; 16, first sequence (8 bytes).
     */
    static final int BLOCK_HEADER_BYTES = 24;

    static final int MAX_BLOCK_RECORDS = 1 << 16;

    /** The maximum block size. A header that claims more is invalid. */
    static final int MAX_BLOCK_BYTES = 8 << 20;

    private static final int INITIAL_BUFFER_BYTES = 1 << 16;
    private static final int FULL_BLOCK_BYTES = MAX_BLOCK_BYTES / 2;

    private final JournalFile file;
    private final Segment segment;
    private final ArchiveColumns columns = new ArchiveColumns();
    private final RecordView record = new RecordView();
    private final Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);

    private byte[] compressed = new byte[INITIAL_BUFFER_BYTES];
    private long position = ArchiveHeader.BYTES;
    private long nextSequence;
    private int recordsInBlock;
    private long firstMillis;
    private long lastMillis;
    private long shares;

    ArchiveWriter(JournalFile file, Segment segment) {
        this.file = file;
        this.segment = segment;
        this.nextSequence = segment.first();
    }

    /** Appends the next record. */
    void add(ByteBuffer bytes, int offset) throws IOException {
        lastMillis = record.wrap(bytes, offset).epochMillis();
        firstMillis = nextSequence == segment.first() ? lastMillis : firstMillis;
        shares += columns.add(bytes, offset) ? 1 : 0;
        nextSequence++;
        recordsInBlock++;
        if (recordsInBlock == MAX_BLOCK_RECORDS || columns.size() >= FULL_BLOCK_BYTES) {
            flushBlock();
        }
    }

    private void flushBlock() throws IOException {
        byte[] block = columns.drainBlock();
        int length = BLOCK_HEADER_BYTES + compress(block);
        ByteBuffer bytes = ByteBuffer.wrap(compressed, 0, length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putInt(4, length - BLOCK_HEADER_BYTES).putInt(8, block.length).putInt(12, recordsInBlock);
        bytes.putLong(16, nextSequence - recordsInBlock);
        bytes.putInt(0, CheckedFile.crc(bytes.slice(Integer.BYTES, length - Integer.BYTES)));
        file.write(bytes, position);
        position += length;
        recordsInBlock = 0;
    }

    private int compress(byte[] block) {
        deflater.reset();
        deflater.setInput(block);
        deflater.finish();
        int length = 0;
        while (!deflater.finished()) {
            int offset = BLOCK_HEADER_BYTES + length;
            if (offset == compressed.length) {
                compressed = Arrays.copyOf(compressed, 2 * offset);
            }
            length += deflater.deflate(compressed, offset, compressed.length - offset);
        }
        return length;
    }

    /** Writes the last block and the header, and fsyncs the file. */
    void finish() throws IOException {
        if (recordsInBlock > 0) {
            flushBlock();
        }
        long others = nextSequence - segment.first() - shares;
        file.write(new ArchiveHeader(segment, nextSequence - 1, firstMillis, lastMillis, shares, others).encode(), 0);
        file.force();
    }

    @Override
    public void close() throws IOException {
        deflater.end();
        file.close();
    }
}
