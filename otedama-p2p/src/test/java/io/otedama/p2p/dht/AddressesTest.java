package io.otedama.p2p.dht;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.TlsIdentity;
import io.otedama.p2p.wire.SignedRecord;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AddressesTest {
    private static final long NOW_MS = SimulatedDht.EPOCH_MS;

    private final TlsIdentity other = TlsIdentity.create();
    private final Set<PeerKey> peers = new HashSet<>(Set.of(other.key()));
    private final Addresses addresses = new Addresses(TlsIdentity.create(), () -> NOW_MS, () -> 0, 0, peers);

    /**
     * Receives a signed address from the other pool. The hosts are reserved for documentation, and no connection is
     * made.
     */
    private SignedRecord announce(long number, String host) {
        SignedRecord record = AddressRecord.sign(other, number, NOW_MS + AddressRecord.TTL_MS, host, 3340);
        var unused = addresses.onRequesterRecord(other.key(), record);
        return record;
    }

    @Test
    void formerPeerThatMovesIsKnownOnlyByItsNewAddress() {
        PeerKey requester = TlsIdentity.create().key();
        SignedRecord before = announce(1, "192.0.2.1");
        peers.clear();
        assertThat(addresses.responseRecords(NodeId.of(other.key()), requester)).containsExactly(before);

        SignedRecord now = announce(2, "192.0.2.2");

        assertThat(addresses.responseRecords(NodeId.of(other.key()), requester)).containsExactly(now);
        assertThat(addresses.recordsToSave()).doesNotContain(before);
    }
}
