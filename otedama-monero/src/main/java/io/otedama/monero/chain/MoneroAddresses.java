package io.otedama.monero.chain;

import io.otedama.chain.AddressFormat;
import io.otedama.internal.Decoding;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * The standard addresses, subaddresses and integrated addresses of each Monero network. The pool identifies a payee by
 * the bytes below (sizes in bytes), without the checksum:
 *
 * <pre>
 *   prefix 1 | public spend key 32 | public view key 32 | payment id 8, if integrated | checksum 4
 * </pre>
 */
public enum MoneroAddresses implements AddressFormat {
    /** Regtest uses these addresses too. */
    MAINNET(18, 42, 19),
    TESTNET(53, 63, 54),
    STAGENET(24, 36, 25);

    /** A transaction has at most 16 outputs, one of which is the change. */
    private static final int MAX_PAYEES = 15;

    private static final int KEY_BYTES = 32;
    private static final int PLAIN_BYTES = 1 + 2 * KEY_BYTES;
    private static final int INTEGRATED_BYTES = PLAIN_BYTES + 8;
    private static final int CHECKSUM_BYTES = 4;
    private static final int PLAIN_CHARS = 95;
    private static final int INTEGRATED_CHARS = 106;

    /** The characters with which the addresses of mainnet, stagenet and testnet start. */
    private static final String FIRST_CHARS = "48579AB";

    private final int standard;
    private final int subaddress;
    private final int integrated;

    MoneroAddresses(int standard, int subaddress, int integrated) {
        this.standard = standard;
        this.subaddress = subaddress;
        this.integrated = integrated;
    }

    @Override
    public byte[] decode(String text) {
        return payeeOf(text).orElseThrow();
    }

    @Override
    public Optional<byte[]> tryDecode(String text) {
        return payeeOf(text).value();
    }

    private Decoding<byte[]> payeeOf(String text) {
        if (text.length() != PLAIN_CHARS && text.length() != INTEGRATED_CHARS) {
            return Decoding.failed("has " + text.length() + " characters; a Monero address has " + PLAIN_CHARS
                    + ", an integrated address " + INTEGRATED_CHARS);
        }
        return BlockBase58.decode(text).then(this::verify);
    }

    private Decoding<byte[]> verify(byte[] bytes) {
        byte[] payee = Arrays.copyOf(bytes, bytes.length - CHECKSUM_BYTES);
        if (!Arrays.equals(bytes, withChecksum(payee))) {
            return Decoding.failed("has a wrong checksum, probably from a typing error");
        }
        if (!isOfThisNetwork(payee)) {
            return Decoding.failed(() -> Arrays.stream(values())
                    .filter(other -> other.isOfThisNetwork(payee))
                    .map(other -> "belongs to Monero's " + other.name().toLowerCase(Locale.ROOT))
                    .findFirst()
                    .orElse("belongs to another coin"));
        }
        // The wallet rejects a whole payment if one payee's key is not a point of the curve.
        return Ed25519.validatePublicKeyPartial(payee, 1) && Ed25519.validatePublicKeyPartial(payee, 1 + KEY_BYTES)
                ? Decoding.of(payee)
                : Decoding.failed("contains an invalid public key");
    }

    private boolean isOfThisNetwork(byte[] payee) {
        if (payee.length == INTEGRATED_BYTES) {
            return payee[0] == integrated;
        }
        return payee.length == PLAIN_BYTES && (payee[0] == standard || payee[0] == subaddress);
    }

    private static byte[] withChecksum(byte[] payee) {
        byte[] bytes = Arrays.copyOf(payee, payee.length + CHECKSUM_BYTES);
        System.arraycopy(Keccak.hash(payee), 0, bytes, payee.length, CHECKSUM_BYTES);
        return bytes;
    }

    @Override
    public Optional<String> encode(byte[] payee) {
        return isOfThisNetwork(payee) ? Optional.of(BlockBase58.encode(withChecksum(payee))) : Optional.empty();
    }

    /** Judges by length alone, since no other kind of user name is nearly as long as an address. */
    @Override
    public boolean resembles(String text) {
        // Extended keys and descriptors are as long, but start differently.
        return text.length() > PLAIN_CHARS - 10 && FIRST_CHARS.indexOf(text.charAt(0)) >= 0;
    }

    @Override
    public boolean haveSameKeys(byte[] first, byte[] second) {
        return Arrays.equals(first, 1, PLAIN_BYTES, second, 1, PLAIN_BYTES);
    }

    @Override
    public int maxPayees() {
        return MAX_PAYEES;
    }

    /**
     * Returns true for an integrated address: a transaction carries one payment ID, which the wallet accepts only with
     * a single payee.
     */
    @Override
    public boolean paysAlone(byte[] payee) {
        return payee.length == INTEGRATED_BYTES;
    }

    /** Returns whether a payee is a standard address, the only kind that a block reward can be paid to. */
    public boolean isStandard(byte[] payee) {
        return payee.length == PLAIN_BYTES && payee[0] == standard;
    }
}
