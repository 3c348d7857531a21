package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.math.BigDecimal;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@NeedsBitcoind
class HostCustomersGuideIT extends GuideRunner {
    private static final BigDecimal OPENING_BALANCE = new BigDecimal("0.25");

    /** The customer's 98 % of a block on regtest. */
    private static final BigDecimal PART_OF_A_BLOCK = new BigDecimal("49");

    private final Excerpt bitcoinConf = block("regtest=1");
    private final Excerpt startNode = block("^bitcoind");
    private final Excerpt startUpstream = block("--mode solo");
    private final Excerpt init = block("--mode hosting");
    private final Excerpt initOutput = block("Wrote pool.yaml");
    private final Excerpt interval = block("interval:");
    private final Excerpt run = block("otedama run$");
    private final Excerpt writeCustomers = block("cat > customers");
    private final Excerpt fund = block("sendtoaddress");
    private final Excerpt importCustomers = block("account import");
    private final Excerpt imported = block("^import:");
    private final Excerpt mine = block("otedama mine");
    private final Excerpt mature = block("generatetodescriptor 101");
    private final Excerpt payment = block("was shared");
    private final Excerpt confirm = block("getbalance");
    private final Excerpt received = block("^[\\d.]+$");
    private final Excerpt issueLinks = block("account links");
    private final Excerpt links = block("name,link");
    private final Excerpt showReport = block("ledger report");
    private final Excerpt stopNode = block("node stop");

    HostCustomersGuideIT() {
        super("docs/start/host-customers.md");
    }

    @Test
    void customersReceiveTheirOpeningBalancesAndWhatTheUpstreamPaysForTheirWork() throws Exception {
        Host.require("bitcoind", "bitcoin-cli");
        Host laptop = host("laptop");
        laptop.save("node/bitcoin.conf", Substitutions.ISOLATED_DAEMON + bitcoinConf.text());
        laptop.run(startNode.text());
        Command upstream = laptop.start(startUpstream.text());
        upstream.awaitOutput("stratum: listening on");
        laptop.run(init.text()).assertShows(initOutput.text());
        laptop.addSettings("pool.yaml", interval.text());
        RunningPool pool = laptop.startPool(run.text());

        laptop.run(writeCustomers.text());
        laptop.run(fund.text());
        laptop.run(importCustomers.text()).assertShows(imported.text());
        pool.command().awaitOutput("payment 1 sends");

        laptop.run(mine.text());
        await().pollInterval(Duration.ofSeconds(1)).until(() -> blocksOfTheUpstream(laptop).signum() > 0);
        laptop.run(mature.text());
        pool.command().awaitOutput("payment 2 sends.*\\n");
        pool.command().assertShows(payment.text());

        // A run that falls between two maturing blocks leaves the rest to the next one.
        BigDecimal earned = PART_OF_A_BLOCK.multiply(blocksOfTheUpstream(laptop));
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            Command wallet = laptop.run(confirm.text());
            wallet.assertShows(received.text());
            assertThat(new BigDecimal(wallet.awaitOutput("^(\\d+\\.\\d{8})$")))
                    .isEqualByComparingTo(earned.add(OPENING_BALANCE));
        });
        assertThat(laptop.run("bitcoin-cli -datadir=node -rpcwallet=berg getbalance").output())
                .contains("0.04000000");

        laptop.run(issueLinks.text()).assertShows(links.text());
        laptop.run(showReport.text());

        pool.command().stop();
        upstream.stop();
        laptop.run(stopNode.text());
    }

    /** Counts them in the node's wallet, which is independent of both pools' ledgers. */
    private static BigDecimal blocksOfTheUpstream(Host host) {
        return BigDecimal.valueOf(host.run("bitcoin-cli -datadir=node -rpcwallet=pool listtransactions '*' 1000")
                .output()
                .lines()
                .filter(line -> line.matches(".*\"category\": \"(generate|immature)\".*"))
                .count());
    }
}
