package io.otedama.stratum;

/** Whether the clients of a port encrypt with TLS ({@code stratum+ssl}). */
public enum TlsUse {
    /** TLS connections are rejected. */
    OFF,
    /** TLS is optional: the server accepts it if it has a certificate, and also accepts plain text. */
    ALLOWED,
    /** Connections without TLS are rejected. */
    REQUIRED
}
