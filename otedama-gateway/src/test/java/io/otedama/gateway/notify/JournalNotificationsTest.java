package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.MergedCoin;
import io.otedama.Pool;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.internal.LittleEndian;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainPool;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JournalNotificationsTest {
    private static final Network NAMECOIN = Network.named("namecoin").orElseThrow();
    private static final String MERGED_ADDRESS = Address.ofScript(Hex.decode("0014" + "11".repeat(20)), NAMECOIN)
            .orElseThrow()
            .canonical();

    private final InMemoryJournal journal = new InMemoryJournal();
    private Pool pool;

    @BeforeEach
    void start() {
        pool = PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), new FakeFrontEnd())
                .merge(MergedCoin.of(NAMECOIN, new FakeMergedNode(1, FakeNode.HARD_BITS), MERGED_ADDRESS))
                .build();
        pool.start();
    }

    @AfterEach
    void close() {
        pool.close();
    }

    static BlockRecord block(Status status, int number) {
        return new BlockRecord()
                .encode(
                        LittleEndian.bytes(BlockRecord.BYTES),
                        1,
                        status,
                        7,
                        hash(number),
                        1,
                        1,
                        0,
                        5_000_000,
                        CoinbaseSplitSource.POOL_SPLIT);
    }

    private static PaymentStatusRecord payment(PaymentStatusRecord.Status status, int transaction) {
        return new PaymentStatusRecord()
                .encode(LittleEndian.bytes(PaymentStatusRecord.BYTES), 1, 12, status, 0, hash(transaction));
    }

    private static Hash256 hash(int number) {
        return Hash256.ofInternal(Hex.decode(("0" + number).repeat(32)));
    }

    private List<String> read(JournalNotifications notifications) {
        return notifications.read().stream().map(Notification::text).toList();
    }

    @Test
    void notifiesOncePerBlockStatusWithTheRightCoin() {
        for (Status status : new Status[] {
            Status.FOUND,
            Status.FOUND,
            Status.IN_CHAIN,
            Status.ORPHANED,
            Status.IN_CHAIN,
            Status.ORPHANED,
            Status.MATURE
        }) {
            journal.append(MergedRecord.of("namecoin", block(status, 1)));
        }
        journal.append(MergedRecord.of("dogecoin", block(Status.FOUND, 2)));

        try (JournalNotifications notifications = new JournalNotifications(pool, journal, 0, Set.of())) {
            assertThat(read(notifications))
                    .containsExactly(
                            "found namecoin block 7, worth 0.05000000 NMC",
                            "namecoin block 7 was orphaned: the network chose another block",
                            "namecoin block 7 has matured",
                            "found dogecoin block 7, worth 0.05000000 DOGE");
        }
    }

    @Test
    void paymentBumpedAfterARestartIsReportedOnce() {
        journal.append(payment(PaymentStatusRecord.Status.BROADCAST, 1));
        JournalNotifications before = new JournalNotifications(pool, journal, 0, Set.of());
        assertThat(read(before)).hasSize(1);
        before.close();

        journal.append(payment(PaymentStatusRecord.Status.BROADCAST, 2));
        journal.append(MergedRecord.of("namecoin", payment(PaymentStatusRecord.Status.BROADCAST, 3)));
        try (JournalNotifications after =
                new JournalNotifications(pool, journal, before.sequence(), before.sentPayments())) {
            assertThat(read(after)).singleElement().asString().startsWith("namecoin payment 12 sends");
            journal.append(payment(PaymentStatusRecord.Status.CONFIRMED, 2));
            assertThat(read(after)).isEmpty();
            assertThat(after.sentPayments()).hasSize(1);
        }
    }
}
