package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

@Tag(Tags.LONG)
@EnabledIfEnvironmentVariable(named = "OTEDAMA_XMRIG", matches = ".+")
class MoneroGuideIT extends GuideRunner {
    private static final String MINER_ADDRESS =
            "44iM6cT39YoUBfS6i99rzeR1YQSoVvD8hcZ4YwAE42qZSxEpjExXDeDHgnZsorUHjvasbwdGJ7Pa8CCmh3e5VZErEWJeUdW";
    private static final String OTHER_ADDRESS =
            "45oVPRM6cM94yKWsXh8cqi9EdSBEEp5bfGFKapC8YhzPjefDXdhjqgJWAPoiB6N5AYBV2kX9JAYfYQjobCXJuucx7adswkN";
    private static final String DAEMON = "pool:DAEMON_PASSWORD http://127.0.0.1:18081";
    private static final String WALLET = "pool:WALLET_PASSWORD http://127.0.0.1:18083";

    private final Excerpt startDaemon = block("monerod --regtest");
    private final Excerpt createWallet = command("--generate-new-wallet");
    private final Excerpt serveWallet = command("^monero-wallet-rpc");
    private final Excerpt settings = block("family: monero");
    private final Excerpt checkAndRun = block("otedama check");
    private final Excerpt checkOutput = block("check: ok");
    private final Excerpt xmrig = block("^xmrig");
    private final Excerpt withdraw = block("\"transfer\"");

    private Host host;

    MoneroGuideIT() {
        super("docs/guides/monero.md");
    }

    @Test
    void xmrigFindsABlockAndIsPaid() throws Exception {
        Host.require("monerod", "monero-wallet-cli", "monero-wallet-rpc", "curl");
        host = host("pool.example");
        host.run(startDaemon.text());
        await().until(() -> call(DAEMON, "get_info", "{}").path("synchronized").asBoolean());

        String address = host.run(createWallet.text(), "wallet password", "1", "No", "exit")
                .awaitOutput("Generated new wallet: (4\\w{94})");
        host.start(serveWallet.text(), "wallet password").awaitOutput("Starting wallet RPC server");
        host.fillIn("YOUR_PRIMARY_ADDRESS", address);
        host.fillIn("MINER_ADDRESS", MINER_ADDRESS);
        host.fillIn("YOUR_OTHER_ADDRESS", OTHER_ADDRESS);
        host.saveSettings(settings.text());
        RunningPool pool = host.startPool(checkAndRun.text());
        pool.command().assertShows(checkOutput.text());

        Command miner = host.start(xmrig.text());
        pool.command().awaitOutput("block \\d+ is IN_CHAIN");
        miner.kill();
        generate(130, address);

        JsonNode payment = await("a confirmed payment")
                .pollInterval(Duration.ofSeconds(2))
                .until(
                        () -> {
                            pool.payNow(pool.adminKey(), "");
                            generate(1, address);
                            return call(WALLET, "get_transfers", "{\"out\":true}")
                                    .at("/out/0");
                        },
                        JsonNode::isObject);
        assertThat(received(payment.path("txid").asText(), MINER_ADDRESS)).isPositive();
        String withdrawal = host.run(withdraw.text()).awaitOutput("\"tx_hash\": \"(\\w+)\"");
        assertThat(received(withdrawal, OTHER_ADDRESS)).isEqualTo(500_000_000_000L);
    }

    private void generate(int blocks, String address) throws IOException {
        call(
                DAEMON,
                "generateblocks",
                "{\"amount_of_blocks\":%d,\"wallet_address\":\"%s\"}".formatted(blocks, address));
    }

    /** Returns the amount that a transaction paid to an address, as proven by the transaction's key. */
    private long received(String txid, String address) throws IOException {
        String key = call(WALLET, "get_tx_key", "{\"txid\":\"" + txid + "\"}")
                .path("tx_key")
                .asText();
        String proof = "{\"txid\":\"%s\",\"tx_key\":\"%s\",\"address\":\"%s\"}".formatted(txid, key, address);
        return call(WALLET, "check_tx_key", proof).path("received").asLong();
    }

    /** Returns the result, which is missing if the call has failed. */
    private JsonNode call(String loginAndUrl, String method, String parameters) throws IOException {
        Command curl = host.start("curl -s --digest --user %s/json_rpc --data '{\"method\":\"%s\",\"params\":%s}'"
                .formatted(loginAndUrl, method, parameters));
        return new ObjectMapper()
                .readTree(curl.awaitExit() == 0 ? curl.output() : "")
                .path("result");
    }
}
