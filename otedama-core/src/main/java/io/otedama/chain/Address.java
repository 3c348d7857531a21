package io.otedama.chain;

import static io.otedama.internal.ConfigChecks.require;

import io.otedama.error.AddressException;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ByteArrays;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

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
        return new Address(text, new AddressDecoder(text, network).script(), network);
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
                fault = decoder.fault;
            }
        }
        return Optional.of(fault);
    }

    /** Whether a text was probably meant as an address of that network: it begins like one and is about as long, valid or not. */
    public static boolean isMeantFor(String text, Network network) {
        AddressDecoder decoder = new AddressDecoder(text, network);
        return (decoder.hasPrefixOf(network) && text.length() >= AddressDecoder.MIN_CHARS)
                || decoder.beginsWith(network.p2pkhVersion())
                || network.p2shVersions().stream().anyMatch(decoder::beginsWith);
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
    private static byte[] hashScript(boolean ofScript, byte[] hash) {
        return ByteArrays.concat(Hex.decode(ofScript ? "a914" : "76a914"), hash, Hex.decode(ofScript ? "87" : "88ac"));
    }

    private static String write(boolean ofScript, byte[] hash, Network network) {
        String prefix = network.rules().cashaddrPrefix();
        int version = ofScript ? network.p2shVersions().get(0) : network.p2pkhVersion();
        return prefix.isEmpty()
                ? Base58.encodeChecked(ByteArrays.concat(new byte[] {(byte) version}, hash))
                : CashAddress.encode(prefix, ofScript, hash);
    }

    /**
     * Address text to output script. Base58check (a version byte and 20 bytes) and cashaddr give pay-to-pubkey-hash or
     * pay-to-script-hash; bech32 and bech32m give witness programs (BIP 141, 173, 350). Every refusal says what is wrong and what to
     * use; a text that is valid elsewhere is told where. Never trims, repairs or guesses: money goes to what was written, or nowhere.
     *
     * <p>Of witness programs only those are addresses that somebody can own today: version 0 of 20 or 32 bytes, version 1 of 32. What
     * others will mean is decided by chains that are not there yet; on Litecoin some of them mean something already that a coinbase must
     * not contain, and whoever else is paid in it would lose the block as well.
     */
    private static final class AddressDecoder {
        /** Prefixes of Litecoin's confidential (MWEB) addresses, which no coinbase can pay. */
        private static final List<String> MWEB_PREFIXES = List.of("ltcmweb1", "tmweb1");

        /** No address of any network is shorter. */
        private static final int MIN_CHARS = 25;

        private static final int MAX_WITNESS_VERSION = 16;

        /** The greatest whose coins somebody can own: taproot. */
        private static final int OWNED_WITNESS_VERSION = 1;

        private final String text;
        private final String lower;
        private final Network network;

        /** Why the text was refused, as the end of a sentence about it. */
        private String fault = "";

        private AddressDecoder(String text, Network network) {
            this.text = text;
            this.lower = text.toLowerCase(Locale.ROOT);
            this.network = network;
        }

        /** Of base58 texts with one version byte the first two characters move within narrow bounds. */
        private boolean beginsWith(int version) {
            String least = base58(version, 0);
            String most = base58(version, 0xff);
            return text.length() >= MIN_CHARS
                    && text.length() >= least.length() - 1
                    && text.length() <= most.length() + 1
                    && text.substring(0, 2).compareTo(least.substring(0, 2)) >= 0
                    && text.substring(0, 2).compareTo(most.substring(0, 2)) <= 0;
        }

        private byte[] script() {
            refuseUnprintable();
            if (MWEB_PREFIXES.stream().anyMatch(lower::startsWith)) {
                throw refusal("is a Litecoin MWEB address, which a coinbase cannot pay");
            }
            try {
                if (isBase58()) { // its beginning can look like a prefix
                    return base58Script();
                }
                if (hasPrefixOf(network)) {
                    return witnessScript(network);
                }
                if (CashAddress.looksLikeOne(lower, network)) {
                    return cashScript(network);
                }
                List<Network> others = knownWhere(this::hasPrefixOf);
                if (!others.isEmpty()) {
                    witnessScript(others.get(0));
                    throw foreign(others);
                }
                others = knownWhere(other -> CashAddress.isOne(text, other));
                if (!others.isEmpty()) {
                    throw foreign(others);
                }
                return base58Script();
            } catch (IllegalArgumentException e) {
                throw refusal("is not valid: " + e.getMessage());
            }
        }

        private boolean isBase58() {
            try {
                return text.length() <= Bech32.MAX_CHARS && Base58.decodeChecked(text).length > 0;
            } catch (IllegalArgumentException e) {
                return false;
            }
        }

        private byte[] cashScript(Network of) {
            byte[] payload = CashAddress.decode(text, of.rules().cashaddrPrefix());
            return hashScript(payload[0] != 0, payload);
        }

        private byte[] witnessScript(Network of) {
            Bech32.Decoded decoded = Bech32.decode(text);
            if (!decoded.prefix().equals(of.bech32Prefix())) {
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
            if (version > OWNED_WITNESS_VERSION) {
                throw new IllegalArgumentException(
                        "witness version " + version + " has no meaning yet, so nobody can own what is sent there");
            }
            boolean fits = programBytes == 32 || (version == 0 && programBytes == HASH_BYTES);
            if (!fits) {
                throw new IllegalArgumentException(
                        "its program of " + programBytes + " bytes does not fit witness version " + version);
            }
        }

        private byte[] base58Script() {
            require(text.length() <= Bech32.MAX_CHARS, "it has more than " + Bech32.MAX_CHARS + " characters");
            byte[] payload = Base58.decodeChecked(text);
            if (payload.length != 1 + HASH_BYTES) {
                throw new IllegalArgumentException("it holds " + payload.length + " bytes instead of 21");
            }
            int version = payload[0] & 0xff;
            Predicate<Network> hasIt =
                    n -> version == n.p2pkhVersion() || n.p2shVersions().contains(version);
            if (hasIt.test(network)) {
                return hashScript(version != network.p2pkhVersion(), payload);
            }
            List<Network> others = knownWhere(hasIt);
            if (!others.isEmpty()) {
                throw foreign(others);
            }
            throw refusal("is of a network unknown here (version byte 0x" + Integer.toHexString(version) + ")");
        }

        private static byte[] hashScript(boolean ofScript, byte[] payload) {
            return Address.hashScript(ofScript, Arrays.copyOfRange(payload, 1, 1 + HASH_BYTES));
        }

        private boolean hasPrefixOf(Network n) {
            return !n.bech32Prefix().isEmpty() && lower.startsWith(n.bech32Prefix() + "1");
        }

        private static List<Network> knownWhere(Predicate<Network> condition) {
            return Network.known().stream().filter(condition).toList();
        }

        private void refuseUnprintable() {
            if (text.isEmpty()) {
                throw new AddressException("the payout address is empty" + whatToUse());
            }
            for (int i = 0; i < text.length(); i++) {
                if (text.charAt(i) <= ' ' || text.charAt(i) > '~') {
                    throw refusal("is not valid: character " + (i + 1) + " is a space or not printable ASCII");
                }
            }
        }

        /** Many chains share Bitcoin's version bytes, so this names the networks of the pool's own coin if any fits. */
        private AddressException foreign(List<Network> others) {
            List<Network> sameCoin = others.stream()
                    .filter(other -> coin(other).equals(coin(network)))
                    .toList();
            List<Network> likely = sameCoin.isEmpty() ? others.stream().limit(2).toList() : sameCoin;
            return refusal("is of " + likely.stream().map(Network::name).collect(Collectors.joining(" or ")));
        }

        private static String coin(Network of) {
            return of.name().replaceFirst("-(?:regtest|signet|testnet\\d*)$", "");
        }

        private AddressException refusal(String what) {
            fault = what;
            return new AddressException("address " + shown() + " " + what + whatToUse());
        }

        private String whatToUse() {
            return ", this pool mines " + network.name() + ": use an address that starts with " + beginning(network)
                    + "…";
        }

        private static String beginning(Network network) {
            if (!network.bech32Prefix().isEmpty()) {
                return network.bech32Prefix() + "1";
            }
            if (!network.rules().cashaddrPrefix().isEmpty()) {
                return network.rules().cashaddrPrefix() + ":";
            }
            return base58(network.p2pkhVersion(), 0).substring(0, 1);
        }

        /** The address of a hash whose bytes are all the same. */
        private static String base58(int version, int each) {
            byte[] payload = new byte[1 + HASH_BYTES];
            Arrays.fill(payload, (byte) each);
            payload[0] = (byte) version;
            return Base58.encodeChecked(payload);
        }

        /** The text, made safe for logs: it may come from a stranger. */
        private String shown() {
            String cut = text.length() > Bech32.MAX_CHARS ? text.substring(0, Bech32.MAX_CHARS) + "…" : text;
            return cut.replaceAll("[^!-~…]", "?");
        }
    }
}
