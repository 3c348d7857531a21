package io.otedama.stratum.client;

/** The outcome of submitting a share. */
public enum SubmitOutcome {
    /** The server accepted the share. */
    ACCEPTED,
    /** The server rejected the share, with an error code. */
    REJECTED,
    /** The share was sent, but the connection closed before the response. It may or may not have been credited. */
    CONNECTION_LOST,
    /** The share was sent, but no response arrived within the reply timeout. */
    TIMED_OUT,
    /** Never sent: no connection, a job of a former connection, or too many submits outstanding. */
    NOT_SENT
}
