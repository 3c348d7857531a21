package io.otedama.p2p.dht;

import io.netty.util.NetUtil;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.Signer;
import io.otedama.p2p.wire.SignedRecord;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A pool's signed announcement of its address. It holds an IP address, never a host name, so that strangers cannot
 * trigger DNS lookups.
 *
 * <p>Each field is followed by its size in bytes.
 *
 * <pre>
 *   number 8 | expires 8, ms since 1970 | port 2 | address: length 1, text | fields of later versions
 * </pre>
 *
 * @param subnet the IPv4 /24 or IPv6 /48, whose addresses share limits
 * @param number increases with each record of the same pool; the highest wins
 * @param proof the signed record, not yet verified
 */
record AddressRecord(
        Contact contact, NodeId id, AddressReach reach, long subnet, long number, long expiresMs, SignedRecord proof) {
    /** The time from signing a record to its expiry. */
    static final long TTL_MS = 24 * 3_600_000L;

    static SignedRecord sign(Signer signer, long number, long expiresMs, String host, int port) {
        byte[] text = host.getBytes(StandardCharsets.US_ASCII);
        return signer.sign(
                SignedRecord.ADDRESS,
                ByteBuffer.allocate(19 + text.length)
                        .putLong(number)
                        .putLong(expiresMs)
                        .putShort((short) port)
                        .put((byte) text.length)
                        .put(text)
                        .array());
    }

    /** Parses a signed record. Returns null if it is of another kind or has no valid address. */
    static @Nullable AddressRecord of(SignedRecord record) {
        return record.kind() == SignedRecord.ADDRESS ? record.parsedBody(AddressRecord::read) : null;
    }

    private static @Nullable AddressRecord read(SignedRecord record) {
        try {
            ByteBuffer body = ByteBuffer.wrap(record.body());
            long number = body.getLong();
            long expiresMs = body.getLong();
            int port = body.getShort() & 0xffff;
            byte[] text = new byte[body.get() & 0xff];
            body.get(text);
            byte[] bytes = NetUtil.createByteArrayFromIpAddressString(new String(text, StandardCharsets.US_ASCII));
            if (bytes == null || port == 0) {
                return null;
            }
            InetAddress address = InetAddress.getByAddress(bytes);
            PeerKey key = new PeerKey(record.key());
            Contact contact = new Contact(key, address.getHostAddress(), port);
            return new AddressRecord(
                    contact,
                    NodeId.of(key),
                    AddressReach.of(address),
                    Contact.subnet(address),
                    number,
                    expiresMs,
                    record);
        } catch (BufferUnderflowException | UnknownHostException e) {
            return null;
        }
    }

    PeerKey key() {
        return contact.key();
    }

    /**
     * Returns whether the record has neither expired nor an expiry implausibly far in the future. The limit allows for
     * hours of clock skew.
     */
    boolean isCurrent(long nowEpochMs) {
        return expiresMs > nowEpochMs && expiresMs <= nowEpochMs + 2 * TTL_MS;
    }
}
