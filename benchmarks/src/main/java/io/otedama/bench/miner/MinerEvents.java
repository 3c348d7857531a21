package io.otedama.bench.miner;

/** What a {@link MinerConnection} tells its miner; on the event loop. */
public interface MinerEvents {
    /** The server has taken the miner in. */
    default void onReady() {}

    /**
     * A job came.
     *
     * @param previousBlock its hash, as people write it
     */
    default void onNotice(String previousBlock) {}

    /**
     * The answer to a submit, once for each id.
     *
     * @param code 0: accepted; else the server's error code, for Stratum V2 that of Stratum V1 for the same reason
     */
    void onReply(long id, int code, String message);

    /** All that one read has brought has been told; what is submitted now goes out in one write. */
    default void onReadComplete() {}

    /** The end of the connection, exactly once. */
    default void onClosed(String why) {}
}
