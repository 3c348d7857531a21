package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigurationException;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.embed.OtedamaBuilder;
import io.otedama.pool.input.YamlFile;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.FirmwareTable;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Files and values far larger than any real use are rejected with an error that identifies them, or are read in linear
 * time.
 */
class OversizedInputTest {
    private static final String SETTINGS = """
            nodes: http://user:secret@127.0.0.1:1
            address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
            """;

    @TempDir
    Path directory;

    private Path hugeFile(String name) throws IOException {
        Path file = directory.resolve(name);
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(2 << 20);
        }
        return file;
    }

    private Path settings(String extraSettings) throws IOException {
        return Files.writeString(directory.resolve("pool.yaml"), SETTINGS + extraSettings);
    }

    private static void assertTooLarge(CommandRun run, Path file) {
        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.err().length()).isLessThan(5_000);
        assertThat(run.err()).contains(file.toString(), "larger than 1 MiB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"chains", "firmware"})
    void rejectsOversizedFileReferencedBySettings(String key) throws IOException {
        Path file = hugeFile("huge.txt");
        assertTooLarge(
                CommandRun.of("run", "--config", settings(key + ": " + file).toString()), file);
    }

    @Test
    void rejectsOversizedArgumentFile() throws IOException {
        Path file = hugeFile("arguments");
        assertTooLarge(CommandRun.of("check", "@" + file), file);
    }

    @Test
    void rejectsOversizedNestedArgumentFile() throws IOException {
        Path file = hugeFile("inner");
        Path outer = Files.writeString(directory.resolve("outer"), "check\n@" + file);
        assertTooLarge(CommandRun.of("@" + outer), file);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void rejectsOversizedArgumentFileThatIsAPipe() throws Exception {
        Path content = hugeFile("content");
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Process writer = new ProcessBuilder("cp", content.toString(), pipe.toString()).start();
        try {
            assertTooLarge(CommandRun.of("check", "@" + pipe), pipe);
        } finally {
            writer.destroy();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void argumentFileMayHaveByteOrderMarkAndCrlf(String encoding) throws IOException {
        Path file = directory.resolve("arguments");
        String text = "\ufeffcheck # a comment\r\n@" + file + "\r\n\"--version\"\r\n";
        Files.writeString(file, text, Charset.forName(encoding));
        CommandRun run = CommandRun.of("@" + file);
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
    }

    @Test
    void rejectsOversizedSecretAndPropertiesFiles() throws IOException {
        Path file = hugeFile("huge.properties");
        assertThatThrownBy(() -> Otedama.builder(file)).hasMessageContainingAll(file.toString(), "larger than");
        OtedamaBuilder pool = Otedama.builder(settings("")).environment(Map.of("OTEDAMA_WALLET_FILE", file.toString()));
        assertThatThrownBy(pool::build).hasMessageContainingAll("OTEDAMA_WALLET_FILE", file.toString(), "larger than");
    }

    /** These settings are also read to find the libraries that they need. */
    @ParameterizedTest
    @ValueSource(strings = {"OTEDAMA_WALLET_FILE", "OTEDAMA_STORE_FILE", "OTEDAMA_BACKUP_TO_FILE"})
    void unreadableSecretIsNotTakenForAnUnsetOne(String variable) throws IOException {
        String missing = directory.resolve("missing").toString();
        OtedamaBuilder pool = Otedama.builder(settings("")).environment(Map.of(variable, missing));
        assertThatThrownBy(pool::build).hasMessageContainingAll(variable, missing);
    }

    @Test
    void fileFullOfErrorsReportsOnlyTheFirstFew() throws IOException {
        Path junk = Files.writeString(directory.resolve("junk.txt"), "junk\n".repeat(5_000));
        assertThat(FirmwareTable.problems(junk).size()).isBetween(1, 50);
        assertThatThrownBy(PoolOptions.ofFile(settings("chains: " + junk))::load)
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        e -> assertThat(e.problems().size()).isBetween(1, 50));
    }

    /** A quadratic pattern needs many minutes for each of these, and so exceeds the time limit of every test. */
    @ParameterizedTest
    @Tag(Tags.SLOW)
    @ValueSource(strings = {"\n", " \n", "\r"})
    void manyBlankLinesAreIgnored(String blank) throws IOException {
        Map<?, ?> clean = YamlFile.read(settings(""));
        assertThat(YamlFile.read(settings(blank.repeat(400_000)))).isEqualTo(clean);
    }

    @ParameterizedTest
    @ValueSource(strings = {"- ", "password: x ", "x: a://"})
    void aLongRepetitiveLineIsRejected(String piece) throws IOException {
        Path file = settings(piece.repeat(200_000 / piece.length()));
        assertThatThrownBy(PoolOptions.ofFile(file)::load).isInstanceOf(ConfigurationException.class);
    }

    @Test
    void aLongValueIsRejectedBeforeItIsParsed() throws IOException {
        Path file = settings("payout: a" + " ".repeat(10_000) + "b");
        assertThatThrownBy(PoolOptions.ofFile(file)::load)
                .hasMessageContainingAll("payout", "10002 characters", "8192");
    }

    @Test
    void oversizedListErrorStatesTheLimit() throws IOException {
        String networks = IntStream.rangeClosed(0, 1_000)
                .mapToObj(i -> "10." + i / 256 + "." + i % 256 + ".0/24")
                .collect(Collectors.joining(", "));
        assertThatThrownBy(PoolOptions.ofFile(settings("guard: {deny: [" + networks + "]}"))::load)
                .hasMessageContainingAll("guard.deny", "1001 networks", "at most 1000");
    }
}
