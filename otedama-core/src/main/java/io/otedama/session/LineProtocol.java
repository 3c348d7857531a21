package io.otedama.session;

/**
 * A coin family's miner protocol with one text message per line. The Stratum server supplies sockets, TLS, the PROXY
 * protocol, line and rate limits and the guard, so an implementation only parses and formats messages. Thread-safe.
 */
@FunctionalInterface
public interface LineProtocol {
    /** Starts the dialog with a miner that has just connected. */
    LineDialog open(MinerLink link);
}
