package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.testkit.OutsideBuild;
import org.junit.jupiter.api.Test;

@NeedsBitcoind
class ReadmeGuideIT extends GuideRunner {
    private final Excerpt demo = block("demo --blocks");
    private final Excerpt demoOutput = block("demo: blocks=");
    private final Excerpt pom = block("<project");
    private final Excerpt program = block("class MyPool");
    private final Excerpt build = command("^mvn ");
    private final Excerpt run = command("java -cp .* MyPool");
    private final Excerpt output = block("Paid alice \\d");
    private final Excerpt realNode = block("ALICES_ADDRESS");
    private final Excerpt initAndRun = block("otedama init");

    ReadmeGuideIT() {
        super("README.md");
    }

    @Test
    void theDemoTheEmbeddedPoolAndTheSoloPoolFindBlocks() throws Exception {
        Host checkout = host("checkout");
        checkout.removeOtedamaFromPath();
        Command finished = checkout.run(demo.text());
        finished.assertShows(demoOutput.text());
        assertThat(finished.output()).contains("demo: blocks=3 ");

        Host host = host("laptop");
        host.save("my-pool/pom.xml", pom.text());
        host.save("my-pool/" + page.inline("src/main/java/"), program.text());
        try (OutsideBuild maven = new OutsideBuild(host.path("maven"))) {
            maven.run(
                    host.path("my-pool"),
                    build.text().strip().replaceFirst("^mvn ", "").split(" "));
        }
        assertThat(host.run("cd my-pool\n" + run.text()).output())
                .contains(output.text().replace("…\n", ""));

        Daemon node = Daemon.bitcoind(host, "rpcauth=user:SALT$HASH\n");
        host.save("my-pool/MyPool.java", EmbeddingGuideIT.onRealNode(host, node, program, realNode));
        Command application = host.start(
                "cd my-pool\nrm target/dependency/otedama-testkit-*\njava -cp 'target/dependency/*' MyPool.java");
        RunningPool embeddedPool = new RunningPool(host, application);
        application.awaitOutput(EmbeddingGuideIT.STARTED);
        embeddedPool.awaitReady();
        embeddedPool.mineBlock(node, "alice.rig1");
        assertThat(host.path("my-pool/pool/first-admin-key.txt")).isNotEmptyFile();
        assertThat(pom.text()).contains("<version>" + Page.pomValue("slf4j.version") + "<");
        application.kill();

        host.startPool(initAndRun.text(), "", "").mineBlock(node, MINER);
        assertThat(node.balance(MINER)).isEqualByComparingTo("50");
    }
}
