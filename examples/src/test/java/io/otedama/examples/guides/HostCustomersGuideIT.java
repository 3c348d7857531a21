package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

@NeedsBitcoind
class HostCustomersGuideIT extends GuideRunner {
    private static final BigDecimal OPENING_BALANCE = new BigDecimal("0.25");

    private static final BigDecimal COMMISSION = new BigDecimal("0.02");

    private final Excerpt bitcoinConf = block("regtest=1");
    private final Excerpt startNode = block("^bitcoind");
    private final Excerpt startUpstream = block("--mode solo");
    private final Excerpt init = block("--mode hosting");
    private final Excerpt initOutput = block("Wrote pool.yaml");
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
    private final Excerpt showReport = block("ledger report");
    private final Excerpt report = block("commission");
    private final Excerpt stopNode = block("node stop");

    HostCustomersGuideIT() {
        super("docs/start/host-customers.md");
    }

    @Test
    void customersReceiveTheirOpeningBalancesAndWhatTheUpstreamPaysForTheirWork() throws Exception {
        Host.require("bitcoind", "bitcoin-cli");
        YearMonth month = YearMonth.now(ZoneOffset.UTC);
        Host laptop = host("laptop");
        laptop.save("node/bitcoin.conf", Substitutions.ISOLATED_DAEMON + bitcoinConf.text());
        laptop.run(startNode.text());
        Command upstream = laptop.start(startUpstream.text());
        upstream.awaitOutput("stratum: listening on");
        laptop.run(init.text()).assertShows(initOutput.text());
        RunningPool pool = laptop.startPool(run.text());

        pool.awaitReady();
        laptop.run(writeCustomers.text());
        laptop.run(fund.text());
        laptop.run(importCustomers.text()).assertShows(imported.text());
        pool.command().awaitOutput("payment 1 sends");

        laptop.run(mine.text());
        await().pollInterval(Duration.ofSeconds(1)).until(() -> earnings(laptop).signum() > 0);
        assertThat(pool.get("payments").path("status").asInt()).isEqualTo(401);
        assertThat(laptop.run("otedama account set acme --fee 3% --dry-run").output())
                .contains("unsettled work of acme: about ");
        laptop.run(mature.text());
        pool.command().awaitOutput("payment 2 sends.*\\n");
        pool.command().assertShows(payment.text());

        // A run that falls between two maturing blocks leaves the rest to the next one.
        BigDecimal earned = earnings(laptop);
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            Command wallet = laptop.run(confirm.text());
            wallet.assertShows(received.text());
            assertThat(new BigDecimal(wallet.awaitOutput("^(\\d+\\.\\d{8})$")))
                    .isEqualByComparingTo(earned.add(OPENING_BALANCE));
        });
        assertThat(laptop.run("bitcoin-cli -datadir=node -rpcwallet=berg getbalance")
                        .output())
                .contains("0.04000000");

        assertThat(laptop.run(issueLinks.text()).output()).containsPattern("(?s)acme,http\\S+/#/owner/.*berg,http");
        await().untilAsserted(() -> {
            Command shown = laptop.run(showReport.text());
            shown.assertShows(report.text());
            if (month.equals(YearMonth.now(ZoneOffset.UTC))) { // Otherwise some of it is in last month's report.
                assertThat(shown.output())
                        .containsPattern("acme .* " + earned + " +0\\.25000000 +" + earned.add(OPENING_BALANCE));
            }
        });

        pool.command().stop();
        upstream.stop();
        laptop.run(stopNode.text());
    }

    /** Returns the customer's part of the upstream's blocks by the node's wallet, which is independent of both ledgers. */
    private static BigDecimal earnings(Host host) {
        return Pattern.compile("\"category\": \"(?:generate|immature)\",\\s+\"amount\": ([\\d.]+)")
                .matcher(host.run("bitcoin-cli -datadir=node -rpcwallet=pool listtransactions '*' 1000")
                        .output())
                .results()
                .map(block -> new BigDecimal(block.group(1)))
                .map(reward -> reward.subtract(reward.multiply(COMMISSION).setScale(8, RoundingMode.DOWN)))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
