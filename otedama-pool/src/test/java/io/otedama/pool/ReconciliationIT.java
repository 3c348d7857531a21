package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Network;
import io.otedama.spi.RecordType;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Nine customers lose a period with blocks, payouts and a withdrawal, and one approved sheet reconciles the restored pool.
 * The oracle is what their addresses have received from a real {@code bitcoind}.
 */
@Timeout(600)
@Tag(Tags.DAEMON)
@Tag(Tags.LONG)
class ReconciliationIT {
    /** Keeps the rewards mature through the test's reorganisations. */
    private static final int MATURING_BLOCKS = Network.COINBASE_MATURITY + 5;

    private static final int RESERVE_BLOCKS = 4;
    private static final long WITHDRAWN = 25_000_000;
    private static final long ROUNDING = 20;
    private static final String NO_EDITS = "{'restore':''}";

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    @TempDir
    private Path directory;

    private ReconciliationChain chain;
    private Income income;
    private List<Customer> customers;
    private String sharedAddress;
    private String rewardAddress;
    private BackupHost pool;
    private String feePayer = "pool";

    /** The windows hold every share of a test, so each customer always earns the same part. */
    enum Income {
        PPLNS("pplns:fee=2%,window=100,underfull=scale"),
        /** The fee keeps a share, which is worth most of a block, affordable. */
        FPPS("fpps:fee=95%,reserve=" + RESERVE_BLOCKS * 5_000_000_000L),
        TIDES("tides:fee=2%,window=100"),
        UPSTREAM("pplns:fee=2%,underfull=scale");

        private final String scheme;

        Income(String scheme) {
            this.scheme = scheme;
        }
    }

    /** @param shares what it submits in each round */
    private record Customer(String login, int shares, List<String> addresses) {
        static Customer ofAddress(String address, int shares) {
            return new Customer(address, shares, List.of(address));
        }

        boolean isNamed() {
            return !addresses.contains(login);
        }
    }

    @BeforeEach
    void startDaemon() throws IOException {
        chain = track(new ReconciliationChain(directory));
        sharedAddress = chain.newAddress();
        rewardAddress = chain.newPoolAddress();
        customers = List.of(
                Customer.ofAddress(chain.newAddress(), 1), // Never reaches its threshold.
                Customer.ofAddress(chain.newAddress(), 4),
                Customer.ofAddress(chain.newAddress(), 3),
                Customer.ofAddress(chain.newAddress(), 2),
                Customer.ofAddress(chain.newAddress(), 1),
                new Customer("single", 2, List.of(chain.newAddress())),
                new Customer("split", 3, List.of(chain.newAddress(), chain.newAddress())),
                new Customer("brother", 1, List.of(sharedAddress)),
                new Customer("sister", 3, List.of(sharedAddress)));
    }

    @AfterEach
    void stopEverything() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void everybodyReceivesWhatTheWalletHadPaidPlusTheApprovedBalance(Income source) throws Exception {
        mineAndBackUp(source);
        mineRound();
        matureAndPay();
        withdraw();
        mineRound();
        String lastPayment = matureAndPay();
        Map<List<String>, Long> earned = byPayee(this::earnings);
        Map<List<String>, Long> paid = received();

        restore();
        String edits = attributeSharedAddress();
        JsonNode sheet = awaitCompleteSheet(edits);
        assertThat(sheet.required("transactions").findValuesAsText("kind"))
                .containsExactly("PAYMENT", "WITHDRAWAL", "PAYMENT");
        assertThat(sheet.requiredAt("/wallet/difference").asLong()).isZero();

        chain.unconfirm(lastPayment);
        assertThat(awaitCompleteSheet(edits).required("id")).isEqualTo(sheet.required("id"));
        chain.generate(1);
        assertThat(received()).as("payouts are held").isEqualTo(paid);

        approveDespiteKill(sheet, edits);
        awaitNoOpenPayment();
        chain.unconfirm(lastPayment);
        assertSettled(sheet, paid);
        if (source != Income.FPPS) { // There the unpaid lost shares stay in the reserve.
            byPayee(this::earnings)
                    .forEach((payee, amount) ->
                            assertThat(amount).as("%s", payee).isCloseTo(earned.get(payee), within(ROUNDING)));
        }
    }

    /** The wallet lists both versions as unconfirmed sends, because the pool does not use its {@code bumpfee}. */
    @Test
    void aLostPaymentWhoseFeeWasBumpedIsBookedOnce() throws Exception {
        mineAndBackUp(Income.PPLNS);
        mineRound();
        mature();
        String original = broadcastPayment();
        bumpFee(original);

        restore();
        eventually(() ->
                assertThat(sheet(NO_EDITS).required("waitsFor").toString()).contains("spend the same input"));
        chain.generate(1);
        Map<List<String>, Long> paid = received();
        String edits = attributeSharedAddress();
        JsonNode sheet = awaitCompleteSheet(edits);
        approve(sheet, edits).requireSuccess();

        assertThat(sheet.required("transactions")).hasSize(1);
        assertSettled(sheet, paid);
    }

    @Test
    void minersBearOnlyTheFirstFeeOfALostPayment() throws Exception {
        feePayer = "miners";
        mineAndBackUp(Income.PPLNS);
        mature();
        bumpFee(broadcastPayment());
        chain.generate(1);

        restore();

        // The backup has all credits, so a miner who was charged for the bump would need a part to cover that.
        JsonNode rows = awaitCompleteSheet(attributeSharedAddress()).required("rows");
        assertThat(rows)
                .allSatisfy(row -> assertThat(row.required("part").asLong()).isCloseTo(0, within(ROUNDING)));
        assertThat(rows)
                .filteredOn(row -> row.required("account").asText().equals("pool:fee"))
                .singleElement()
                .satisfies(row -> assertThat(row.required("paid").asLong()).isGreaterThan(ROUNDING));
    }

    /** The restored pool recognises the replacement, so the sheet must not list it too. */
    @Test
    void aPaymentOfTheBackupWhoseFeeWasBumpedLaterIsBookedOnce() throws Exception {
        mineAndBackUp(Income.PPLNS);
        mature();
        String original = broadcastPayment();
        backUp();
        bumpFee(original);
        chain.generate(1);
        Map<List<String>, Long> paid = received();

        restore();
        awaitNoOpenPayment();
        JsonNode sheet = awaitCompleteSheet(NO_EDITS);
        approve(sheet, NO_EDITS).requireSuccess();

        assertThat(sheet.required("transactions")).isEmpty();
        assertSettled(sheet, paid);
    }

    /** The backup has a confirmed payment, and income that is not mature yet. */
    private void mineAndBackUp(Income source) throws Exception {
        income = source;
        pool = track(new BackupHost(directory.resolve("lost"), settings()));
        pool.startThread();
        for (Customer customer : customers) {
            if (customer.isNamed()) {
                register(customer);
            }
        }
        if (income == Income.UPSTREAM) {
            // The first job may precede the node's template, and its work would then count for a later block.
            chain.generate(1);
        }
        mineRound();
        matureAndPay();
        mineRound();
        backUp();
    }

    private void backUp() {
        pool.run("backup", directory.resolve("backups").toString());
    }

    private String settings() throws Exception {
        if (income == Income.FPPS) {
            for (int i = 0; i < RESERVE_BLOCKS; i++) {
                chain.generateTo(chain.newPoolAddress());
            }
            chain.generate(Network.COINBASE_MATURITY);
        }
        return chain.mining()
                + BackupChain.NAMED_ACCOUNTS
                + workSource()
                + """
                payout: "%s"
                wallet: %s
                payments: {interval: 0, threshold: 10000, feeRate: 10000, confirmations: 1, approval: held, fee: %s,
                  thresholds: {%s: 1000000000000}}
                """.formatted(
                                income.scheme,
                                chain.walletUrl(),
                                feePayer,
                                customers.get(0).login());
    }

    private String workSource() throws Exception {
        if (income != Income.UPSTREAM) {
            return "address: " + rewardAddress + "\n";
        }
        BackupHost upstream =
                track(new BackupHost(directory.resolve("upstream"), chain.mining() + "address: " + chain.newAddress()));
        upstream.startThread();
        return """
                upstreams:
                - {name: hub, url: "stratum+tcp://127.0.0.1:%d", user: %s, paysTo: %2$s, pays: "blocks:window=100"}
                """.formatted(upstream.stratumPort(), rewardAddress);
    }

    private void register(Customer customer) throws IOException {
        List<String> addresses = customer.addresses();
        String payTo = addresses.size() == 1
                ? "{'address':'%s','basisPoints':10000}".formatted(addresses.get(0))
                : "{'address':'%s','basisPoints':7000},{'address':'%s','basisPoints':3000}"
                        .formatted(addresses.get(0), addresses.get(1));
        pool.admin("PUT", "accounts/" + customer.login(), "{'version':0,'payouts':{'BTC':{'payTo':[" + payTo + "]}}}")
                .requireSuccess();
    }

    /** Every customer mines, and the pool finds a block or is paid by its upstream. */
    private void mineRound() {
        for (Customer customer : customers) {
            boolean isLast = customer.equals(customers.get(customers.size() - 1));
            chain.mine(pool, customer.login(), customer.shares(), isLast && income != Income.UPSTREAM);
        }
        if (income == Income.UPSTREAM) {
            chain.generateTo(rewardAddress);
        }
    }

    private void mature() {
        chain.generate(MATURING_BLOCKS);
        awaitLedgerEqualsWallet();
    }

    /** Returns the confirmed payment's transaction. */
    private String matureAndPay() throws IOException {
        mature();
        String txid = broadcastPayment();
        chain.generate(1);
        awaitNoOpenPayment();
        return txid;
    }

    private String broadcastPayment() throws IOException {
        pool.admin("POST", "payout/approve", "{}").requireSuccess();
        return await("a payment")
                .until(chain::mempool, txids -> !txids.isEmpty())
                .get(0);
    }

    /** Replaces the pool's second payment. */
    private void bumpFee(String original) {
        pool.run("payout", "raise", "2");
        RestorablePool.until(() -> !chain.mempool().contains(original));
    }

    private void withdraw() {
        chain.callPoolWallet("sendtoaddress", chain.newAddress(), BigDecimal.valueOf(WITHDRAWN, 8), "", "", true);
        String from = income == Income.FPPS ? "pool:reserve" : "pool:fee";
        pool.run("ledger", "withdraw", "--from", from, "--amount", Long.toString(WITHDRAWN), "--reason", "profit");
        chain.generate(1);
    }

    private void restore() throws Exception {
        pool.stop();
        pool = track(pool.sibling("restored"));
        pool.run("restore", directory.resolve("backups").toString());
        pool.startProcess();
    }

    /** Returns the edits that divide what the shared address received as its two accounts have mined. */
    private String attributeSharedAddress() {
        JsonNode sheet = awaitSheet(NO_EDITS);
        assertThat(sheet.required("id").asText()).isEmpty();
        assertThat(sheet.required("addresses").findValuesAsText("address")).containsExactly(sharedAddress);
        return """
                {'restore':'%s','addresses':[
                  {'address':'%s','account':'brother','amount':%d},{'address':'%2$s','account':'sister'}]}
                """.formatted(
                        sheet.required("restore").asText(),
                        sharedAddress,
                        sheet.requiredAt("/addresses/0/received").asLong() / 4);
    }

    private JsonNode sheet(String edits) throws IOException {
        return pool.admin("POST", "ledger/reconcile", "{'dryRun':true,'edits':" + edits + "}")
                .requireSuccess()
                .required("sheet");
    }

    private JsonNode awaitSheet(String edits) {
        return await("a sheet that waits for nothing")
                .pollInterval(BackupHost.POLL)
                .ignoreException(AssertionError.class) // There is none until the pool has followed a reorganisation.
                .until(() -> sheet(edits), shown -> shown.required("waitsFor").isEmpty());
    }

    private JsonNode awaitCompleteSheet(String edits) {
        JsonNode sheet = awaitSheet(edits);
        assertThat(sheet.required("problems")).isEmpty();
        return sheet;
    }

    private BackupHost.Response approve(JsonNode sheet, String edits) throws IOException {
        return pool.admin(
                "POST",
                "ledger/reconcile",
                "{'approve':'%s','edits':%s}".formatted(sheet.required("id").asText(), edits));
    }

    /** Kills the pool as soon as its journal grows, which is usually before the approved payments are all booked. */
    private void approveDespiteKill(JsonNode sheet, String edits) throws Exception {
        int before = pool.count(RecordType.RECONCILIATION);
        CompletableFuture<Void> kill = CompletableFuture.runAsync(() -> {
            RestorablePool.until(() -> pool.count(RecordType.RECONCILIATION) > before);
            pool.kill();
        });
        try {
            approve(sheet, edits).requireSuccess();
        } catch (IOException killed) {
            // The operator does not know whether the sheet was booked, and repeats the approval.
        }
        kill.join();
        pool.startThread();
        approve(sheet, edits).requireSuccess();
    }

    /** Pays all that is due, and compares the chain with the approved sheet, and the ledger with the wallet. */
    private void assertSettled(JsonNode sheet, Map<List<String>, Long> paid) throws Exception {
        Map<List<String>, Long> approved = byPayee(customer -> approvedBalance(sheet, customer));
        pool.run("account", "resume");
        payEverything();

        Map<List<String>, Long> received = received();
        byPayee(this::unpaid)
                .forEach((payee, unpaid) -> assertThat(received.get(payee) + unpaid)
                        .as("%s", payee)
                        .isEqualTo(paid.get(payee) + approved.get(payee)));
        awaitLedgerEqualsWallet();
        pool.awaitHealthy();
        assertThat(pool.run("ledger", "reconcile")).isEqualTo("reconcile: sheet=none");
        pool.run("ledger", "verify");
    }

    /** Lowers the small miner's threshold, and pays until nobody is owed more than dust. */
    private void payEverything() throws Exception {
        pool.run("account", "create", customers.get(0).login(), "--threshold", "10000");
        eventually(() -> {
            pool.admin("POST", "payout/approve", "{}").requireSuccess();
            chain.generate(chain.mempool().isEmpty() ? 0 : 1);
            JsonNode finances = finances();
            assertThat(finances.required("payable").asLong()).isLessThan(ROUNDING * customers.size());
            assertThat(finances.required("paying").asLong()).isZero();
            assertThat(chain.mempool()).isEmpty();
        });
    }

    private static long approvedBalance(JsonNode sheet, Customer customer) {
        return sheet.required("rows")
                .valueStream()
                .filter(row -> row.required("account").asText().equals(customer.login()))
                .mapToLong(row -> row.required("balance").asLong())
                .sum();
    }

    private JsonNode finances() throws IOException {
        return pool.get("balances").requiredAt("/items/0");
    }

    private void awaitNoOpenPayment() {
        eventually(() -> assertThat(finances().required("paying").asLong()).isZero());
    }

    private void awaitLedgerEqualsWallet() {
        eventually(() -> {
            JsonNode finances = finances();
            long total = 0;
            for (String field : List.of("fees", "reserve", "rounding", "payable")) {
                total += finances.required(field).asLong();
            }
            assertThat(total).as("%s", finances).isEqualTo(chain.poolFunds());
        });
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollInterval(BackupHost.POLL).untilAsserted(assertion);
    }

    private interface Amount {
        long of(Customer customer) throws IOException;
    }

    /** Adds up the amounts of the customers who share their addresses, because the chain cannot tell them apart. */
    private Map<List<String>, Long> byPayee(Amount amount) throws IOException {
        Map<List<String>, Long> amounts = new LinkedHashMap<>();
        for (Customer customer : customers) {
            amounts.merge(customer.addresses(), amount.of(customer), Long::sum);
        }
        return amounts;
    }

    private Map<List<String>, Long> received() {
        Map<List<String>, Long> amounts = new LinkedHashMap<>();
        customers.forEach(customer -> amounts.computeIfAbsent(customer.addresses(), chain::received));
        return amounts;
    }

    private long unpaid(Customer customer) throws IOException {
        return pool.balance(customer.login(), "payable");
    }

    /** Counts what the shared address received only for the first of its accounts. */
    private long earnings(Customer customer) throws IOException {
        return unpaid(customer) + (customer.login().equals("sister") ? 0 : chain.received(customer.addresses()));
    }

    private <T extends AutoCloseable> T track(T resource) {
        resources.push(resource);
        return resource;
    }
}
