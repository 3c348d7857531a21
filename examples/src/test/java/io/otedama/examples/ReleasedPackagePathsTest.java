package io.otedama.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A host keeps the files that the Debian package of 57e115386 has created, and its running service keeps its script, so
 * later packages must use the same paths. {@link DebianServiceCheck} runs the upgrade itself.
 */
class ReleasedPackagePathsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            debian/control/postinst, /var/lib/otedama-pool/jvm.options.md5
            debian/control/postinst, /etc/systemd/system/otedama.service.d/linked-backup.conf
            debian/control/postinst, /etc/otedama/pool.yaml
            debian/control/postinst, /etc/otedama/jvm.options
            debian/control/postrm,   /var/lib/otedama-pool/$name.md5
            debian/control/postrm,   /var/lib/otedama-pool/settings-link
            otedama.service,         StateDirectory=otedama
            otedama.service,         RuntimeDirectory=otedama
            otedama.service,         EnvironmentFile=-/etc/otedama/secrets
            otedama.service,         /opt/otedama/serve /opt/otedama/bin/otedama
            serve,                   ${RUNTIME_DIRECTORY%%:*}/environment}
            """)
    void thePackageStillUses(String file, String path) {
        assertThat(Path.of("packaging", file)).content(UTF_8).containsPattern(Pattern.quote(path) + "(?![\\w./-])");
    }
}
