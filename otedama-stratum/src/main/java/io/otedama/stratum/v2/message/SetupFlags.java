package io.otedama.stratum.v2.message;

/** Bits of {@code flags} in SetupConnection and its Success; what they mean depends on protocol and direction. */
public final class SetupFlags {
    /**
     * Mining, set by the client: it cannot use extended jobs on group channels, so each standard channel gets its own
     * jobs.
     */
    public static final long REQUIRES_STANDARD_JOBS = 1;

    /** Mining, set by the client: it will send SetCustomMiningJob. */
    public static final long REQUIRES_WORK_SELECTION = 1 << 1;

    /** Mining, set by the client: it rolls the version. */
    public static final long REQUIRES_VERSION_ROLLING = 1 << 2;

    /** All flags that a mining client can set. */
    public static final long ALL_MINING_FLAGS =
            REQUIRES_STANDARD_JOBS | REQUIRES_WORK_SELECTION | REQUIRES_VERSION_ROLLING;

    /** Mining, set by the server: the version must not be rolled. Never combined with REQUIRES_VERSION_ROLLING. */
    public static final long REQUIRES_FIXED_VERSION = 1;

    /** Mining, set by the server: standard channels are not allowed. */
    public static final long REQUIRES_EXTENDED_CHANNELS = 1 << 1;

    /** Job declaration, set by the client: it declares jobs with all their transactions. */
    public static final long DECLARE_TX_DATA = 1;

    private SetupFlags() {}
}
