package io.otedama.signer;

/** A notification for the signer's operator. It does not pass through the pool, which could suppress it. */
public record SignerNotice(Kind kind, String message) {
    public enum Kind {
        STARTED,
        REFUSED,
        UNDIVIDED,
        POOL_OFFLINE,
        UNSIGNED_SEND,
        FAILING,
        DAILY_REPORT
    }
}
