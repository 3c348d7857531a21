package io.otedama.stratum.v2.message;

/**
 * Values of {@code error_code}, spelled as in the reference implementation. A code that several requests use is listed
 * under the first. Unknown codes from a peer are only logged.
 */
public final class ErrorCodes {
    // ---- setup

    public static final String UNSUPPORTED_FEATURE_FLAGS = "unsupported-feature-flags";
    public static final String UNSUPPORTED_PROTOCOL = "unsupported-protocol";
    public static final String PROTOCOL_VERSION_MISMATCH = "protocol-version-mismatch";
    public static final String MISSING_DECLARE_TX_DATA_FLAG = "missing-declare-tx-data-flag";

    // ---- open channel

    public static final String STANDARD_CHANNELS_NOT_SUPPORTED_FOR_CUSTOM_WORK =
            "standard-channels-not-supported-for-custom-work";
    public static final String EXTENDED_CHANNELS_NOT_SUPPORTED_FOR_STANDARD_JOBS =
            "extended-channels-not-supported-for-standard-jobs";
    public static final String INVALID_NOMINAL_HASHRATE = "invalid-nominal-hashrate";
    public static final String MIN_EXTRANONCE_SIZE_TOO_LARGE = "min-extranonce-size-too-large";
    public static final String UNKNOWN_USER = "unknown-user";

    // ---- update and submit

    public static final String INVALID_CHANNEL_ID = "invalid-channel-id";
    public static final String INVALID_SHARE = "invalid-share";
    public static final String STALE_SHARE = "stale-share";
    public static final String INVALID_JOB_ID = "invalid-job-id";
    public static final String DIFFICULTY_TOO_LOW = "difficulty-too-low";
    public static final String DUPLICATE_SHARE = "duplicate-share";
    public static final String BAD_EXTRANONCE_SIZE = "bad-extranonce-size";
    public static final String VERSION_ROLLING_NOT_ALLOWED = "version-rolling-not-allowed";
    public static final String INVALID_NON_ROLLABLE_VERSION_BIT = "invalid-non-rollable-version-bit";

    // ---- custom job

    public static final String JD_NOT_SUPPORTED = "jd-not-supported";
    public static final String INVALID_MINING_JOB_TOKEN = "invalid-mining-job-token";
    public static final String STALE_CHAIN_TIP = "stale-chain-tip";
    public static final String INVALID_COINBASE_TX = "invalid-coinbase-tx";

    // ---- declare

    public static final String MISSING_TXS = "missing-txs";
    public static final String INTERNAL_ERROR = "internal-error";
    public static final String INVALID_JOB = "invalid-job";

    private ErrorCodes() {}
}
