package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

@NeedsBitcoind
class ReadmeGuideIT extends GuideRunner {
    private final Excerpt demo = block("demo --blocks");
    private final Excerpt demoOutput = block("demo: blocks=");
    private final Excerpt embedded = block("Otedama.builder");
    private final Excerpt initAndRun = block("otedama init");

    ReadmeGuideIT() {
        super("README.md");
    }

    @Test
    void theDemoTheEmbeddedPoolAndTheSoloPoolFindBlocks() throws Exception {
        Host host = host("laptop");
        Command finished = host.run(demo.text());
        finished.assertShows(demoOutput.text());
        assertThat(finished.output()).contains("demo: blocks=3 ");

        Daemon node = Daemon.bitcoind(host, "rpcauth=user:SALT$HASH\n");
        host.fillIn("user:password", "user:secret");
        host.fillIn("bc1q…", node.createWallet("pool"));
        host.save("Main.java", """
                import io.otedama.event.PoolEvent;
                import io.otedama.pool.embed.Otedama;
                import java.nio.file.Path;

                class Main {
                    public static void main(String[] args) throws Exception {
                        var log = org.slf4j.LoggerFactory.getLogger("application");
                        %s
                    }
                }
                """.formatted(embedded.text()));
        Command application = host.start("java -cp examples/target/otedama-pool.jar Main.java");
        RunningPool embeddedPool = new RunningPool(host, application);
        embeddedPool.awaitReady();
        embeddedPool.mineBlock(node, MINER);
        application.awaitOutput("Found " + node.cli("getbestblockhash"));
        application.kill();

        host.startPool(initAndRun.text(), "", "").mineBlock(node, MINER);
        assertThat(node.balance(MINER)).isEqualByComparingTo("50");
    }
}
