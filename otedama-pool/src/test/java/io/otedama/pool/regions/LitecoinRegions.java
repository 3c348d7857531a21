package io.otedama.pool.regions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.internal.SafeClose;
import io.otedama.pool.LitecoinNode;
import io.otedama.pool.LitecoinRegtest;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests in which each site of a {@link Deployment} has its own {@code litecoind}. */
@Tag(Tags.DAEMON)
@Tag(Tags.KAFKA)
abstract class LitecoinRegions {
    /** Three of four hashes are a share, which counts as one hash; a regtest block counts as two. */
    static final int SHARES_PER_BLOCK = 2;

    /** So large that every share changes the payments. It divides the rewards, so nothing is rounded. */
    static final int WIDE_WINDOW = 2_000;

    private static final String POOL = "pool";
    private static final String CUSTOMERS = "customers";
    private static final int FEE_PERCENT = 1;

    final Map<Hash256, String> acknowledged = new ConcurrentHashMap<>();
    Deployment sites;
    Customer alice;
    Customer bob;

    private final Map<Hash256, Long> rewards = new HashMap<>();
    private final Set<Customer> customers = new HashSet<>();
    private LitecoinRegtest chain;
    private BiFunction<JournalOracle, Customer, Long> earnings;

    @BeforeEach
    void startDaemons(@TempDir Path directory) {
        chain = LitecoinRegtest.start(directory.resolve("nodes"), 3);
        node().call("createwallet", POOL);
        node().call("createwallet", CUSTOMERS);
        generate(1);
        alice = newCustomer("x");
        bob = newCustomer("x");
        sites = new Deployment(directory);
    }

    @AfterEach
    void stopEverything() throws InterruptedException {
        if (sites != null) {
            sites.close();
        }
        SafeClose.close(chain);
    }

    String newAddress() {
        return chain.newAddress(0, CUSTOMERS);
    }

    Customer newCustomer(String password) {
        String address = newAddress();
        return new Customer(address, password, address, FEE_PERCENT);
    }

    void usePplns(int windowShares) throws IOException {
        earnings = (oracle, customer) -> oracle.pplns(customer, windowShares, rewards);
        configure("pplns:window=" + windowShares / SHARES_PER_BLOCK);
    }

    /** Funds the reserve, and puts a transaction fee into the first job of {@code eu}. */
    void useFpps() throws IOException {
        earnings = (oracle, customer) -> oracle.fpps(customer, SHARES_PER_BLOCK);
        chain.mine(0, POOL, 100);
        chain.awaitSameTip();
        String txid =
                node().callWallet(CUSTOMERS, "sendtoaddress", newAddress(), 1).asText();
        chain.node(1)
                .call(
                        "sendrawtransaction",
                        node().call("getrawtransaction", txid).asText());
        configure("fpps:reserve=500000000000");
    }

    private void configure(String scheme) throws IOException {
        String paying = """
                address: %s
                wallet: %s/wallet/%s
                payout: "%s,fee=%d%%"
                payments: {interval: 0, threshold: 10000, feeRate: 10000, confirmations: 1}
                """.formatted(chain.newAddress(0, POOL), url(0), POOL, scheme, FEE_PERCENT);
        sites.configure(mining(0) + paying, mining(1), mining(2));
    }

    private String mining(int node) {
        return "nodes: " + url(node) + "\ndifficulty: 0.00002\n";
    }

    private String url(int node) {
        return "http://" + LitecoinNode.USER + ":" + LitecoinNode.PASSWORD + "@"
                + chain.node(node).rpcUrl().getAuthority();
    }

    ShareMiner connect(Site site, Customer customer) {
        customers.add(customer);
        return new ShareMiner(site, customer, hash -> acknowledged.put(hash, customer.account()));
    }

    void mineShares(Site site, Customer customer, int count) {
        try (ShareMiner miner = connect(site, customer)) {
            for (int i = 0; i < count; i++) {
                miner.mine(tip(), false);
            }
        }
    }

    /** Mines a block, waits until the main pool's node has it, and returns its hash. */
    Hash256 mineBlock(Site site, Customer customer) {
        try (ShareMiner miner = connect(site, customer)) {
            Hash256 block = miner.mine(tip(), true);
            await("the block in the chain").until(() -> tip().equals(block.toString()));
            JsonNode outputs = node().call("getblock", block.toString(), 2).requiredAt("/tx/0/vout");
            rewards.put(
                    block,
                    outputs.valueStream()
                            .mapToLong(output -> units(output.path("value")))
                            .sum());
            return block;
        }
    }

    void generate(int blocks) {
        chain.mine(0, CUSTOMERS, blocks);
        chain.awaitSameTip();
    }

    String tip() {
        return node().tip();
    }

    boolean hasUnconfirmedPayment() {
        return !node().call("getrawmempool").isEmpty();
    }

    void matureAndAssertPaid() {
        sites.awaitBooked();
        generate(100);
        assertPaid();
    }

    /** Waits until every address has received exactly its earnings, and the ledger owes nothing more. */
    void assertPaid() {
        JournalOracle oracle = sites.awaitBooked();
        assertThat(oracle.accounts()).containsAllEntriesOf(acknowledged);
        await().pollInterval(Deployment.POLL).untilAsserted(() -> {
            if (hasUnconfirmedPayment()) {
                generate(1);
            }
            for (Customer customer : customers) {
                assertThat(units(node().callWallet(CUSTOMERS, "getreceivedbyaddress", customer.address())))
                        .as("received by %s", customer)
                        .isPositive()
                        .isEqualTo(earnings.apply(oracle, customer));
                assertThat(sites.main.run("ledger", "show", customer.account(), "--json"))
                        .contains("\"payable\":0,", "\"immature\":0,");
            }
        });
        sites.main.run("ledger", "verify");
        assertThat(node().call("getrawmempool")).as("further payments").isEmpty();
        System.out.printf(
                "paid exactly: %d shares booked, %d acknowledged, %d blocks%n",
                oracle.bookedShares(), acknowledged.size(), rewards.size());
    }

    private LitecoinNode node() {
        return chain.node(0);
    }

    private static long units(JsonNode coins) {
        return new BigDecimal(coins.asText()).movePointRight(8).longValueExact();
    }
}
