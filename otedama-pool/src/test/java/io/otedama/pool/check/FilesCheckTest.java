package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class FilesCheckTest {
    @TempDir
    private Path directory;

    private final Problems problems = new Problems(key -> key);
    private final Problems hints = new Problems(key -> key);

    private void check(String user, Path data) throws IOException {
        Path file = Files.writeString(
                directory.resolve("pool.yaml"),
                "nodes: http://u:p@127.0.0.1:1\naddress: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080\n"
                        + "listen: 127.0.0.1:0\ndata: " + data);
        PoolSettings settings = CommandLine.populateCommand(new PoolOptions(), "--config=" + file)
                .load(new EnvironmentText(name -> null));
        new FilesCheck(settings, user, problems, hints).check();
    }

    /** Other programs use the parent directory too, so its owner must not change. */
    @Test
    void advisesCreatingMissingDataDirectoryForPoolUser() throws IOException {
        check("otedama", Path.of("/proc/otedama"));
        assertThat(problems.list())
                .singleElement()
                .asString()
                .satisfies(text -> assertThat(text)
                        .startsWith("data: /proc/otedama does not exist, and otedama cannot create it in /proc")
                        .contains("sudo install -d -o otedama /proc/otedama")
                        .doesNotContain("chown"));
    }

    /** An earlier start may have left its ledger at the same relative path from another working directory. */
    @Test
    void advisesAbsolutePathForUncreatableRelativeDirectory() throws IOException {
        check("otedama", Path.of("../../../../../../../../../../../../proc/otedama"));
        assertThat(problems.list()).singleElement().asString().contains("an absolute path");
    }

    @Test
    void warnsThatCheckAsRootMayHidePermissionProblems() throws IOException {
        check("otedama", directory);
        assertThat(hints.list()).isEmpty();
        check("root", directory);
        assertThat(hints.list()).singleElement().asString().startsWith("data: was checked as root");
        assertThat(problems.list()).isEmpty();
    }

    /** Debian's installer maps the host name to this address in /etc/hosts. */
    @Test
    void warnsAboutHostNameThatResolvesToLoopback() throws IOException {
        byte[] own = {127, 0, 1, 1};
        for (String host : new String[] {"localhost", "pool.example.org"}) {
            InetSocketAddress listen = new InetSocketAddress(InetAddress.getByAddress(host, own), 3333);
            ListenCheck.checkLoopbackName("listen", listen, hints);
        }
        ListenCheck.checkLoopbackName("listen", new InetSocketAddress("127.0.0.1", 3333), hints);
        ListenCheck.checkLoopbackName("listen", new InetSocketAddress("::1", 3333), hints);
        assertThat(hints.list())
                .singleElement()
                .asString()
                .startsWith("listen: pool.example.org is 127.0.1.1 here")
                .contains("Write 0.0.0.0:3333");
    }
}
