package io.otedama.stratum.v2.message;

/**
 * The values of {@code SetupConnection.protocol}, which select a Stratum V2 subprotocol, and the number of the only
 * existing protocol version.
 */
public final class Protocol {
    public static final int MINING = 0;
    public static final int JOB_DECLARATION = 1;
    public static final int TEMPLATE_DISTRIBUTION = 2;

    /** The version of all three subprotocols. */
    public static final int VERSION = 2;

    private Protocol() {}
}
