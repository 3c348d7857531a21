package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The base of a guide's test: hands out the page's code and hosts to run it on, and prints their transcripts. */
@Tag(Tags.GUIDE)
abstract class GuideRunner {
    /** The address of a miner that needs no wallet. */
    static final String MINER = "bcrt1qrp33g0q5c5txsp9arysrx4k6zdkfs4nce4xj0gdcccefvpysxf3qzf4jry";

    final Page page;

    private final List<Excerpt> claimed = new ArrayList<>();
    private final List<Host> hosts = new ArrayList<>();
    private final Map<String, Integer> ports = new HashMap<>();

    @RegisterExtension
    final AfterTestExecutionCallback everyClaimIsUsed = context -> {
        if (context.getExecutionException().isEmpty()) {
            assertThat(claimed).as("code that the test claims but does not use").allMatch(Excerpt::isUsed);
        }
    };

    @TempDir
    private Path directory;

    GuideRunner(String page) {
        this.page = Page.read(page);
    }

    /** Claims the only block that matches. Call it in a field's initializer. */
    Excerpt block(String regex) {
        return claim(page.block(regex));
    }

    /** Claims the only command that matches, for a block that cannot run as one script. */
    Excerpt command(String regex) {
        return claim(page.command(regex));
    }

    /** Claims all blocks of a language. */
    List<Excerpt> blocks(String language) {
        return page.blocks().stream()
                .filter(block -> block.language().equals(language))
                .map(this::claim)
                .toList();
    }

    private Excerpt claim(Excerpt excerpt) {
        claimed.add(excerpt);
        return excerpt;
    }

    List<Excerpt> claimed() {
        return claimed;
    }

    /** @param name the host's name or IP address in the guide */
    Host host(String name) throws IOException {
        Host host = new Host(name, directory.resolve(name), ports);
        hosts.add(host);
        return host;
    }

    @AfterEach
    void shutDownHosts() throws IOException {
        for (Host host : hosts) {
            host.shutDown();
        }
        hosts.forEach(host -> System.out.println(host.transcript()));
    }
}
