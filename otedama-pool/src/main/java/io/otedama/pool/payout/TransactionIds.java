package io.otedama.pool.payout;

import io.otedama.chain.Hash256;
import io.otedama.error.ConfigurationException;
import java.util.List;

/** Reads which transactions a command is about. */
final class TransactionIds {
    private TransactionIds() {}

    /** Empty for {@code all}. */
    static List<Hash256> parse(String text) {
        return text.equals("all") ? List.of() : List.of(read(text, ", or all."));
    }

    /** A single one. */
    static Hash256 one(String text) {
        return read(text, "");
    }

    private static Hash256 read(String text, String alternative) {
        try {
            return Hash256.ofDisplay(text);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(
                    "TXID", "'" + text + "' is no transaction id", "Use 64 hexadecimal digits" + alternative);
        }
    }
}
