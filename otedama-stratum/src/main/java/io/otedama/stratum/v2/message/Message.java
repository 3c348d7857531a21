package io.otedama.stratum.v2.message;

import io.otedama.stratum.v2.frame.FrameWriter;

/**
 * A Stratum V2 message: a record whose components are its fields, in the order of the specification. U32 fields are
 * {@code long}s from 0 to 2^32-1, U64 fields are unsigned {@code long}s, and an absent OPTION is {@link
 * FrameWriter#ABSENT}. Arrays are not copied.
 */
public interface Message {
    /**
     * Appends this message as a frame. Messages that are sent for every share or job override this to avoid reflection.
     *
     * @throws IllegalArgumentException if a field is longer than the specification allows
     */
    default void encode(FrameWriter out) {
        Layout.of(getClass()).write(this, out);
    }
}
