package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.LedgerFeed;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPosition;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.StoredPayment;
import io.otedama.test.TestMiner;
import io.otedama.test.TestPool;
import io.otedama.testkit.InMemoryQueryStore;
import io.otedama.testkit.Tags;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever an event has announced or a call has confirmed can be read at once. No read here is retried. */
class ReadAfterEventIT {
    private static final long REWARD = 5_000_000_000L;

    @TempDir
    Path directory;

    private final TestPool kit = new TestPool(chain -> chain.transactionsPerBlock(0));
    private final OtedamaBuilder builder = kit.use(Otedama.builder()).set("accounts.logins", "both");

    @AfterEach
    void stop() {
        kit.close();
    }

    @Test
    @Tag(Tags.SLOW)
    void aListenerReadsTheBlockThatItIsToldAbout() {
        Otedama pool = start();
        PoolQuery query = pool.query();
        String miner = kit.address("miner");
        List<Boolean> found = new CopyOnWriteArrayList<>();
        List<List<Long>> credited = new CopyOnWriteArrayList<>();
        try (LedgerFeed feed = pool.ledgerFeed(LedgerPosition.START)) {
            pool.pool()
                    .on(
                            PoolEvent.BlockFound.class,
                            block -> found.add(query.block(block.hash()).isPresent()));
            pool.pool()
                    .on(
                            PoolEvent.BlockStatusChanged.class,
                            block -> credited.add(List.of(
                                    newImmature(feed, miner),
                                    query.account(miner).orElseThrow().immature(),
                                    pool.balance(miner).orElseThrow().immature())));

            for (int blocks = 1; blocks <= 3; blocks++) {
                Hash256 block = kit.mineBlock();
                assertThat(query.credits(block).credits()).isNotEmpty();
                await().until(credited::size, Integer.valueOf(blocks)::equals);
                assertThat(credited.get(blocks - 1)).containsExactly(REWARD, blocks * REWARD, blocks * REWARD);
            }
        }
        assertThat(found).containsExactly(true, true, true);
    }

    @Test
    @Tag(Tags.SLOW)
    void accountsAndPaymentsAreReadableAfterEachStep() {
        Otedama pool = start();
        PoolQuery query = pool.pool().coins().get(0).query().orElseThrow();
        List<StoredPayment.Status> confirmed = new CopyOnWriteArrayList<>();
        pool.pool()
                .on(
                        PoolEvent.PaymentConfirmed.class,
                        event -> query.payments("alice", PoolQuery.NEWEST, 1)
                                .forEach(payment -> confirmed.add(payment.status())));

        assertThat(query.account("alice")).isEmpty();
        pool.accounts()
                .put(Account.named("alice").withPayout("BTC", Payout.to(kit.address("hers"), 10_000)))
                .join();
        assertThat(query.account("alice")).isPresent();

        TestMiner miner = kit.miner("alice", "x");
        kit.mineBlock(miner);
        assertThat(query.account("alice").orElseThrow().immature()).isEqualTo(REWARD);
        kit.matureBlocks();
        assertThat(query.account("alice").orElseThrow().payable()).isEqualTo(REWARD);
        kit.pay();
        assertThat(query.accountWithTransfers("alice").orElseThrow().paidOut()).isEqualTo(REWARD);
        assertThat(query.statement("alice", 0, System.currentTimeMillis() + 1)
                        .orElseThrow()
                        .lines())
                .extracting(line -> line.amount())
                .containsExactly(REWARD, -pool.balance("alice").orElseThrow().paid());
        await().untilAsserted(() -> assertThat(confirmed).containsExactly(StoredPayment.Status.CONFIRMED));
    }

    @Test
    @Tag(Tags.SLOW)
    void aBlockThatMaturedWhileThePoolWasDownIsAnnouncedOnceItCanBeRead() {
        builder.data(directory);
        Otedama first = start();
        kit.mineBlock();
        first.close();
        kit.chain().mineBlocks(110);

        AtomicReference<Otedama> restarted = new AtomicReference<>();
        List<Object> payable = new CopyOnWriteArrayList<>();
        builder.on(PoolEvent.BlockStatusChanged.class, block -> {
            try {
                payable.add(restarted
                        .get()
                        .balance(kit.address("miner"))
                        .orElseThrow()
                        .payable());
            } catch (IllegalStateException notStarted) {
                payable.add(notStarted);
            }
        });
        try (Otedama pool = builder.build()) {
            restarted.set(pool);
            pool.start();
            await().until(() -> !payable.isEmpty());
        }
        assertThat(payable).containsExactly(REWARD);
    }

    @Test
    void withAContinuousBackupTheFeedHasABlockAfterOneCall() {
        builder.backup(backup -> backup.to(directory));
        try (LedgerFeed feed = start().ledgerFeed(LedgerPosition.START)) {
            kit.mineBlock();

            feed.awaitBackup();

            assertThat(newImmature(feed, kit.address("miner"))).isEqualTo(REWARD);
        }
    }

    @Test
    void aQueryFromTheStoresOwnThreadDoesNotWaitForThatThread() {
        AtomicReference<Otedama> started = new AtomicReference<>();
        List<String> issues = new CopyOnWriteArrayList<>();
        builder.store(intercepted(QueryStore.class, new InMemoryQueryStore(), "apply", () -> {
            Otedama pool = started.get();
            if (pool != null) {
                var unused = pool.query().position();
                pool.health().troubles().forEach(issue -> issues.add(issue.code()));
            }
        }));
        Otedama pool = start();
        await().until(() -> pool.query().position().sequence() > 0
                && pool.health().troubles().isEmpty());
        started.set(pool);

        pool.accounts().put(Account.named("alice")).join();

        assertThat(pool.query().account("alice")).isPresent();
        assertThat(issues).doesNotContain("STORE_CATCHING_UP");
    }

    @Test
    void aQueryFromThePipelineDoesNotWaitForTheRecordThatItIsWriting() {
        AtomicReference<PoolQuery> query = new AtomicReference<>();
        builder.journal(intercepted(
                ShareJournal.class,
                new InMemoryJournal(),
                "append",
                () -> Optional.ofNullable(query.get()).ifPresent(PoolQuery::position)));
        Otedama pool = start();
        query.set(pool.query());

        for (String name : List.of("alice", "bob", "carol", "dave")) {
            pool.accounts().put(Account.named(name)).join();
            assertThat(pool.query().account(name)).isPresent();
        }
    }

    private static <T> T intercepted(Class<T> type, T part, String methodName, Runnable before) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals(methodName)) {
                        before.run();
                    }
                    return method.invoke(part, arguments);
                }));
    }

    private Otedama start() {
        return kit.payout("prop:fee=0").instance(Otedama.class);
    }

    private static long newImmature(LedgerFeed feed, String account) {
        return Stream.generate(feed::poll)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .filter(entry -> entry.account().equals(account))
                .mapToLong(LedgerEntry::immature)
                .sum();
    }
}
