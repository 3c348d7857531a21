package io.otedama.p2p.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.internal.ByteArrays;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A pool's offer to serve as a fallback for other pools' miners: the body of a {@link SignedRecord#SERVICE}. Its
 * strings are limited to letters, digits and a few punctuation marks.
 *
 * <p>Each field is followed by its size in bytes.
 *
 * <pre>
 *   number 8 | until 8 | scope 32 | ready 1 | load 1 | fee 2 | payout text | count 1 | an address text each
 * </pre>
 *
 * @param number the offer with the higher number supersedes the other
 * @param untilMillis expiry time in epoch milliseconds
 * @param scope see {@link #scope}
 * @param ready whether the pool currently accepts miners
 * @param loadPercent used share of its connection capacity
 * @param feeBasisPoints the pool fee in hundredths of a percent
 * @param payout the payout scheme
 * @param addresses the Stratum URLs
 */
public record ServiceOffer(
        long number,
        long untilMillis,
        Hash256 scope,
        boolean ready,
        int loadPercent,
        int feeBasisPoints,
        String payout,
        List<String> addresses) {
    /** The maximum number of addresses in an offer. */
    public static final int MAX_ADDRESSES = 6;

    private static final int MAX_ADDRESS_CHARACTERS = 140;
    private static final Pattern ADDRESS = Pattern.compile(
            "stratum2?\\+(tcp|ssl)://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]):[0-9]{1,5}(/[1-9A-HJ-NP-Za-km-z]+)?");
    private static final Pattern PAYOUT = Pattern.compile("[A-Za-z0-9._-]{1,32}");
    private static final int ALL_BASIS_POINTS = 10_000;

    /** @throws IllegalArgumentException if a field is out of range */
    public ServiceOffer {
        addresses = List.copyOf(addresses);
        if (loadPercent < 0
                || loadPercent > 100
                || feeBasisPoints < 0
                || feeBasisPoints > ALL_BASIS_POINTS
                || !PAYOUT.matcher(payout).matches()
                || addresses.size() > MAX_ADDRESSES
                || !addresses.stream().allMatch(ServiceOffer::isAddress)) {
            throw new IllegalArgumentException(
                    "invalid fallback offer: its load or fee is out of range, its payout scheme or a Stratum URL is malformed, or it has too many URLs");
        }
    }

    /** Returns whether a URL is a valid Stratum address, which other pools will display. */
    public static boolean isAddress(String url) {
        return url.length() <= MAX_ADDRESS_CHARACTERS && ADDRESS.matcher(url).matches();
    }

    /** Returns the hash that binds an offer to a chain and federation, so that it is invalid in any other. */
    public static Hash256 scope(Hash256 genesis, String federation) {
        return Sha256d.of(ByteArrays.concat(genesis.toBytes(), federation.getBytes(StandardCharsets.UTF_8)));
    }

    /** Encodes the offer for signing. */
    public byte[] toBody() {
        ByteBuf out = Unpooled.buffer();
        out.writeLong(number)
                .writeLong(untilMillis)
                .writeBytes(scope.toBytes())
                .writeBoolean(ready)
                .writeByte(loadPercent)
                .writeShort(feeBasisPoints);
        MessageCodec.write(payout, out);
        out.writeByte(addresses.size());
        addresses.forEach(address -> MessageCodec.write(address, out));
        return ByteBufUtil.getBytes(out);
    }

    /**
     * Decodes an offer, omitting addresses of a kind that this version does not support.
     *
     * @throws IllegalArgumentException if the body is not a valid offer
     */
    public static ServiceOffer of(byte[] body) {
        ByteBuf in = Unpooled.wrappedBuffer(body);
        try {
            return new ServiceOffer(
                    in.readLong(),
                    in.readLong(),
                    MessageCodec.readHash(in),
                    in.readBoolean(),
                    in.readUnsignedByte(),
                    in.readUnsignedShort(),
                    MessageCodec.readText(in),
                    addresses(in));
        } catch (IndexOutOfBoundsException | CorruptedFrameException e) {
            throw new IllegalArgumentException("a fallback offer is truncated", e);
        }
    }

    private static List<String> addresses(ByteBuf in) {
        List<String> supported = new ArrayList<>();
        int count = in.readUnsignedByte();
        for (int i = 0; i < count; i++) {
            String address = MessageCodec.readText(in);
            if (isAddress(address) && supported.size() < MAX_ADDRESSES) {
                supported.add(address);
            }
        }
        return supported;
    }
}
