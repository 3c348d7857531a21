package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.monero.testkit.MoneroSamples;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Monero pool is restored from an old copy as the runbook describes, with real {@code monerod} and {@code
 * monero-wallet-rpc}. The oracle is what the miners' wallet has received.
 */
@Timeout(1_200)
@Tag(Tags.DAEMON)
@Tag(Tags.LONG)
class MoneroReconciliationIT {
    private static final int DECIMALS = 12;
    private static final int FEE_PERCENT = 10;
    private static final int UNLOCK_BLOCKS = 10;
    private static final long WITHDRAWN = 500_000_000_000L;
    private static final long ROUNDING = 100;
    private static final String CUSTOMER = "carol";

    /** The payout address of each login. */
    private final Map<String, String> miners = new LinkedHashMap<>();

    @TempDir
    private Path directory;

    private PayingMoneroChain chain;
    private BackupHost pool;
    private long rewards;

    @AfterEach
    void stopEverything() {
        if (pool != null) {
            pool.close();
        }
        if (chain != null) {
            chain.close();
        }
    }

    @Test
    void aWalletThatKnowsItsPayeesNeedsNoEdits() throws Exception {
        start("pool");
        mineRound();
        backUp();
        mineRound();
        mature();
        withdraw();
        pay();
        mineRound();
        Map<String, Long> paid = received();

        restore();
        awaitWait("3 lost block rewards have yet to mature");
        chain.matureRewards();
        JsonNode sheet = awaitSheet();

        assertThat(sheet.required("income")).hasSize(2 * miners.size());
        // An integrated address needs a transaction of its own.
        assertThat(sheet.required("transactions").findValuesAsText("kind"))
                .containsExactly("WITHDRAWAL", "PAYMENT", "PAYMENT");
        assertThat(column(sheet, "paid")).isEqualTo(paid);
        approveAndPay(paid);
        assertMinersReceivedTheRewardsLess(0);
    }

    @Test
    void aWalletFromItsSeedNeedsPaymentLinesThatAddUp() throws Exception {
        start("miners");
        mineRound();
        mature();
        withdraw(); // The backup has this one and the payments, so they stay off the sheet.
        pay();
        backUp();
        mineRound();
        mature();
        String withdrawal = withdraw();
        pay();
        mineRound();
        Map<String, Long> paid = received();

        pool.stop();
        chain.matureRewards();
        chain.wallet().restoreFromSeed();
        restore();
        List<String> lost = awaitSheet().required("transactions").findValuesAsText("txid");
        assertThat(lost).hasSize(3).startsWith(withdrawal);

        Path csv = directory.resolve("sheet.csv");
        assertThat(reconcile("--csv", csv.toString()))
                .contains("no record of whom")
                .doesNotContain("--approve");
        addLine(csv, Map.of("line", "transaction", "txid", withdrawal, "kind", "withdrawal"));
        for (String login : miners.keySet()) {
            assertThat(reconcile("--edits", csv.toString()))
                    .as("without the line of %s, who would be paid twice", login)
                    .doesNotContain("--approve");
            Map<String, Long> receipts = chain.received(miners.get(login));
            String txid = lost.stream().filter(receipts::containsKey).findAny().orElseThrow();
            addPaymentLine(csv, txid, login);
        }

        long feesBefore = paymentFees();
        JsonNode sheet = approve("--edits", csv.toString());
        pay();

        assertThat(sum(received()) + paymentFees() - feesBefore).isEqualTo(sum(paid) + sum(column(sheet, "balance")));
        assertMinersReceivedTheRewardsLess(paymentFees());
        assertClosed();
    }

    /** The wallet keeps no raw transactions, so the pool could not broadcast one that its daemon has lost. */
    @Test
    void aLostPaymentThatNoDaemonHasIsBookedOnlyOnceItIsBack() throws Exception {
        String payment = broadcastAPaymentAfterTheBackup();

        restore();
        String id = awaitSheet().required("id").asText();
        Runnable bringBack = chain.daemon().drop(payment);
        assertThat(pool.attempt("ledger", "reconcile", "--approve", id).err())
                .contains("nothing was booked", payment, "could not broadcast it again");
        bringBack.run();
        approve();

        chain.daemon().drop(payment); // Now the journal has its bytes.
        await("the broadcast").until(() -> chain.daemon().mempool().contains(payment));
        pay();
        assertThat(chain.received(miners.get(CUSTOMER))).containsOnlyKeys(payment);
        assertMinersReceivedTheRewardsLess(0);
        assertClosed();
    }

    /** The wallet dates a transaction by its block, which here is later than the restore. */
    @Test
    void aWalletFromItsSeedWaitsForAPaymentInTheMempool() throws Exception {
        String payment = broadcastAPaymentAfterTheBackup();
        pool.stop();
        chain.wallet().restoreFromSeed();

        restore();
        awaitWait(payment + " must confirm first");
        confirm();
        awaitSheet();
        Path csv = directory.resolve("sheet.csv");
        reconcile("--csv", csv.toString());
        addPaymentLine(csv, payment, CUSTOMER);
        approve("--edits", csv.toString());
        pay();

        assertThat(chain.received(miners.get(CUSTOMER))).containsOnlyKeys(payment);
        assertClosed();
    }

    /** Returns its transaction, which pays only the named account. */
    private String broadcastAPaymentAfterTheBackup() throws Exception {
        start("pool");
        miners.keySet().retainAll(List.of(CUSTOMER));
        mineRound();
        mature();
        backUp();
        pool.admin("POST", "payout/approve", "{}").requireSuccess();
        return await("the payment")
                .until(chain.daemon()::mempool, txids -> !txids.isEmpty())
                .get(0);
    }

    private void start(String feePayer) throws Exception {
        chain = new PayingMoneroChain(directory);
        Stream.of(chain.newExchangeAddress(), chain.newAddress()).forEach(address -> miners.put(address, address));
        miners.put(CUSTOMER, chain.newAddress());
        pool = new BackupHost(
                directory.resolve("lost"),
                chain.settings("interval: 0, confirmations: 10, approval: held, fee: " + feePayer)
                        + BackupChain.NAMED_ACCOUNTS
                        + "payout: pplns:fee=%d%%,window=100,underfull=scale\n".formatted(FEE_PERCENT));
        pool.startThread();
        pool.run("account", "create", CUSTOMER, "--pay-to", miners.get(CUSTOMER));
    }

    /** Every miner finds a block. */
    private void mineRound() throws IOException {
        for (String login : miners.keySet()) {
            rewards += chain.mine(pool.stratumPort(), login);
        }
    }

    private void mature() {
        chain.matureRewards();
        awaitLedgerEqualsWallet();
    }

    /** Pays every balance, and confirms the payments. */
    private void pay() {
        eventually(() -> {
            pool.admin("POST", "payout/approve", "{}").requireSuccess();
            JsonNode finances = finances();
            if (finances.required("paying").asLong() > 0) {
                confirm();
            }
            assertThat(finances.required("payable").asLong()).isLessThan(ROUNDING);
            assertThat(finances.required("paying").asLong()).isZero();
        });
    }

    private void confirm() {
        chain.daemon().generate(UNLOCK_BLOCKS, MoneroSamples.ALICE);
    }

    /** Returns the transaction. */
    private String withdraw() {
        Map<String, ?> destination = Map.of("address", MoneroSamples.ALICE, "amount", WITHDRAWN);
        JsonNode sent = chain.wallet().call("transfer", Map.of("destinations", List.of(destination)));
        long amount = WITHDRAWN + sent.required("fee").asLong();
        pool.run("ledger", "withdraw", "--amount", Long.toString(amount), "--reason", "profit");
        confirm();
        return sent.required("tx_hash").asText();
    }

    private void backUp() {
        pool.run("backup", directory.resolve("backups").toString());
    }

    private void restore() throws Exception {
        pool.close();
        pool = pool.sibling("restored");
        pool.run("restore", directory.resolve("backups").toString());
        pool.startThread();
    }

    private String reconcile(String... options) {
        return pool.run(Stream.concat(Stream.of("ledger", "reconcile"), Stream.of(options))
                .toArray(String[]::new));
    }

    private JsonNode sheet() throws IOException {
        return pool.get("ledger/reconcile").required("sheet");
    }

    private void awaitWait(String reason) {
        eventually(() -> assertThat(reconcile()).contains(reason).doesNotContain("--approve"));
    }

    private JsonNode awaitSheet() throws IOException {
        eventually(() -> assertThat(sheet().required("waitsFor")).isEmpty());
        return sheet();
    }

    private void addPaymentLine(Path csv, String txid, String login) throws IOException {
        long received = chain.received(miners.get(login)).get(txid);
        String amount = BigDecimal.valueOf(received, DECIMALS).toPlainString();
        addLine(csv, Map.of("line", "payment", "txid", txid, "account", login, "amount", amount));
    }

    private static void addLine(Path csv, Map<String, String> cells) throws IOException {
        String line = Stream.of(Files.readAllLines(csv).get(0).split(",", -1))
                .map(heading -> cells.getOrDefault(heading, ""))
                .collect(Collectors.joining(",", "", "\r\n"));
        Files.writeString(csv, line, StandardOpenOption.APPEND);
    }

    /** Approves the id that the command prints, and returns that sheet. */
    private JsonNode approve(String... options) throws IOException {
        String shown = reconcile(options);
        System.out.println(shown);
        assertThat(shown).contains("exactly what the ledger will account for", "--approve");
        List<String> approval = new ArrayList<>(List.of(options));
        approval.addAll(List.of("--json", "--approve", shown.substring(shown.lastIndexOf(' ') + 1)));
        String report = reconcile(approval.toArray(String[]::new));
        pool.run("account", "resume");
        return new ObjectMapper().readTree(report).required("sheet");
    }

    private void approveAndPay(Map<String, Long> paid) throws IOException {
        Map<String, Long> expected = column(approve(), "balance");
        paid.forEach((login, amount) -> expected.merge(login, amount, Long::sum));
        pay();
        assertThat(received()).isEqualTo(expected);
        assertClosed();
    }

    private void assertMinersReceivedTheRewardsLess(long transactionFees) {
        assertThat(sum(received()) + transactionFees).isCloseTo(rewards * (100 - FEE_PERCENT) / 100, within(ROUNDING));
    }

    private void assertClosed() {
        awaitLedgerEqualsWallet();
        pool.awaitHealthy();
        assertThat(reconcile()).isEqualTo("reconcile: sheet=none");
        pool.run("ledger", "verify");
    }

    /** Returns one cell of each miner's row. */
    private Map<String, Long> column(JsonNode sheet, String cell) {
        Map<String, Long> cells = new HashMap<>();
        sheet.required("rows")
                .forEach(row -> cells.put(
                        row.required("account").asText(), row.required(cell).asLong()));
        cells.keySet().retainAll(miners.keySet());
        return cells;
    }

    private Map<String, Long> received() {
        Map<String, Long> amounts = new HashMap<>();
        miners.forEach((login, address) -> amounts.put(login, sum(chain.received(address))));
        return amounts;
    }

    /** Returns the fees of all mined transactions but the withdrawals. */
    private long paymentFees() {
        chain.wallet().call("refresh", Map.of());
        return chain.wallet()
                .call("get_transfers", Map.of("out", true))
                .path("out")
                .valueStream()
                .filter(sent -> sent.required("amount").asLong() != WITHDRAWN)
                .mapToLong(sent -> sent.required("fee").asLong())
                .sum();
    }

    private JsonNode finances() throws IOException {
        return pool.get("balances").requiredAt("/items/0");
    }

    private void awaitLedgerEqualsWallet() {
        eventually(() -> {
            chain.wallet().call("refresh", Map.of());
            JsonNode finances = finances();
            assertThat(Stream.of("fees", "rounding", "payable")
                            .mapToLong(field -> finances.required(field).asLong())
                            .sum())
                    .as("%s", finances)
                    .isEqualTo(chain.wallet()
                            .call("get_balance", Map.of())
                            .required("balance")
                            .asLong());
        });
    }

    private static long sum(Map<String, Long> amounts) {
        return amounts.values().stream().mapToLong(Long::longValue).sum();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion);
    }
}
