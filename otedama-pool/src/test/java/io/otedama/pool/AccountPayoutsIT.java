package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.otedama.OfflineLedger.Balance;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.chain.SeededRandom;
import io.otedama.payment.PayoutStatus;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.spi.EntryKind;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import io.otedama.storage.feed.Mirror;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Named accounts from their first share to their own wallets, with real daemons. Alice splits 90:10, Bob and Carol
 * share an address, Carol has her own fee, and an address mines beside them. Each finds one block under {@code prop}.
 */
@Tag(Tags.DAEMON)
class AccountPayoutsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** More would take Litecoin's regtest to the activation of MWEB, where it generates no more blocks. */
    private static final int MIRRORED_PAYOUTS = 4;

    @TempDir
    private Path directory;

    @Test
    void litecoindPaysNames() throws Exception {
        try (PayingChain chain = new PayingCoreChain(RealNode.requireOrSkip(), directory, RealCoin.LITECOIN)) {
            mineAndPay(chain);
        }
    }

    @Test
    @Tag(Tags.LONG)
    void bitcoindPaysNames() throws Exception {
        try (PayingChain chain = bitcoinChain()) {
            mineAndPay(chain);
        }
    }

    @Test
    @Tag(Tags.LONG)
    void monerodPaysNames() throws Exception {
        try (PayingChain chain = new PayingMoneroChain(directory)) {
            mineAndPay(chain);
        }
    }

    @Test
    @Tag(Tags.LONG)
    void thePoolsMoneroAddressIsRejectedWithAPaymentIdToo() throws Exception {
        try (PayingMoneroChain chain = new PayingMoneroChain(directory);
                Otedama pool = start(chain)) {
            Account alice = Account.named("alice").withPayout("XMR", Payout.to(chain.integratedPoolAddress()));

            assertThatThrownBy(() -> pool.accounts().put(alice).join()).hasMessageContaining("the pool's own address");
        }
    }

    @Test
    @Tag(Tags.LONG)
    void aFeeBumpKeepsItsOutputsAfterAChangeOfAddressWhoseDelaySurvivesARestart() throws Exception {
        try (PayingCoreChain chain = bitcoinChain()) {
            String before = chain.newAddress();
            String after = chain.newAddress();
            Account original = Account.named("alice").withPayout("BTC", Payout.to(before));
            chain.fund();
            try (Otedama pool = start(chain)) {
                Account stored = pool.accounts().put(original).join();
                earn(pool, chain, "alice");
                assertThat(pool.payouts().runNow().join().openPayments()).isOne();
                Map<String, Long> first = chain.received(before);

                pool.accounts().put(stored.withPayout("BTC", Payout.to(after))).join();
                pool.payouts().raise(1).join();
                chain.confirmPayments();
                assertThat(pool.payouts().refresh().join().openPayments()).isZero();

                Map<String, Long> replacement = new HashMap<>(chain.received(before));
                replacement.keySet().removeAll(first.keySet());
                assertThat(replacement.values()).containsExactly(total(first));
                assertThat(balance(pool, before).paid()).isEqualTo(total(first));
                earn(pool, chain, "alice");
            }
            try (Otedama pool = start(chain)) {
                assertThatThrownBy(() ->
                                pool.accounts().put(original.withVersion(1)).join())
                        .hasMessageContaining("version");
                assertThat(pool.payouts().runNow().join().state()).isEqualTo(PayoutStatus.State.IDLE);
                assertThat(balance(pool, "alice").payable()).isPositive();
                assertThat(chain.received(after)).isEmpty();
            }
        }
    }

    @Test
    @Tag(Tags.LONG)
    void aMirrorThatIsKilledWhileThePoolPaysEndsWithTheLedgersBalances() throws Exception {
        Mirror mirror = new Mirror(directory, SeededRandom.forTest(getClass()));
        try (PayingChain chain = new PayingCoreChain(RealNode.requireOrSkip(), directory, RealCoin.LITECOIN);
                Otedama pool = start(chain)) {
            String hers = chain.newAddress();
            Payout split = Payout.to(hers, 9_000).and(chain.newAddress(), 1_000);
            pool.accounts().put(Account.named("alice").withPayout("LTC", split)).join();
            for (int round = 0; round < MIRRORED_PAYOUTS; round++) {
                for (int block = 0; block < 3; block++) { // Enough entries for two runs of the mirror.
                    chain.mine(pool, "alice.rig");
                }
                chain.matureRewards();
                await().atMost(TIMEOUT).until(() -> balance(pool, "alice").payable() > 0);
                CompletableFuture<?> payout = pool.payouts().runNow();
                mirror.runAndKill(data());
                mirror.runAndKill(data());
                payout.join();
            }
            assertThat(balance(pool, hers).paid()).isPositive();
        }
        mirror.runToEnd(data());

        Map<String, List<Long>> ledger = new HashMap<>();
        KillChecks.verifyJournal(data(), Set.of())
                .balances()
                .forEach(b -> ledger.put(b.account(), List.of(b.immature(), b.payable(), b.paying(), b.paid())));
        ledger.values().removeIf(List.of(0L, 0L, 0L, 0L)::equals);
        assertThat(mirror.balances()).isEqualTo(ledger);
    }

    private void mineAndPay(PayingChain chain) throws Exception {
        String hers = chain.newExchangeAddress();
        String hosts = chain.newAddress();
        String shared = chain.newAddress();
        String dave = chain.newAddress();
        List<String> addresses = List.of(hers, hosts, shared, dave);
        try (Otedama pool = start(chain)) {
            String coin = pool.pool().coins().get(0).ticker();
            pool.accounts()
                    .putAll(List.of(
                            Account.named("alice")
                                    .withPayout(coin, Payout.to(hers, 9_000).and(hosts, 1_000)),
                            Account.named("bob").withPayout(coin, Payout.to(shared)),
                            Account.named("carol").withFee(1_000).withPayout(coin, Payout.to(shared))))
                    .join();
            long alice = chain.mine(pool, "Alice.rig") * 98 / 100;
            long bob = chain.mine(pool, "bob.rig") * 98 / 100;
            long carol = chain.mine(pool, "carol.rig") * 90 / 100;
            long unnamed = chain.mine(pool, dave + ".rig") * 98 / 100;

            List<String> miners = List.of("alice", "bob", "carol", dave);
            chain.matureRewards();
            await().atMost(TIMEOUT)
                    .until(() -> miners.stream()
                            .allMatch(miner -> balance(pool, miner).payable() > 0));
            await().atMost(TIMEOUT).untilAsserted(() -> {
                String status = pool.payouts().runNow().join().toString();
                chain.confirmPayments();
                assertThat(addresses)
                        .as(status)
                        .allMatch(address -> balance(pool, address).paid() > 0);
            });

            Map.of(hers, alice * 9 / 10, hosts, alice / 10, shared, bob + carol, dave, unnamed)
                    .forEach((address, earned) -> assertThat(total(chain.received(address)))
                            .isEqualTo(balance(pool, address).paid())
                            .isCloseTo(earned, within(2L)));
            assertThat(chain.received(shared)).as("one output for both names").hasSize(1);
            await().atMost(TIMEOUT).untilAsserted(() -> {
                addresses.forEach(address -> assertThat(payments(pool, address)).isEqualTo(chain.received(address)));
                assertThat(transfers(pool, "alice")).isEqualTo(outputs(chain, hers, hosts));
                assertThat(transfers(pool, "bob", "carol")).isEqualTo(outputs(chain, shared));
            });
        }
        assertThat(new DataCommands(data()).earned()).containsEntry("alice", 0L).containsEntry("bob", 0L);
    }

    private PayingCoreChain bitcoinChain() throws IOException {
        Path bitcoind =
                RealNode.find("bitcoin", System.getenv(), directory).orElseGet(() -> RealNode.skipWithout("bitcoin"));
        return new PayingCoreChain(bitcoind, directory, RealCoin.BITCOIN);
    }

    /** Mines a block for an account that is owed nothing, and waits until its reward is payable. */
    private static void earn(Otedama pool, PayingChain chain, String account) throws Exception {
        chain.mine(pool, account + ".rig");
        chain.matureRewards();
        await().atMost(TIMEOUT).until(() -> balance(pool, account).payable() > 0);
    }

    private Path data() {
        return directory.resolve("data");
    }

    private Otedama start(PayingChain chain) throws IOException {
        Path settings = Files.writeString(directory.resolve("pool.yaml"), chain.settings() + """
                payout: prop:fee=2%%
                accounts: { logins: both }
                listen: 127.0.0.1:0
                http: off
                data: %s
                """.formatted(data()));
        return Otedama.builder(settings).start();
    }

    private static Balance balance(Otedama pool, String account) {
        return pool.pool().coins().get(0).balance(account).orElse(new Balance(account, true, 0, 0, 0, 0));
    }

    private static long total(Map<String, Long> amounts) {
        return amounts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the lines of one kind, from a statement that must show that everything earned has been paid. */
    private static List<StatementLine> lines(Otedama pool, String account, EntryKind kind) {
        long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        Statement statement = pool.query().statement(account, 0, tomorrow).orElse(null);
        assertThat(statement).as(account).isNotNull();
        assertThat(statement.credits()).as("%s", statement).isPositive().isEqualTo(-statement.payments());
        assertThat(statement.closing()).isZero();
        return statement.lines().stream()
                .filter(line -> line.event().kind() == kind)
                .toList();
    }

    /** Returns the payments on an address's statement by transaction. */
    private static Map<String, Long> payments(Otedama pool, String address) {
        Map<String, Long> payments = new HashMap<>();
        lines(pool, address, EntryKind.PAYMENT)
                .forEach(line -> payments.merge(line.event().reference(), -line.amount(), Long::sum));
        return payments;
    }

    private record Output(String txid, String address) {}

    /** Returns the outputs to which the names' statements link their transfers. */
    private static Map<Output, Long> transfers(Otedama pool, String... names) {
        List<StatementLine> lines = new ArrayList<>();
        List.of(names).forEach(name -> lines.addAll(lines(pool, name, EntryKind.TRANSFER)));
        Map<Output, Long> outputs = new HashMap<>();
        lines.stream()
                .flatMap(line -> line.parts().stream())
                .forEach(part -> outputs.merge(new Output(part.txid(), part.address()), part.amount(), Long::sum));
        return outputs;
    }

    private static Map<Output, Long> outputs(PayingChain chain, String... addresses) {
        Map<Output, Long> outputs = new HashMap<>();
        for (String address : addresses) {
            chain.received(address).forEach((txid, amount) -> outputs.put(new Output(txid, address), amount));
        }
        return outputs;
    }
}
