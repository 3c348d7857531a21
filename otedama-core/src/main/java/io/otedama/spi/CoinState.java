package io.otedama.spi;

/**
 * The serialised ledger of a current or former merge-mined coin, as stored in a {@link LedgerSnapshot}.
 *
 * @param chain the chain's name
 * @param ticker the ticker that miners use to give their address on that chain
 * @param format the version of {@code state}; unsupported versions are not read
 * @param state the serialised ledger; shared, so do not modify it
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared with equals.
public record CoinState(String chain, String ticker, int format, byte[] state) {}
