package io.otedama.p2p.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.p2p.link.TlsIdentity;
import io.otedama.p2p.service.OfferBook.Disposition;
import io.otedama.p2p.wire.ServiceOffer;
import io.otedama.p2p.wire.SignedRecord;
import io.otedama.spi.BackupPool;
import io.otedama.spi.RelayHost;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Follows a pool's service offer from its creation to what other pools show their miners. */
class OfferBookTest {
    private static final Hash256 SCOPE = ServiceOffer.scope(Network.BITCOIN_REGTEST.genesis(), "test");
    private static final String STRATUM_URL = "stratum+tcp://pool-b.example:3333";

    private final TlsIdentity other = TlsIdentity.create();
    private final TlsIdentity third = TlsIdentity.create();
    private final Pool pool = new Pool();
    private long nowMs = 1_800_000_000_000L;
    private List<String> stratumUrls = List.of(STRATUM_URL, "http://no-place-for.miners");

    private final OwnOffer own = new OwnOffer(other, SCOPE, pool, () -> stratumUrls, 200, () -> nowMs);
    private final OfferBook book = new OfferBook(Set.of(other.key(), third.key()), SCOPE, () -> nowMs);

    private static final class Pool implements RelayHost {
        private boolean acceptsMiners = true;
        private String payout = "pplns";

        @Override
        public boolean takesMiners() {
            return acceptsMiners;
        }

        @Override
        public int miners() {
            return 50;
        }

        @Override
        public String payout() {
            return payout;
        }

        @Override
        public int feeBasisPoints() {
            return 150;
        }

        @Override
        public void alarm(String subject, String detail) {}
    }

    private SignedRecord nextOffer() {
        return Objects.requireNonNull(own.next());
    }

    private BackupPool shownPool() {
        assertThat(book.pools()).hasSize(1);
        return book.pools().get(0);
    }

    @Test
    void backupPoolEntryMatchesItsOffer() {
        SignedRecord offer = nextOffer();
        assertThat(own.next()).isNull();
        assertThat(book.receive(offer)).isEqualTo(Disposition.NEW);
        assertThat(book.receive(offer)).isEqualTo(Disposition.IGNORED);
        assertThat(shownPool())
                .isEqualTo(new BackupPool(
                        other.key().shortText(),
                        true,
                        List.of(STRATUM_URL),
                        "pplns",
                        150,
                        25,
                        nowMs + OwnOffer.VALIDITY_MS));
    }

    @Test
    void offerIsRenewedInTimeAndExpiresOtherwise() {
        book.receive(nextOffer());
        nowMs += OwnOffer.RENEW_INTERVAL_MS;
        assertThat(book.receive(nextOffer())).isEqualTo(Disposition.NEW);
        nowMs += OwnOffer.VALIDITY_MS - 1;
        assertThat(shownPool().ready()).isTrue();
        nowMs++;
        assertThat(book.pools()).isEmpty();
    }

    @Test
    void offerAfterRestartWithCorrectedClockIsAcceptedAtOnce() {
        long correctMs = nowMs;
        nowMs += 3_000_000;
        SignedRecord early = nextOffer();
        nowMs = correctMs;
        assertThat(book.receive(early)).isEqualTo(Disposition.NEW);
        OwnOffer restarted = new OwnOffer(other, SCOPE, pool, () -> stratumUrls, 200, () -> nowMs);
        assertThat(book.receive(Objects.requireNonNull(restarted.next()))).isEqualTo(Disposition.IGNORED);
        restarted.onRecord(third.sign(SignedRecord.SERVICE, early.body()));
        assertThat(restarted.next()).isNull();
        restarted.onRecord(early);
        assertThat(book.receive(Objects.requireNonNull(restarted.next()))).isEqualTo(Disposition.NEW);
        assertThat(shownPool().untilMillis()).isEqualTo(nowMs + OwnOffer.VALIDITY_MS);
        assertThat(restarted.next()).isNull();
    }

    @Test
    void poolNotAcceptingMinersAnnouncesItAtOnceAndIsListedLast() {
        OwnOffer thirdOffer = new OwnOffer(third, SCOPE, new Pool(), () -> List.of(STRATUM_URL), 51, () -> nowMs);
        book.receive(nextOffer());
        book.receive(Objects.requireNonNull(thirdOffer.next()));
        assertThat(book.pools().get(0).loadPercent()).isEqualTo(25);
        pool.acceptsMiners = false;
        stratumUrls = List.of(); // Its ports are closed, but their addresses stay the same.
        book.receive(nextOffer());
        assertThat(book.pools()).extracting(BackupPool::ready).containsExactly(true, false);
        assertThat(book.pools().get(1).addresses()).containsExactly(STRATUM_URL);
        pool.acceptsMiners = true;
        stratumUrls = List.of(STRATUM_URL);
        book.receive(nextOffer());
        assertThat(book.pools()).extracting(BackupPool::ready).containsExactly(true, true);
        own.drain();
        book.receive(nextOffer());
        assertThat(book.pools()).extracting(BackupPool::ready).containsExactly(true, false);
        book.setConnected(third.key(), false);
        assertThat(book.pools()).extracting(BackupPool::ready).containsExactly(false, false);
        book.setConnected(third.key(), true);
        assertThat(book.pools()).extracting(BackupPool::ready).containsExactly(true, false);
    }

    @Test
    void poolWithoutPayoutSchemeOrNeverOpenPublishesNoOffer() {
        pool.acceptsMiners = false;
        assertThat(own.next()).isNull();
        pool.acceptsMiners = true;
        pool.payout = "";
        assertThat(own.next()).isNull();
    }

    @Test
    void discardsForgedOutdatedOutOfScopeAndNonPeerOffers() {
        ServiceOffer offer = new ServiceOffer(5, nowMs + 1_000, SCOPE, true, 0, 0, "solo", List.of(STRATUM_URL));
        assertThat(book.receive(TlsIdentity.create().sign(SignedRecord.SERVICE, offer.toBody())))
                .isEqualTo(Disposition.IGNORED);
        assertThat(book.receive(forged(offer))).isEqualTo(Disposition.FORGED);
        assertThat(judge(5, nowMs, SCOPE)).isEqualTo(Disposition.WRONG_TIME);
        assertThat(judge(5, nowMs + OfferBook.MAX_VALIDITY_MS + 1, SCOPE)).isEqualTo(Disposition.WRONG_TIME);
        assertThat(judge(5, nowMs + 1, Hash256.ZERO)).isEqualTo(Disposition.IGNORED);
        assertThat(book.receive(other.sign(SignedRecord.SERVICE, new byte[40]))).isEqualTo(Disposition.IGNORED);
        assertThat(book.receive(other.sign(SignedRecord.ADDRESS, offer.toBody())))
                .isEqualTo(Disposition.IGNORED);
        assertThat(book.pools()).isEmpty();
        assertThat(judge(5, nowMs + 1, SCOPE)).isEqualTo(Disposition.NEW);
        assertThat(judge(4, nowMs + 2, SCOPE)).isEqualTo(Disposition.IGNORED);
        assertThat(book.records()).hasSize(1);
    }

    private Disposition judge(long number, long until, Hash256 scope) {
        ServiceOffer offer = new ServiceOffer(number, until, scope, true, 0, 0, "solo", List.of(STRATUM_URL));
        return book.receive(other.sign(SignedRecord.SERVICE, offer.toBody()));
    }

    private SignedRecord forged(ServiceOffer offer) {
        ByteBuf bytes = Unpooled.copiedBuffer(
                other.sign(SignedRecord.SERVICE, offer.toBody()).toBytes());
        bytes.setByte(40, bytes.getByte(40) ^ 1);
        return SignedRecord.read(bytes);
    }
}
