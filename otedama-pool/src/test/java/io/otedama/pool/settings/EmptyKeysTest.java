package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.input.EnvironmentText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

class EmptyKeysTest {
    private static final String GOOD =
            "nodes: http://user:pass@127.0.0.1:8332\naddress: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080\n";

    @TempDir
    Path directory;

    private PoolSettings load(String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve("pool.yaml"), yaml);
        PoolOptions options = CommandLine.populateCommand(new PoolOptions(), "--config", file.toString());
        return options.load(new EnvironmentText(name -> null));
    }

    @Test
    void emptyKeyIsTreatedAsAbsentAndLogged() throws IOException {
        Logger log = (Logger) LoggerFactory.getLogger(PoolOptions.class);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        log.addAppender(logged);

        PoolSettings settings = load(GOOD + "federation:\n#  members: [x]\ntls:\nguard:\n  exempt:\n  deny: []\n");
        PoolSettings plain = load(GOOD);

        log.detachAppender(logged);
        assertThat(settings.federation()).isNull();
        assertThat(settings.engine().guard()).isEqualTo(plain.engine().guard());
        assertThat(logged.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .filteredOn(message -> message.contains("no value is given"))
                .singleElement()
                .asString()
                .contains("pool.yaml: no value is given for federation, tls, guard.exempt,");
    }

    @Test
    void quotedVariableValueIsLogged() throws IOException {
        Path file = Files.writeString(directory.resolve("pool.yaml"), GOOD + "coinbaseTag: ${TAG}\n");
        Logger log = (Logger) LoggerFactory.getLogger(PoolOptions.class);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        log.addAppender(logged);

        PoolOptions.ofFile(file).load(new EnvironmentText(Map.of("TAG", "'ours'")::get));
        log.detachAppender(logged);

        assertThat(logged.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(message -> message.startsWith("The value of ${TAG} is enclosed in quotes"));
    }

    @Test
    void detectsUnindentedSection() {
        assertThat(problems("data: x\nfederation:\nlisten: 0.0.0.0:3340\nmembers: [x]\n"))
                .containsExactly("members: is not a setting. Indent it by two spaces if it belongs to federation");
        assertThat(problems("limits.maxWorkers: 5\n"))
                .containsExactly("limits.maxWorkers: is not a setting."
                        + " Write maxWorkers on a line of its own below limits:, indented");
        assertThat(problems("limits:\nmaxWorkers: 5\n"))
                .singleElement()
                .asString()
                .endsWith("belongs to limits");
    }

    private List<String> problems(String yaml) {
        return catchThrowableOfType(ConfigurationException.class, () -> load(GOOD + yaml)).problems().stream()
                .map(Object::toString)
                .toList();
    }
}
