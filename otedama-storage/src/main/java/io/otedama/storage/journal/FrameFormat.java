package io.otedama.storage.journal;

import java.nio.ByteBuffer;

/**
 * How frames lie in a segment, by the format version of the segment's header. Each version that was ever released stays
 * here. An instance belongs to one reader or writer.
 *
 * <p>Version 2 has the frames of version 1. It says that older segments may be archives, which version 1 would take for deleted.
 *
 * <p>Version 3 has them too. It says that the books may go by rules which the versions before it do not know: they cannot all tell that
 * from a record. So no record is ever added to a segment of an older version.
 */
interface FrameFormat {
    int NEWEST = 3;

    /** Answer of {@link #check} for bytes that are no frame. */
    int BROKEN = 0;

    static boolean isKnown(int version) {
        return version >= 1 && version <= NEWEST;
    }

    static FrameFormat of(Segment segment) {
        if (isKnown(segment.version())) {
            return new FrameFormatV1(segment.salt());
        }
        throw new IllegalArgumentException("no journal format " + segment.version());
    }

    /**
     * Looks for a frame.
     *
     * @param bytes little-endian
     * @param view a duplicate of {@code bytes}, whose position and limit this call moves
     * @param at where the frame begins
     * @param end where what was read of the file ends
     * @return length of the whole, valid frame; or {@link #BROKEN}; or the negative number of bytes that it takes to say
     */
    int check(ByteBuffer bytes, ByteBuffer view, int at, int end);

    /** Distance of the record from the beginning of its frame. */
    int recordOffset();

    long sequence(ByteBuffer bytes, int at);

    /** Sequence up to which everything was forced when the frame was written; at least the frame's own for a close. */
    long forced(ByteBuffer bytes, int at);

    /** A frame that marks a clean close and is no record. */
    boolean isClose(ByteBuffer bytes, int at);
}
