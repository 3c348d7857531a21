package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.LONG)
@NeedsBitcoind
class EmbeddingGuideIT extends GuideRunner {
    private final Excerpt completePool = block("class CompletePool");
    private final Excerpt mavenDependency = block("<artifactId>otedama-pool");
    private final Excerpt gradleDependency = block("mavenLocal");
    private final Excerpt nettyImport = block("netty-bom");

    EmbeddingGuideIT() {
        super("docs/guides/embedding.md");
    }

    @Test
    void theCompletePoolPaysAMiner() throws Exception {
        assertDependenciesMatchThisBuild();
        Host host = host("server");
        Daemon node = Daemon.bitcoind(host, Daemon.LOGIN);
        String address = node.createWallet("pool");
        host.save("CompletePool.java", completePool.text());

        RunningPool pool = new RunningPool(
                host,
                host.start("java -cp examples/target/otedama-pool.jar CompletePool.java %1$s %1$s/wallet/pool %2$s"
                        .formatted(Daemon.URL, address)));
        pool.awaitReady();
        pool.mineBlock(node, MINER);
        node.generate(101);

        String adminKey =
                Files.readString(host.path("pool/first-admin-key.txt")).strip();
        assertThat(pool.awaitPayment(adminKey, node, MINER)).isPositive();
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
