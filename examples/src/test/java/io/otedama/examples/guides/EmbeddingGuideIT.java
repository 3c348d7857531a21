package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

@NeedsBitcoind
class EmbeddingGuideIT extends GuideRunner {
    private final Excerpt pom = block("<project");
    private final Excerpt program = block("class MyPool");
    private final Excerpt build = command("^mvn ");
    private final Excerpt run = command("java -cp .* MyPool");
    private final Excerpt output = block("^Paid \\{");
    private final Excerpt realNode = block("/wallet/pool");

    EmbeddingGuideIT() {
        super("docs/library/embed-a-pool.md");
    }

    @Test
    void theProgramPaysOnTheSimulatedChainAndThenOnARealNode() throws Exception {
        assertThat(pom.text()).contains("<version>" + Page.pomValue("slf4j.version") + "<");
        assertThat(Page.read("README.md").text())
                .contains("`io.otedama:otedama-pool:" + Page.pomValue("version") + "`");
        Host host = host("laptop");
        MavenProject project = new MavenProject(host);
        project.save("pom.xml", pom);
        project.save(page.inline("src/main/java/"), program);
        project.build(build);
        Command simulated = host.start(MavenProject.inside(run.text()));
        simulated.awaitOutput(Pattern.quote(output.text().split("…", -1)[0]) + "\\w+=\\d+");
        simulated.kill();

        Daemon node = Daemon.bitcoind(host, "rpcauth=user:SALT$HASH\n");
        host.fillIn("user:password", "user:secret");
        host.fillIn("bc1q…", node.createWallet("pool"));
        String calls = realNode.text().replace("Otedama.builder()", "");
        host.save(
                MavenProject.DIRECTORY + "MyPool.java",
                program.text().replaceFirst("\\.simulate\\(.*", Matcher.quoteReplacement(calls)));
        Command application = host.start(MavenProject.inside("java -cp 'target/dependency/*' MyPool.java"));
        RunningPool pool = new RunningPool(host, application);
        pool.awaitReady();
        pool.mineBlock(node, MINER + ".rig1");
        node.generate(101);

        String adminKey = Files.readString(host.path(MavenProject.DIRECTORY + page.inline("pool/first-")))
                .strip();
        assertThat(pool.awaitPayment(adminKey, node, MINER)).isPositive();
        node.generate(6);
        pool.payNow(adminKey, "");
        application.awaitOutput("Paid \\{" + MINER + "=4950000000}");
    }
}
