package io.otedama.chain;

import static io.otedama.internal.ConfigChecks.require;

import io.otedama.internal.ByteArrays;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decodes a Bitcoin-like address into its output script. Base58Check and CashAddr yield P2PKH or P2SH scripts; Bech32 and
 * Bech32m yield witness programs (BIP 141, 173, 350). Input is never trimmed or repaired. Each error says what is
 * wrong, and names the network on which the address would be valid.
 *
 * <p>Only witness programs that can be owned today are accepted: version 0 with 20 or 32 bytes, and version 1 with
 * 32. Other versions are reserved for future soft forks. On Litecoin some already have a meaning that is forbidden
 * in a coinbase, so paying one would invalidate the block for everybody.
 */
final class AddressDecoder {
    /** Prefixes of Litecoin's confidential (MWEB) addresses, which no coinbase can pay. */
    private static final List<String> MWEB_PREFIXES = List.of("ltcmweb1", "tmweb1");

    /** No address of any network is shorter. */
    private static final int MIN_CHARS = 25;

    /** A version byte, a hash and a checksum take at most this many digits. */
    private static final int MAX_BASE58_CHARS = 35;

    private static final int MAX_WITNESS_VERSION = 16;

    /** The highest witness version with spending rules: taproot. */
    private static final int MAX_SPENDABLE_WITNESS_VERSION = 1;

    private final String text;
    private final String lower;
    private final Network network;

    /** A rejection whose message can follow the address in a sentence, such as "belongs to litecoin". */
    private static final class Rejection extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        Rejection(String predicate) {
            super(predicate);
        }
    }

    AddressDecoder(String text, Network network) {
        this.text = text;
        this.lower = text.toLowerCase(Locale.ROOT);
        this.network = network;
    }

    /**
     * Returns whether the text looks like a Base58 address with this version byte, whose first two characters fall
     * within a narrow range.
     */
    private boolean resemblesBase58(int version) {
        String min = base58(version, 0);
        String max = base58(version, 0xff);
        return text.length() >= MIN_CHARS
                && text.length() >= min.length() - 1
                && text.length() <= max.length() + 1
                && text.substring(0, 2).compareTo(min.substring(0, 2)) >= 0
                && text.substring(0, 2).compareTo(max.substring(0, 2)) <= 0;
    }

    /** Returns whether the text has the prefix and approximate length of an address on the network. */
    boolean resemblesAddress() {
        return (hasPrefixOf(network) && text.length() >= MIN_CHARS)
                || resemblesBase58(network.p2pkhVersion())
                || network.p2shVersions().stream().anyMatch(this::resemblesBase58);
    }

    /** Returns the output script, or throws as {@link AddressFormat#decode} does. */
    byte[] script() {
        if (MWEB_PREFIXES.stream().anyMatch(lower::startsWith)) {
            throw new Rejection("is a Litecoin MWEB address, which a coinbase cannot pay");
        }
        try {
            // Check Base58 first, because such an address can start with what looks like a prefix.
            byte[] payload = text.length() > MAX_BASE58_CHARS ? new byte[0] : base58PayloadOrEmpty();
            if (payload.length > 0) {
                return base58Script(payload);
            }
            if (hasPrefixOf(network)) {
                return witnessScript(network);
            }
            if (CashAddress.resembles(lower, network)) {
                return cashScript(network);
            }
            List<Network> others = knownNetworksWhere(this::hasPrefixOf);
            if (!others.isEmpty()) {
                witnessScript(others.get(0));
                throw wrongNetwork(others);
            }
            others = knownNetworksWhere(other -> CashAddress.isValid(text, other));
            if (!others.isEmpty()) {
                throw wrongNetwork(others);
            }
            return base58Script(base58Payload());
        } catch (Rejection e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new Rejection("is not valid: " + e.getMessage());
        }
    }

    private byte[] base58PayloadOrEmpty() {
        try {
            return base58Payload();
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    private byte[] base58Payload() {
        require(text.length() <= Bech32.MAX_CHARS, "it has more than " + Bech32.MAX_CHARS + " characters");
        return Base58.decodeChecked(text);
    }

    private byte[] cashScript(Network network) {
        byte[] payload = CashAddress.decode(text, network.rules().cashaddrPrefix());
        return hashScript(payload[0] != 0, hashOf(payload));
    }

    private byte[] witnessScript(Network network) {
        Bech32.Decoded decoded = Bech32.decode(text);
        if (!decoded.prefix().equals(network.bech32Prefix())) {
            throw new IllegalArgumentException("its prefix is '" + decoded.prefix() + "'");
        }
        require(decoded.digits().length != 0, "it has no witness program");
        int version = decoded.digits()[0];
        byte[] program = Bech32.toBytes(decoded.digits(), 1);
        checkWitness(version, program.length, decoded.variant());
        return ByteArrays.concat(
                new byte[] {(byte) (version == 0 ? 0 : 0x50 + version), (byte) program.length}, program);
    }

    private static void checkWitness(int version, int programBytes, Bech32.Variant variant) {
        if (version > MAX_WITNESS_VERSION) {
            throw new IllegalArgumentException("its witness version " + version + " does not exist");
        }
        Bech32.Variant needed = version == 0 ? Bech32.Variant.BECH32 : Bech32.Variant.BECH32M;
        if (variant != needed) {
            throw new IllegalArgumentException(
                    "witness version " + version + " needs a " + needed + " checksum, this one is " + variant);
        }
        if (version > MAX_SPENDABLE_WITNESS_VERSION) {
            throw new IllegalArgumentException(
                    "witness version " + version + " is not defined yet, so coins sent there would not be secure");
        }
        boolean fits = programBytes == 32 || (version == 0 && programBytes == Address.HASH_BYTES);
        if (!fits) {
            throw new IllegalArgumentException(
                    "its program of " + programBytes + " bytes does not fit witness version " + version);
        }
    }

    private byte[] base58Script(byte[] payload) {
        if (payload.length != 1 + Address.HASH_BYTES) {
            throw new IllegalArgumentException("it holds " + payload.length + " bytes instead of 21");
        }
        int version = payload[0] & 0xff;
        Predicate<Network> hasVersion =
                n -> version == n.p2pkhVersion() || n.p2shVersions().contains(version);
        if (hasVersion.test(network)) {
            return hashScript(version != network.p2pkhVersion(), hashOf(payload));
        }
        List<Network> others = knownNetworksWhere(hasVersion);
        if (!others.isEmpty()) {
            throw wrongNetwork(others);
        }
        throw new Rejection("belongs to an unknown network (version byte 0x" + Integer.toHexString(version) + ")");
    }

    private static byte[] hashOf(byte[] payload) {
        return Arrays.copyOfRange(payload, 1, 1 + Address.HASH_BYTES);
    }

    /** Returns the P2SH or P2PKH script that pays to a hash. */
    static byte[] hashScript(boolean isScriptHash, byte[] hash) {
        return ByteArrays.concat(
                Hex.decode(isScriptHash ? "a914" : "76a914"), hash, Hex.decode(isScriptHash ? "87" : "88ac"));
    }

    private boolean hasPrefixOf(Network n) {
        return !n.bech32Prefix().isEmpty() && lower.startsWith(n.bech32Prefix() + "1");
    }

    private static List<Network> knownNetworksWhere(Predicate<Network> condition) {
        return Network.known().stream().filter(condition).toList();
    }

    /**
     * Creates the error for an address of another network. Many chains share Bitcoin's version bytes, so this names the
     * networks of the pool's own coin if any matches.
     */
    private Rejection wrongNetwork(List<Network> others) {
        List<Network> sameCoin = others.stream()
                .filter(other -> coin(other).equals(coin(network)))
                .toList();
        List<Network> likely = sameCoin.isEmpty() ? others.stream().limit(2).toList() : sameCoin;
        return new Rejection("belongs to " + likely.stream().map(Network::name).collect(Collectors.joining(" or ")));
    }

    private static String coin(Network network) {
        return network.name().replaceFirst("-(?:regtest|signet|testnet\\d*)$", "");
    }

    /** Returns the address of a hash whose bytes all have the same value. */
    private static String base58(int version, int fillByte) {
        byte[] payload = new byte[1 + Address.HASH_BYTES];
        Arrays.fill(payload, (byte) fillByte);
        payload[0] = (byte) version;
        return Base58.encodeChecked(payload);
    }
}
