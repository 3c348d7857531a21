package io.otedama.stratum.transport;

/** Receives the lines of one connection, on its event loop. */
public interface LineSink {
    /**
     * Returns whether the sink accepts another line. If not, the rest stays undecoded until {@link LineDecoder#resume}.
     */
    boolean isReady();

    /**
     * Receives one non-empty line without its terminator.
     *
     * @param line a buffer shared by all connections of the loop; valid only during the call
     * @param length the number of valid bytes in {@code line}
     */
    void onLine(byte[] line, int length);
}
