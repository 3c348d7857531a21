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
    private static final String DOOR = "stratum+tcp://pool-b.example:3333";

    private final TlsIdentity other = TlsIdentity.create();
    private final TlsIdentity third = TlsIdentity.create();
    private final Pool pool = new Pool();
    private long nowMs = 1_800_000_000_000L;
    private List<String> doors = List.of(DOOR, "http://no-place-for.miners");

    private final OwnOffer own = new OwnOffer(other, SCOPE, pool, () -> doors, 200, () -> nowMs);
    private final OfferBook book = new OfferBook(Set.of(other.key(), third.key()), SCOPE, () -> nowMs);

    private static final class Pool implements RelayHost {
        private boolean takes = true;
        private String payout = "pplns";

        @Override
        public boolean takesMiners() {
            return takes;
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

    private SignedRecord next() {
        return Objects.requireNonNull(own.next());
    }

    private BackupPool shown() {
        assertThat(book.pools()).hasSize(1);
        return book.pools().get(0);
    }

    @Test
    void aPoolIsShownAsItDescribesItself() {
        SignedRecord offer = next();
        assertThat(own.next()).isNull();
        assertThat(book.receive(offer)).isEqualTo(Disposition.NEW);
        assertThat(book.receive(offer)).isEqualTo(Disposition.IGNORED);
        assertThat(shown())
                .isEqualTo(new BackupPool(
                        other.key().shortText(), true, List.of(DOOR), "pplns", 150, 25, nowMs + OwnOffer.VALIDITY_MS));
    }

    @Test
    void itIsRenewedInTimeAndForgottenWhenItIsNot() {
        book.receive(next());
        nowMs += OwnOffer.RENEW_INTERVAL_MS;
        assertThat(book.receive(next())).isEqualTo(Disposition.NEW);
        nowMs += OwnOffer.VALIDITY_MS - 1;
        assertThat(shown().ready()).isTrue();
        nowMs++;
        assertThat(book.pools()).isEmpty();
    }

    @Test
    void aRestartWithTheClockPutRightIsHeardAtOnce() {
        long rightMs = nowMs;
        nowMs += 3_000_000;
        SignedRecord early = next();
        nowMs = rightMs;
        assertThat(book.receive(early)).isEqualTo(Disposition.NEW);
        OwnOffer restarted = new OwnOffer(other, SCOPE, pool, () -> doors, 200, () -> nowMs);
        assertThat(book.receive(Objects.requireNonNull(restarted.next()))).isEqualTo(Disposition.IGNORED);
        restarted.onRecord(third.sign(SignedRecord.SERVICE, early.body()));
        assertThat(restarted.next()).isNull();
        restarted.onRecord(early);
        assertThat(book.receive(Objects.requireNonNull(restarted.next()))).isEqualTo(Disposition.NEW);
        assertThat(shown().untilMillis()).isEqualTo(nowMs + OwnOffer.VALIDITY_MS);
        assertThat(restarted.next()).isNull();
    }

    @Test
    void whoTakesNoMinersSaysSoAtOnceAndStandsLast() {
        OwnOffer thirds = new OwnOffer(third, SCOPE, new Pool(), () -> List.of(DOOR), 51, () -> nowMs);
        book.receive(next());
        book.receive(Objects.requireNonNull(thirds.next()));
        assertThat(book.pools().get(0).loadPercent()).isEqualTo(25);
        pool.takes = false;
        doors = List.of(); // Its ports are closed, but their addresses stay the same.
        book.receive(next());
        assertThat(book.pools()).extracting(BackupPool::ready).containsExactly(true, false);
        assertThat(book.pools().get(1).addresses()).containsExactly(DOOR);
        pool.takes = true;
        doors = List.of(DOOR);
        book.receive(next());
        assertThat(book.pools()).extracting(BackupPool::ready).containsExactly(true, true);
        own.drain();
        book.receive(next());
        assertThat(book.pools()).extracting(BackupPool::ready).containsExactly(true, false);
        book.setConnected(third.key(), false);
        assertThat(book.pools()).extracting(BackupPool::ready).containsExactly(false, false);
        book.setConnected(third.key(), true);
        assertThat(book.pools()).extracting(BackupPool::ready).containsExactly(true, false);
    }

    @Test
    void aPoolThatPaysNobodyOrNeverWasOpenOffersNothing() {
        pool.takes = false;
        assertThat(own.next()).isNull();
        pool.takes = true;
        pool.payout = "";
        assertThat(own.next()).isNull();
    }

    @Test
    void whatIsForgedOldForOthersOrOfStrangersIsNotKept() {
        ServiceOffer offer = new ServiceOffer(5, nowMs + 1_000, SCOPE, true, 0, 0, "solo", List.of(DOOR));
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
        ServiceOffer offer = new ServiceOffer(number, until, scope, true, 0, 0, "solo", List.of(DOOR));
        return book.receive(other.sign(SignedRecord.SERVICE, offer.toBody()));
    }

    private SignedRecord forged(ServiceOffer offer) {
        ByteBuf bytes = Unpooled.copiedBuffer(
                other.sign(SignedRecord.SERVICE, offer.toBody()).toBytes());
        bytes.setByte(40, bytes.getByte(40) ^ 1);
        return SignedRecord.read(bytes);
    }
}
