package io.otedama.p2p.dht;

import io.netty.buffer.Unpooled;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.sim.SimulatedPool;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LookupMessage.Find;
import io.otedama.p2p.wire.LookupMessage.Found;
import io.otedama.p2p.wire.SignedRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Colluding hostile pools. Each one either never responds, returns other colluders as the nearest pools, or returns
 * made-up keys with invalid signatures that are closer to the target than any real pool.
 */
final class HostilePools {
    private static final int FORGED_KEYS = 20_000;

    private final List<SignedRecord> colluders = new ArrayList<>();
    private final TreeMap<Long, byte[]> forged = new TreeMap<>(Long::compareUnsigned);
    private final RandomGenerator random;

    HostilePools(RandomGenerator random) {
        this.random = random;
        for (int i = 0; i < FORGED_KEYS; i++) {
            byte[] key = new byte[32];
            random.nextBytes(key);
            forged.put(NodeId.of(new PeerKey(Hex.encode(key))).a(), key);
        }
    }

    /** Makes an honest pool hostile. It keeps its place in the other pools' routing tables. */
    void makeHostile(SimulatedPool pool, long epochMs) {
        SignedRecord own = AddressRecord.sign(
                pool,
                epochMs + 1,
                epochMs + AddressRecord.TTL_MS,
                pool.contact().host(),
                SimulatedPool.PORT);
        colluders.add(own);
        int kind = random.nextInt(3);
        pool.start((from, message) -> respond(pool, own, kind, from, message));
    }

    private void respond(SimulatedPool self, SignedRecord own, int kind, Contact from, LinkMessage message) {
        if (kind == 0 || !(message instanceof Find find)) {
            return;
        }
        List<SignedRecord> records = new ArrayList<>(List.of(own));
        for (int i = 0; i < RoutingTable.BUCKET_SIZE; i++) {
            records.add(kind == 1 ? colluders.get(random.nextInt(colluders.size())) : forge(find.target(), own));
        }
        self.send(from, new Found(find.id(), "198.51.100.1", records));
    }

    private SignedRecord forge(Hash256 target, SignedRecord own) {
        long near = ByteBuffer.wrap(target.toBytes()).getLong() + random.nextLong(1L << 52);
        var entry = forged.ceilingEntry(near);
        byte[] key = entry == null ? forged.firstEntry().getValue() : entry.getValue();
        byte[] signature = new byte[64];
        random.nextBytes(signature);
        return SignedRecord.read(Unpooled.buffer()
                .writeBytes(key)
                .writeByte(SignedRecord.ADDRESS)
                .writeShort(own.body().length)
                .writeBytes(own.body())
                .writeBytes(signature));
    }
}
