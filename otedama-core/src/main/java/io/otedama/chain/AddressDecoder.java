package io.otedama.chain;

import io.otedama.internal.ByteArrays;
import io.otedama.internal.ClientText;
import io.otedama.internal.Decoding;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a Bitcoin-like address into its output script. Base58Check and CashAddr yield P2PKH or P2SH scripts; Bech32 and
 * Bech32m yield witness programs (BIP 141, 173, 350). Input is never trimmed or repaired. Each error says what is
 * wrong, and names the network on which the address would be valid.
 *
 * <p>Only witness programs that can be owned today are accepted: version 0 with 20 or 32 bytes, and version 1 with
 * 32. Other versions are reserved for future soft forks. On Litecoin some already have a meaning that is forbidden
 * in a coinbase, so paying one would invalidate the block for everybody.
 *
 * <p>One instance serves one text on any number of networks, and throws no exception. Not thread-safe.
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

    /** By version byte. */
    private static final Map<Integer, Base58Range> BASE58_RANGES = new ConcurrentHashMap<>();

    private final String text;
    private final String lower;
    private final boolean isMweb;
    private @Nullable Decoding<byte[]> base58Payload;

    /** The lowest and highest Base58 address of a version byte, whose first two characters fall within a narrow range. */
    private record Base58Range(String min, String max) {
        static Base58Range of(int version) {
            return new Base58Range(base58(version, 0), base58(version, 0xff));
        }

        boolean resembles(String text) {
            return text.length() >= Math.max(MIN_CHARS, min.length() - 1)
                    && text.length() <= max.length() + 1
                    && start(text) >= start(min)
                    && start(text) <= start(max);
        }

        private static long start(String text) {
            return (long) text.charAt(0) << Character.SIZE | text.charAt(1);
        }
    }

    AddressDecoder(String text) {
        this.text = text;
        this.lower = ClientText.lowerCase(text);
        this.isMweb = MWEB_PREFIXES.stream().anyMatch(lower::startsWith);
    }

    private boolean resemblesBase58(int version) {
        return BASE58_RANGES.computeIfAbsent(version, Base58Range::of).resembles(text);
    }

    /** Returns whether the text has the prefix and approximate length of an address on the network. */
    boolean resemblesAddress(Network network) {
        return (hasPrefixOf(network) && text.length() >= MIN_CHARS)
                || resemblesBase58(network.p2pkhVersion())
                || network.p2shVersions().stream().anyMatch(this::resemblesBase58);
    }

    /** Decodes a printable ASCII text to its output script. A fault can follow it in a sentence, as "belongs to litecoin" does. */
    Decoding<byte[]> script(Network network) {
        if (isMweb) {
            return Decoding.failed("is a Litecoin MWEB address, which a coinbase cannot pay");
        }
        // Check Base58 first, because such an address can start with what looks like a prefix.
        if (text.length() <= MAX_BASE58_CHARS && base58Payload().value().isPresent()) {
            return base58Script(network);
        }
        if (hasPrefixOf(network)) {
            return witnessScript(network);
        }
        if (CashAddress.resembles(lower, network)) {
            return cashScript(network);
        }
        return Decoding.failed(() -> faultOfAnotherFormat(network));
    }

    private String faultOfAnotherFormat(Network network) {
        List<Network> others = knownNetworksWhere(this::hasPrefixOf);
        if (!others.isEmpty()) {
            Decoding<byte[]> script = witnessScript(others.get(0));
            return script.value().isPresent() ? wrongNetwork(network, others) : script.fault();
        }
        others = knownNetworksWhere(other -> CashAddress.isValid(text, other));
        return others.isEmpty() ? base58Script(network).fault() : wrongNetwork(network, others);
    }

    private static String invalid(String reason) {
        return "is not valid: " + reason;
    }

    private Decoding<byte[]> base58Payload() {
        if (base58Payload == null) {
            base58Payload =
                    text.length() > Bech32.MAX_CHARS ? Decoding.failed(Bech32.TOO_LONG) : Base58.payloadOf(text);
        }
        return base58Payload;
    }

    private Decoding<byte[]> cashScript(Network network) {
        return CashAddress.decode(text, network.rules().cashaddrPrefix())
                .then(payload -> Decoding.of(hashScript(payload[0] != 0, hashOf(payload))))
                .mapFault(AddressDecoder::invalid);
    }

    private Decoding<byte[]> witnessScript(Network network) {
        return Bech32.decode(text)
                .then(decoded -> witnessScript(decoded, network))
                .mapFault(AddressDecoder::invalid);
    }

    private static Decoding<byte[]> witnessScript(Bech32.Decoded decoded, Network network) {
        if (!decoded.prefix().equals(network.bech32Prefix())) {
            return Decoding.failed("its prefix is '" + decoded.prefix() + "'");
        }
        if (decoded.digits().length == 0) {
            return Decoding.failed("it has no witness program");
        }
        return Bech32.toBytes(decoded.digits(), 1)
                .then(program -> witnessScript(decoded.digits()[0], program, decoded.variant()));
    }

    private static Decoding<byte[]> witnessScript(int version, byte[] program, Bech32.Variant variant) {
        if (version > MAX_WITNESS_VERSION) {
            return Decoding.failed("its witness version " + version + " does not exist");
        }
        Bech32.Variant needed = version == 0 ? Bech32.Variant.BECH32 : Bech32.Variant.BECH32M;
        if (variant != needed) {
            return Decoding.failed(
                    "witness version " + version + " needs a " + needed + " checksum, this one is " + variant);
        }
        if (version > MAX_SPENDABLE_WITNESS_VERSION) {
            return Decoding.failed(
                    "witness version " + version + " is not defined yet, so coins sent there would not be secure");
        }
        boolean fits = program.length == 32 || (version == 0 && program.length == Address.HASH_BYTES);
        if (!fits) {
            return Decoding.failed(
                    "its program of " + program.length + " bytes does not fit witness version " + version);
        }
        return Decoding.of(ByteArrays.concat(
                new byte[] {(byte) (version == 0 ? 0 : 0x50 + version), (byte) program.length}, program));
    }

    private Decoding<byte[]> base58Script(Network network) {
        return base58Payload().mapFault(AddressDecoder::invalid).then(payload -> base58Script(payload, network));
    }

    private static Decoding<byte[]> base58Script(byte[] payload, Network network) {
        if (payload.length != 1 + Address.HASH_BYTES) {
            return Decoding.failed(() -> invalid("it holds " + payload.length + " bytes instead of 21"));
        }
        int version = payload[0] & 0xff;
        if (hasVersion(network, version)) {
            return Decoding.of(hashScript(version != network.p2pkhVersion(), hashOf(payload)));
        }
        return Decoding.failed(() -> {
            List<Network> others = knownNetworksWhere(other -> hasVersion(other, version));
            return others.isEmpty()
                    ? "belongs to an unknown network (version byte 0x" + Integer.toHexString(version) + ")"
                    : wrongNetwork(network, others);
        });
    }

    private static boolean hasVersion(Network network, int version) {
        return version == network.p2pkhVersion() || network.p2shVersions().contains(version);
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
        String prefix = n.bech32Prefix();
        return !prefix.isEmpty() && lower.startsWith(prefix) && lower.startsWith("1", prefix.length());
    }

    private static List<Network> knownNetworksWhere(Predicate<Network> condition) {
        return Network.known().stream().filter(condition).toList();
    }

    /**
     * Returns the fault of an address of another network. Many chains share Bitcoin's version bytes, so this names the
     * networks of the pool's own coin if any matches.
     */
    private static String wrongNetwork(Network network, List<Network> others) {
        List<Network> sameCoin = others.stream()
                .filter(other -> coin(other).equals(coin(network)))
                .toList();
        List<Network> likely = sameCoin.isEmpty() ? others.stream().limit(2).toList() : sameCoin;
        return "belongs to " + likely.stream().map(Network::name).collect(Collectors.joining(" or "));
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
