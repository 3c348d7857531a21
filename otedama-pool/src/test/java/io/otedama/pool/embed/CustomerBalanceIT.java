package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.Correction;
import io.otedama.OfflineLedger;
import io.otedama.OfflineLedger.Balance;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.StoredAccount;
import io.otedama.storage.journal.JournalReader;
import io.otedama.test.TestPool;
import io.otedama.testkit.Tags;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A named account's balance follows its money to the chain, and is the same wherever an application reads it. */
@Tag(Tags.SLOW)
class CustomerBalanceIT {
    private static final long REWARD = 5_000_000_000L;
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    Path data;

    private final TestPool kit = new TestPool(chain -> chain.transactionsPerBlock(0));
    private final String first = kit.address("first");
    private final String second = kit.address("second");
    private OtedamaBuilder builder;
    private Otedama pool;

    @BeforeEach
    void configure() {
        builder = kit.use(Otedama.builder()).data(data).dashboard(0).set("accounts.logins", "both");
    }

    private void start() {
        pool = kit.payout("prop:fee=0").instance(Otedama.class);
    }

    @AfterEach
    void stop() {
        pool.close();
        kit.close();
    }

    @Test
    void splitAndSharedAddressesPayEachCustomerTheirOwnEarnings() throws Exception {
        start();
        register("alice", Payout.to(first, 9000).and(second, 1000));
        register("bob", Payout.to(first, 10_000));
        pool.accounts().put(Account.named(second).withHeld(true)).join();
        kit.mineBlock(kit.miner("alice", "x"));
        kit.mineBlock(kit.miner("bob", "x"));
        kit.mineBlock(kit.miner(first, "x"));
        assertBalance("alice", REWARD, 0, 0, 0);

        kit.matureBlocks();
        assertBalance("alice", 0, REWARD, 0, 0);

        long held = REWARD / 10;
        pool.payouts().runNow().join();
        assertBalance("alice", 0, held, REWARD - held, 0);
        assertBalance("bob", 0, 0, REWARD, 0);

        assertThat(kit.pay()).isEqualTo(Map.of(first, 3 * REWARD - held));
        assertBalance("alice", 0, held, 0, REWARD - held);
        assertBalance("bob", 0, 0, 0, REWARD);
        assertBalance(first, 0, 0, 0, 3 * REWARD - held);
        assertThat(kit.balance("bob").paid()).isEqualTo(REWARD);
        assertThat(pool.pool().coins().get(0).balances().values().stream()
                        .mapToLong(Long::longValue)
                        .sum())
                .isEqualTo(3 * REWARD);
        assertThat(offline().balances().stream()
                        .filter(Balance::miner)
                        .mapToLong(row -> row.payable() + row.paid())
                        .sum())
                .isEqualTo(3 * REWARD);

        correct(second, "alice", held / 2);
        assertBalance("alice", 0, held, 0, REWARD - held);

        pool.close();
        pool = builder.start();
        assertBalance("alice", 0, held, 0, REWARD - held);
    }

    @Test
    void settlementsAndCorrectionsCount() throws Exception {
        start();
        pool.accounts().put(Account.named("alice").withHeld(true)).join();
        register("bob", Payout.to(first, 10_000));
        kit.mineBlock(kit.miner("alice", "x"));
        kit.matureBlocks();

        pool.accounts().settle("alice", "BTC", 1_000_000).join();
        correct("alice", "bob", 500_000);
        assertThat(kit.pay()).isEqualTo(Map.of(first, 500_000L));

        assertBalance("alice", 0, REWARD - 1_500_000, 0, 1_000_000);
        assertBalance("bob", 0, 0, 0, 500_000);
    }

    @Test
    void theBalanceFollowsAnAddressChangeAReorgAndARestore(@TempDir Path backup, @TempDir Path newDisk)
            throws Exception {
        builder.set("payments.fee", "miners");
        kit.payout("prop:fee=0"); // before the confirmations, which it sets too
        PaymentPolicy usual = PaymentPolicy.defaults();
        builder.payments(usual.withConfirmations(3).withSchedule(PaymentPolicy.ON_REQUEST, usual.checkInterval()))
                .set("accounts.addressDelay", 0)
                .backup(target -> target.to(backup));
        pool = kit.instance(Otedama.class);
        register("alice", Payout.to(first, 9000).and(second, 1000));
        register("bob", Payout.to(first, 10_000));
        kit.mineBlock(kit.miner("alice", "x"));
        kit.mineBlock(kit.miner("bob", "x"));
        pool.accounts().put(Account.named("carol").withHeld(true)).join();
        kit.mineBlock(kit.miner("carol", "x"));
        kit.matureBlocks();
        pool.payouts().runNow().join();
        assertBalance("alice", 0, 0, REWARD, 0);

        Account alice = pool.accounts().find("alice").orElseThrow();
        pool.accounts()
                .put(alice.withPayout("BTC", Payout.to(kit.address("third"))))
                .join();
        assertBalance("alice", 0, 0, REWARD, 0);

        kit.chain().mineBlock();
        pool.payouts().refresh().join();
        kit.chain().invalidateTip();
        pool.payouts().refresh().join();
        assertBalance("alice", 0, 0, REWARD, 0);

        Map<String, Long> received = kit.pay();
        assertThat(received).containsOnlyKeys(first, second);
        assertThat(received.get(second)).isLessThan(REWARD / 10);
        assertBalance(second, 0, 0, 0, received.get(second));
        assertBalance("alice", 0, 0, 0, REWARD);
        assertBalance("bob", 0, 0, 0, REWARD);

        kit.mineBlock(kit.miner("alice", "x"));
        assertBalance("alice", REWARD, 0, 0, REWARD);
        kit.chain().reorg(1);
        kit.chain().mineBlocks(110);
        await().until(() -> kit.balance("alice").immature() == 0);
        assertBalance("alice", 0, 0, 0, REWARD);

        pool.close();
        builder.data(newDisk).restore();
        pool = builder.start();
        assertThat(pool.balance("alice")).contains(new Balance("alice", true, 0, 0, 0, REWARD));
        assertThat(pool.query().accountWithTransfers("alice").orElseThrow().paidOut())
                .isEqualTo(REWARD);
    }

    private void register(String name, Payout payout) {
        pool.accounts().put(Account.named(name).withPayout("BTC", payout)).join();
    }

    private void correct(String from, String to, long amount) {
        pool.pool().corrections().orElseThrow().write(new Correction(from, to, amount, "agreed"));
    }

    private void assertBalance(String account, long immature, long payable, long paying, long paid) throws Exception {
        Balance expected = new Balance(account, true, immature, payable, paying, paid);
        assertThat(pool.balance(account)).contains(expected);
        assertThat(offline().balance(account)).contains(expected);
        StoredAccount stored = pool.query().accountWithTransfers(account).orElseThrow();
        assertThat(new Balance(account, true, stored.immature(), stored.payable(), stored.paying(), stored.paidOut()))
                .isEqualTo(expected);
        JsonNode shown = new ObjectMapper()
                .readTree(String.join(
                        "",
                        CommandRun.of("ledger", "show", account, "--json", "--data", data.toString())
                                .out()));
        assertThat(shown.required("payable").asLong()).isEqualTo(payable + paying);
        assertThat(shown.required("paid").asLong()).isEqualTo(paid);
        await().untilAsserted(() -> assertThat(overHttp(account)).isEqualTo(expected));
    }

    private OfflineLedger offline() {
        try (JournalReader journal = JournalReader.open(data.resolve("journal"))) {
            return OfflineLedger.replay(journal, sequence -> {});
        }
    }

    private Balance overHttp(String account) throws Exception {
        URI url = pool.dashboardUrl().orElseThrow().resolve("api/v1/miners/" + account);
        String key = Files.readString(data.resolve("first-admin-key.txt")).strip();
        HttpRequest request = HttpRequest.newBuilder(url)
                .header("Authorization", "Bearer " + key)
                .build();
        JsonNode balance = new ObjectMapper()
                .readTree(
                        HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body())
                .path("balance");
        return new Balance(
                account,
                true,
                balance.path("immature").asLong(),
                balance.path("payable").asLong(),
                balance.path("paying").asLong(),
                balance.path("paid").asLong());
    }
}
