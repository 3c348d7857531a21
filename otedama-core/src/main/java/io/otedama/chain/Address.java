package io.otedama.chain;

import io.otedama.annotation.Internal;
import io.otedama.error.AddressException;
import io.otedama.error.ConfigurationException;
import java.util.Optional;
import java.util.function.Predicate;

/** A validated address on one network, with the output script that pays it. Immutable. */
public final class Address {
    static final int HASH_BYTES = 20;

    private final String text;
    private final byte[] script;
    private final Network network;

    private Address(String text, byte[] script, Network network) {
        this.text = text;
        this.network = network;
        this.script = script;
    }

    /**
     * Parses a Base58Check, Bech32, Bech32m or CashAddr address.
     *
     * @throws AddressException if it is invalid or belongs to another network
     */
    public static Address parse(String text, Network network) {
        Notation notation = Notation.of(network);
        if (text.isEmpty()) {
            throw new AddressException("the payout address is empty" + notation.addressAdvice(text));
        }
        try {
            return new Address(text, decode(text, notation), network);
        } catch (IllegalArgumentException e) {
            throw new AddressException(
                    "address " + sanitised(text) + " " + e.getMessage() + notation.addressAdvice(text));
        }
    }

    /**
     * Like {@link #parse}, for the value of a setting.
     *
     * @throws ConfigurationException naming that key, if the address is invalid
     */
    @Internal
    public static Address ofSetting(String key, String text, Network network) {
        try {
            return parse(text, network);
        } catch (AddressException e) {
            throw new ConfigurationException(
                    key, String.valueOf(e.getMessage()), "Use a valid " + network.name() + " address");
        }
    }

    /** Returns the address of an output script in {@linkplain #canonical canonical form}; empty if it has none. */
    public static Optional<Address> ofScript(byte[] script, Network network) {
        return Notation.of(network).addresses().encode(script).map(text -> new Address(text, script.clone(), network));
    }

    /** Returns whether the text is a valid address on the network. */
    public static boolean isValid(String text, Network network) {
        return tryParse(text, network).isPresent();
    }

    /** Like {@link #parse}, but returns empty instead of throwing. */
    public static Optional<Address> tryParse(String text, Network network) {
        return text.isEmpty() || firstUnprintable(text) >= 0
                ? Optional.empty()
                : Notation.of(network).addresses().tryDecode(text).map(script -> new Address(text, script, network));
    }

    /** Returns a test for the networks on which a client's word is an address. It decodes the word once, and is not thread-safe. */
    @Internal
    public static Predicate<Network> validityOf(String word) {
        if (firstUnprintable(word) >= 0) {
            return network -> false;
        }
        AddressDecoder decoder = new AddressDecoder(word);
        return network -> network.rules().family() == null
                ? decoder.script(network).value().isPresent()
                : isMeantFor(word, network) && isValid(word, network);
    }

    /**
     * Explains why the text is not an address on any {@linkplain Network#known() known network}, as a predicate such as
     * "is empty". Returns empty if it is valid on at least one.
     */
    public static Optional<String> fault(String text) {
        if (text.isEmpty()) {
            return Optional.of("is empty");
        }
        if (Network.known().stream().anyMatch(network -> isValid(text, network))) {
            return Optional.empty();
        }
        Notation notation = Network.known().stream()
                .map(Notation::of)
                .filter(candidate -> candidate.canExplain(text))
                .reduce((earlier, later) -> later)
                .orElseThrow();
        try {
            decode(text, notation);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether the text, valid or not, has the prefix and approximate length of an address on the network. */
    @Internal
    public static boolean isMeantFor(String text, Network network) {
        return Notation.of(network).addresses().resembles(text);
    }

    /** Returns a copy of the output script (scriptPubKey), or of the payee of a family's {@link AddressFormat}. */
    public byte[] script() {
        return script.clone();
    }

    /**
     * Returns the canonical spelling: lower case for segwit, the network's current version byte for P2SH, and CashAddr
     * without prefix on Bitcoin Cash. Two addresses on a network have the same canonical form exactly if they have the
     * same script.
     */
    public String canonical() {
        return Notation.of(network).addresses().encode(script).orElse("");
    }

    @Override
    public String toString() {
        return text;
    }

    /** @throws IllegalArgumentException with a predicate that says what is wrong with the text */
    private static byte[] decode(String text, Notation notation) {
        int unprintable = firstUnprintable(text);
        if (unprintable >= 0) {
            throw new IllegalArgumentException(
                    "is not valid: character " + (unprintable + 1) + " is a space or not printable ASCII");
        }
        return notation.addresses().decode(text);
    }

    /** Returns -1 if every character could be part of an address. */
    private static int firstUnprintable(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) <= ' ' || text.charAt(i) > '~') {
                return i;
            }
        }
        return -1;
    }

    /** Shortens and sanitises untrusted input for logs. */
    private static String sanitised(String text) {
        String cut = text.length() > Bech32.MAX_CHARS ? text.substring(0, Bech32.MAX_CHARS) + "…" : text;
        return cut.replaceAll("[^!-~…]", "?");
    }
}
