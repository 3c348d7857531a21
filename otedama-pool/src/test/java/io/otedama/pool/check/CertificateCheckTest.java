package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CertificateCheckTest {
    @TempDir
    private Path directory;

    @Test
    void aFollowerNoticesThatARenewalHasBrokenItsKey() throws IOException {
        var tls = TestCertificate.of("EC", "x", Duration.ofDays(365)).write(directory);
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            Path file = Files.writeString(directory.resolve("pool.yaml"), """
                nodes: %s
                address: %s
                listen: 127.0.0.1:0
                tls: { certificate: %s, key: %s }
                """.formatted(
                            node.url(), node.newWalletAddress(), tls.certificates(), tls.key()));
            ClusterNodeCheck check =
                    new ClusterNodeCheck(PoolOptions.ofFile(file).load(), key -> key);
            check.requireFiles();

            Files.delete(tls.key());

            assertThatThrownBy(check::requireFiles)
                    .hasMessageContaining(tls.key().toString());
        }
    }

    /** The miners of peer pools verify the host name in the certificate. */
    @Test
    void warnsWhenCertificateDoesNotCoverHostAdvertisedToPeerPools() throws IOException {
        var tls = TestCertificate.of("EC", "x", Duration.ofDays(365)).write(directory);
        Path file = Files.writeString(directory.resolve("pool.yaml"), """
            nodes: http://u:p@127.0.0.1:1
            address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
            payout: pplns
            data: %s
            tls: { certificate: %s, key: %s }
            federation: { members: %s, publicHost: Backup.example }
            """.formatted(
                        directory, tls.certificates(), tls.key(), "a1".repeat(32)));
        PoolSettings settings = CommandLine.populateCommand(new PoolOptions(), "--config=" + file)
                .load(new EnvironmentText(name -> null));
        Problems problems = new Problems(key -> key);
        Problems hints = new Problems(key -> key);
        new CertificateCheck(settings, problems, hints).check(Instant.now());
        assertThat(problems.list()).isEmpty();
        assertThat(hints.list()).singleElement().asString().contains(", not for backup.example");
    }
}
