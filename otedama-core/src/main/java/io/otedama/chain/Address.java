package io.otedama.chain;

import io.otedama.error.AddressException;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ByteArrays;
import java.util.Arrays;
import java.util.Optional;

/** An address of one network and the output script that pays it. */
public final class Address {
    private static final int HASH_BYTES = 20;
    private static final byte OP_HASH160 = (byte) 0xa9;
    private static final int OP_1 = 0x51;
    private static final int OP_16 = 0x60;

    private final String text;
    private final byte[] script;
    private final Network network;

    private Address(String text, byte[] script, Network network) {
        this.text = text;
        this.network = network;
        this.script = script;
    }

    /**
     * Parses base58check, bech32 or bech32m.
     *
     * @throws AddressException when it is invalid or of another network
     */
    public static Address parse(String text, Network network) {
        return new Address(text, AddressDecoder.script(text, network), network);
    }

    /**
     * As {@link #parse}, of a text that stands in a setting.
     *
     * @throws ConfigurationException naming that key
     */
    public static Address ofSetting(String key, String text, Network network) {
        try {
            return parse(text, network);
        } catch (AddressException e) {
            throw new ConfigurationException(
                    key, String.valueOf(e.getMessage()), "Give an address of " + network.name());
        }
    }

    /** The address that pays to an output script, in its {@linkplain #canonical one spelling}; empty when there is none. */
    public static Optional<Address> ofScript(byte[] script, Network network) {
        String text = write(script, network);
        return text.isEmpty() ? Optional.empty() : Optional.of(new Address(text, script.clone(), network));
    }

    /** Whether it is one of that network. */
    public static boolean isValid(String text, Network network) {
        return tryParse(text, network).isPresent();
    }

    /** As {@link #parse}; empty when it is none of that network. */
    public static Optional<Address> tryParse(String text, Network network) {
        try {
            return Optional.of(parse(text, network));
        } catch (AddressException e) {
            return Optional.empty();
        }
    }

    /**
     * What is wrong with a text that is no address of any {@linkplain Network#known() network built in}, as the end of a sentence
     * about it; empty when it is an address of at least one of them.
     */
    public static Optional<String> fault(String text) {
        return AddressDecoder.fault(text);
    }

    /** Whether a text was probably meant as an address of that network: it begins like one and is about as long, valid or not. */
    public static boolean isMeantFor(String text, Network network) {
        return AddressDecoder.isMeantFor(text, network);
    }

    /** A copy of the output script (scriptPubKey). */
    public byte[] script() {
        return script.clone();
    }

    /**
     * The one spelling of this address: witness addresses in lower case, pay-to-script-hash with the network's current
     * version byte, those of Bitcoin Cash in their newer form without prefix.
     * Two addresses of a network have the same exactly when they have the same script.
     */
    public String canonical() {
        return write(script, network);
    }

    @Override
    public String toString() {
        return text;
    }

    /** Empty when no address of the network has this script. */
    private static String write(byte[] script, Network network) {
        boolean ofScript = script.length > 0 && script[0] == OP_HASH160;
        int from = Math.min(script.length, ofScript ? 2 : 3);
        byte[] hash = Arrays.copyOfRange(script, from, from + HASH_BYTES);
        if (Arrays.equals(script, hashScript(ofScript, hash))) {
            return write(ofScript, hash, network);
        }
        int op = script.length < 4 || script.length > 42 || script[1] != script.length - 2 ? -1 : script[0] & 0xff;
        boolean witness = op == 0 || (op >= OP_1 && op <= OP_16);
        if (!witness || network.bech32Prefix().isEmpty()) {
            return "";
        }
        byte[] program = Bech32.toDigits(Arrays.copyOfRange(script, 2, script.length));
        byte[] digits = ByteArrays.concat(new byte[] {(byte) (op == 0 ? 0 : op - OP_1 + 1)}, program);
        return Bech32.encode(network.bech32Prefix(), digits, op == 0 ? Bech32.Variant.BECH32 : Bech32.Variant.BECH32M);
    }

    /** The script that pays to the hash of a key, or of a script. */
    static byte[] hashScript(boolean ofScript, byte[] hash) {
        return ByteArrays.concat(Hex.decode(ofScript ? "a914" : "76a914"), hash, Hex.decode(ofScript ? "87" : "88ac"));
    }

    private static String write(boolean ofScript, byte[] hash, Network network) {
        String prefix = network.rules().cashaddrPrefix();
        int version = ofScript ? network.p2shVersions().get(0) : network.p2pkhVersion();
        return prefix.isEmpty()
                ? Base58.encodeChecked(ByteArrays.concat(new byte[] {(byte) version}, hash))
                : CashAddress.encode(prefix, ofScript, hash);
    }
}
