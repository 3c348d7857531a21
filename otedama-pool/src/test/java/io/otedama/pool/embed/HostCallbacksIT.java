package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.event.PoolEvent;
import io.otedama.pool.run.EventLog;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import io.otedama.test.PoolExtension;
import io.otedama.test.TestMiner;
import io.otedama.test.TestPool;
import io.otedama.testkit.Tags;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

/** A complete pool with an application's authenticator or listener. */
@ExtendWith(PoolExtension.class)
@Tag(Tags.SLOW)
class HostCallbacksIT {
    private final CompletableFuture<Boolean> database = new CompletableFuture<>();
    private final AtomicInteger queries = new AtomicInteger();
    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void release() throws IOException {
        database.complete(true);
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private Admission admit(String user, String password) {
        if (user.startsWith("slow")) {
            queries.incrementAndGet();
            database.join();
        }
        return Admission.admitted(Owner.of(MinerAuthenticator.accountOf(user)));
    }

    private BufferedReader logIn(TestPool pool, String user) throws IOException {
        Socket socket = new Socket("127.0.0.1", pool.stratumAddress().getPort());
        sockets.add(socket);
        socket.setSoTimeout(120_000);
        String request = "{\"id\":1,\"method\":\"mining.authorize\",\"params\":[\"" + user + "\",\"x\"]}\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    @Test
    void sharesAreAcceptedWhileLoginsWaitForADatabase(TestPool pool) throws IOException {
        pool.use(Otedama.builder()).authenticator(this::admit);
        TestMiner miner = pool.payout("pplns").miner("alice", "x");
        miner.mineShares(1);
        List<BufferedReader> logins = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            logins.add(logIn(pool, "slow." + i));
        }
        await().until(() -> queries.get() >= 12);

        miner.mineShares(1);

        database.complete(true);
        for (BufferedReader login : logins) {
            assertThat(login.readLine()).contains("\"result\":true");
        }
    }

    @Test
    void closingDoesNotWaitForAHungAuthenticator(TestPool pool) throws IOException {
        pool.use(Otedama.builder()).authenticator(this::admit);
        BufferedReader login = logIn(pool.payout("pplns"), "slow");
        await().until(() -> queries.get() == 1);

        pool.instance(Otedama.class).close();

        assertThat(login.lines()).anyMatch(line -> line.contains("try again"));
    }

    @Test
    void aHungListenerDoesNotSuppressTheLog(TestPool pool) {
        Logger logger = (Logger) LoggerFactory.getLogger(EventLog.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.INFO);
        try {
            pool.use(Otedama.builder()).on(PoolEvent.MinerLoggedIn.class, login -> database.join());

            pool.payout("pplns").miner(pool.address("alice"), "x").mineBlock();

            await().untilAsserted(() -> assertThat(log.list)
                    .anyMatch(line -> line.getFormattedMessage().startsWith("found block")));
        } finally {
            logger.setLevel(null);
            logger.detachAppender(log);
        }
    }

    @Test
    void theRemedyForAnOwnerWithoutAddressGetsItPaid(TestPool pool) {
        List<Throwable> errors = new CopyOnWriteArrayList<>();
        pool.use(Otedama.builder())
                .authenticator(this::admit)
                .set("accounts.addressDelay", 0)
                .errorHandler((where, error, fatal) -> errors.add(error));
        Otedama otedama = pool.payout("prop").wallet().instance(Otedama.class);
        pool.mineBlock(pool.miner("alice.rig", "x"));
        pool.matureBlocks();
        assertThat(otedama.payouts().runNow().join().reason()).contains("--adopt");
        assertThat(errors).singleElement().asString().contains("--adopt");

        String address = pool.address("alice");
        otedama.accounts()
                .adopt(Account.named("alice").withPayout("BTC", Payout.to(address)))
                .join();

        assertThat(pool.pay()).containsOnlyKeys(address);
        pool.miner("alice.rig", "x").mineShares(1);
    }
}
