package io.otedama.chain;

import io.otedama.error.AddressException;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ByteArrays;
import java.util.Arrays;
import java.util.Optional;

/** A validated address on one network, with the output script that pays it. Immutable. */
public final class Address {
    static final int HASH_BYTES = 20;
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
     * Parses a Base58Check, Bech32, Bech32m or CashAddr address.
     *
     * @throws AddressException if it is invalid or belongs to another network
     */
    public static Address parse(String text, Network network) {
        return new Address(text, new AddressDecoder(text, network).script(), network);
    }

    /**
     * Like {@link #parse}, for the value of a setting.
     *
     * @throws ConfigurationException naming that key, if the address is invalid
     */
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
        String text = write(script, network);
        return text.isEmpty() ? Optional.empty() : Optional.of(new Address(text, script.clone(), network));
    }

    /** Returns whether the text is a valid address on the network. */
    public static boolean isValid(String text, Network network) {
        return tryParse(text, network).isPresent();
    }

    /** Like {@link #parse}, but returns empty instead of throwing. */
    public static Optional<Address> tryParse(String text, Network network) {
        try {
            return Optional.of(parse(text, network));
        } catch (AddressException e) {
            return Optional.empty();
        }
    }

    /**
     * Explains why the text is not an address on any {@linkplain Network#known() known network}, as a predicate such as
     * "is empty". Returns empty if it is valid on at least one.
     */
    public static Optional<String> fault(String text) {
        if (text.isEmpty()) {
            return Optional.of("is empty");
        }
        String fault = "";
        for (Network network : Network.known()) {
            AddressDecoder decoder = new AddressDecoder(text, network);
            try {
                decoder.script();
                return Optional.empty();
            } catch (AddressException e) {
                if (network.rules().family() == null || decoder.resemblesAddress()) {
                    fault = decoder.fault();
                }
            }
        }
        return Optional.of(fault);
    }

    /** Returns whether the text, valid or not, has the prefix and approximate length of an address on the network. */
    public static boolean isMeantFor(String text, Network network) {
        return new AddressDecoder(text, network).resemblesAddress();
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
        return write(script, network);
    }

    @Override
    public String toString() {
        return text;
    }

    /** Empty when no address of the network has this script. */
    private static String write(byte[] script, Network network) {
        Optional<AddressFormat> format = network.addressFormat();
        if (format.isPresent()) {
            return format.get().encode(script).orElse("");
        }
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
