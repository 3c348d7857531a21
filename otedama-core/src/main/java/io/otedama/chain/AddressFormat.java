package io.otedama.chain;

import io.otedama.annotation.Internal;
import io.otedama.internal.Calls;
import java.util.Arrays;
import java.util.Optional;

/**
 * The addresses of one network of a {@linkplain ChainFamily coin family}. {@link Address} delegates to it, and the decoded
 * payee takes the place of an output script in payments and in the journal. Implementations are thread-safe.
 */
public interface AddressFormat {
    /**
     * Decodes an address to its payee. Two texts have the same payee exactly if they pay the same recipient.
     *
     * @throws IllegalArgumentException if the text is not an address of this network; the message says why and can
     *     follow the address in a sentence, as in "has a wrong checksum"
     */
    byte[] decode(String text);

    /** Like {@link #decode}, but returns empty for an invalid text. The built-in formats do so without an exception. */
    @Internal
    default Optional<byte[]> tryDecode(String text) {
        return Calls.parsed(() -> decode(text));
    }

    /** Returns the canonical address of a payee, or empty if no address decodes to these bytes. */
    Optional<String> encode(byte[] payee);

    /** Returns whether a text looks like an address of this network, valid or not. Used to point out typing errors. */
    boolean resembles(String text);

    /** Returns whether two payees are the same apart from a note to their owner, such as a payment ID. */
    default boolean haveSameKeys(byte[] first, byte[] second) {
        return Arrays.equals(first, second);
    }

    /** Returns the maximum number of payees in one transaction. */
    default int maxPayees() {
        return Integer.MAX_VALUE;
    }

    /** Returns whether this payee must be the only one in its transaction. */
    default boolean paysAlone(byte[] payee) {
        return false;
    }
}
