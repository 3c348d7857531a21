package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.math.BigDecimal;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@NeedsBitcoind
class FirstPayoutGuideIT extends GuideRunner {
    /** The miner's 99 % of a block on regtest. */
    private static final BigDecimal PART_OF_A_BLOCK = new BigDecimal("49.5");

    private final Excerpt bitcoinConf = block("regtest=1");
    private final Excerpt startNode = block("^bitcoind");
    private final Excerpt init = block("otedama init");
    private final Excerpt initOutput = block("Wrote pool.yaml");
    private final Excerpt run = block("otedama run");
    private final Excerpt mine = block("otedama mine");
    private final Excerpt creditedBlock = block("is IN_CHAIN");
    private final Excerpt showLedger = block("ledger show");
    private final Excerpt ledger = block("pool:fee");
    private final Excerpt mature = block("generatetodescriptor 101");
    private final Excerpt payment = block("^payment");
    private final Excerpt confirm = block("getbalance");
    private final Excerpt received = block("^[\\d.]+$");
    private final Excerpt stopNode = block("node stop");

    FirstPayoutGuideIT() {
        super("docs/start/first-payout.md");
    }

    @Test
    void theMinersWalletReceivesItsPartOfEveryBlock() throws Exception {
        Host.require("bitcoind", "bitcoin-cli");
        Host laptop = host("laptop");
        laptop.save("node/bitcoin.conf", Substitutions.ISOLATED_DAEMON + bitcoinConf.text());
        laptop.run(startNode.text());
        laptop.run(init.text()).assertShows(initOutput.text());
        RunningPool pool = laptop.startPool(run.text());

        laptop.run(mine.text());
        pool.command().awaitOutput("is IN_CHAIN");
        pool.command().assertShows(creditedBlock.text());
        Command balances = laptop.run(showLedger.text());
        balances.assertShows(ledger.text());
        assertThat(balances.output()).containsPattern("pool:reserve( +0\\.00000000){3}");

        laptop.run(mature.text());
        pool.command().awaitOutput("payment \\d+ sends.*\\n");
        pool.command().assertShows(payment.text());
        BigDecimal owed = PART_OF_A_BLOCK.multiply(blocksOfThePool(laptop));
        // A run that falls between two maturing blocks leaves the rest to the next one.
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            Command wallet = laptop.run(confirm.text());
            wallet.assertShows(received.text());
            assertThat(new BigDecimal(wallet.awaitOutput("^(\\d+\\.\\d{8})$"))).isEqualByComparingTo(owed);
        });

        pool.command().stop();
        laptop.run(stopNode.text());
    }

    /** Counts them in the node's wallet, which is independent of the pool's ledger. */
    private static BigDecimal blocksOfThePool(Host host) {
        return BigDecimal.valueOf(host.run("bitcoin-cli -datadir=node -rpcwallet=pool listtransactions '*' 1000")
                .output()
                .lines()
                .filter(line -> line.contains("\"category\": \"generate\""))
                .count());
    }
}
