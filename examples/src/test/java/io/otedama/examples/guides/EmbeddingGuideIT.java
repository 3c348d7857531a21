package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.Test;

@NeedsBitcoind
class EmbeddingGuideIT extends GuideRunner {
    private static final String STARTED = "The customer is registered";

    private final Excerpt pom = block("<project");
    private final Excerpt program = block("class MyPool");
    private final Excerpt build = command("^mvn ");
    private final Excerpt run = command("java -cp .* MyPool");
    private final Excerpt output = block("Paid alice \\d");
    private final Excerpt realNode = block("ALICES_ADDRESS");

    EmbeddingGuideIT() {
        super("docs/library/embed-a-pool.md");
    }

    @Test
    void theProgramPaysItsCustomerOnTheSimulatedChainAndOnARealNode() throws Exception {
        assertThat(pom.text()).contains("<version>" + Page.pomValue("slf4j.version") + "<");
        assertThat(Page.read("README.md").text()).contains(output.text().strip());
        Host host = host("laptop");
        MavenProject project = new MavenProject(host);
        project.save("pom.xml", pom);
        project.save(page.inline("src/main/java/"), program);
        project.build(build);
        // The simulated mempool grows with time, so on a slow host the block has more fees.
        String withAnyFees = output.text().strip().replaceFirst("\\d{5} ", "\\\\d{5} ");
        assertThat(host.run(MavenProject.inside(run.text())).output()).containsPattern(withAnyFees);
        host.save(MavenProject.DIRECTORY + "MyPool.java", programWithFixedMempool());
        assertThat(host.run(MavenProject.inside("java -cp 'target/dependency/*' MyPool.java"))
                        .output())
                .contains(output.text());

        Daemon node = Daemon.bitcoind(host, "rpcauth=user:SALT$HASH\n");
        host.fillIn("user:password", "user:secret");
        host.fillIn("bc1q…", node.createWallet("pool"));
        host.fillIn("ALICES_ADDRESS", MINER);
        host.save(MavenProject.DIRECTORY + "MyPool.java", programOnRealNode());
        Command application = host.start(MavenProject.inside(
                "rm target/dependency/otedama-testkit-*\njava -cp 'target/dependency/*' MyPool.java"));
        application.awaitOutput(STARTED);
        RunningPool pool = new RunningPool(host, application);
        pool.awaitReady();
        pool.mineBlock(node, "alice.rig1");
        node.generate(101);

        String adminKey = Files.readString(host.path(MavenProject.DIRECTORY + page.inline("pool/first-")));
        assertThat(pool.awaitPayment(adminKey.strip(), node, MINER)).isPositive();
    }

    private String programWithFixedMempool() {
        return program.text()
                .replace(
                        "new TestPool()",
                        "new TestPool(chain -> chain.transactionInterval(java.time.Duration.ofDays(1)))");
    }

    /** Returns the program, changed as the page says. It also prints {@link #STARTED}. */
    private String programOnRealNode() {
        return program.text()
                .replace("import io.otedama.test.TestPool;", "")
                .replaceFirst(
                        "(?s)try \\(.*?\n        }", realNode.text() + "System.out.println(\"" + STARTED + "\");");
    }
}
