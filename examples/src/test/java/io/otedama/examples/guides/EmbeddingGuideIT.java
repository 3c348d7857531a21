package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.LONG)
@NeedsBitcoind
class EmbeddingGuideIT extends GuideRunner {
    static final String STARTED = "The customer is registered";

    private final Excerpt program = block("class MyPool");
    private final Excerpt realNode = block("ALICES_ADDRESS");
    private final Excerpt mavenDependency = block("<artifactId>otedama-pool");
    private final Excerpt gradleDependency = block("mavenLocal");
    private final Excerpt nettyImport = block("netty-bom");

    EmbeddingGuideIT() {
        super("docs/guides/embedding.md");
    }

    @Test
    void theFirstProgramPaysItsCustomerOnARealNode() throws Exception {
        assertDependenciesMatchThisBuild();
        Host host = host("server");
        Daemon node = Daemon.bitcoind(host, "rpcauth=user:SALT$HASH\n");
        host.save("MyPool.java", onRealNode(host, node, program, realNode));

        RunningPool pool = new RunningPool(host, host.start("java -cp examples/target/otedama-pool.jar MyPool.java"));
        pool.command().awaitOutput(STARTED);
        pool.awaitReady();
        pool.mineBlock(node, "alice.rig1");
        node.generate(101);

        String adminKey =
                Files.readString(host.path("pool/first-admin-key.txt")).strip();
        assertThat(pool.awaitPayment(adminKey, node, MINER)).isPositive();
    }

    /** Returns the first program, changed as its page says. It also prints {@link #STARTED}. */
    static String onRealNode(Host host, Daemon node, Excerpt program, Excerpt replacement) {
        host.fillIn("user:password", "user:secret");
        host.fillIn("bc1q…", node.createWallet("pool"));
        host.fillIn("ALICES_ADDRESS", MINER);
        return program.text()
                .replace("import io.otedama.test.TestPool;", "")
                .replaceFirst(
                        "(?s)try \\(.*?\n        }", replacement.text() + "System.out.println(\"" + STARTED + "\");");
    }

    /**
     * Checks only the text, because resolving the dependencies would require installing them in the user's repository.
     * {@code QuickstartCheck} builds with both.
     */
    private void assertDependenciesMatchThisBuild() {
        String version = Page.pomValue("version");
        assertThat(mavenDependency.text())
                .contains(
                        "<groupId>io.otedama</groupId><artifactId>otedama-pool</artifactId><version>" + version + "<");
        assertThat(gradleDependency.text()).contains("(\"io.otedama:otedama-pool:" + version + "\")");
        assertThat(nettyImport.text()).contains("<version>" + Page.pomValue("netty.version") + "<");
    }
}
