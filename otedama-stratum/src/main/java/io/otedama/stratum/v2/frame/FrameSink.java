package io.otedama.stratum.v2.frame;

/** Receives the decoded frames of one connection, in order, on its event loop. */
public interface FrameSink {
    /**
     * Returns whether the sink accepts another frame. If not, the rest stays unread until {@link FrameDecoder#resume}.
     * A sink that has closed its connection also returns false.
     */
    boolean isReady();

    /**
     * Receives one frame, whether or not its extension is known.
     *
     * @param extensionType the first two bytes of the header, including the channel bit; see
     *     {@link FrameHeader#extensionId} and {@link FrameHeader#CHANNEL_BIT}
     * @param payload a buffer that may also hold other bytes; valid only during the call
     * @param length the payload length starting at {@code offset}, from 0 to the decoder's limit
     */
    void onFrame(int extensionType, int messageType, byte[] payload, int offset, int length);

    /** Reports that the stream can no longer be decoded. No more frames follow, and the connection must be closed. */
    void onFrameError(FrameException error);
}
