package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A pool that was started with the commands of a guide, and is observed through its HTTP API. */
final class GuidePool implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String KEY_LINE = "admin key, shown this once: ";

    private final CommandThread command;
    private final InetSocketAddress stratum;
    private final String api;
    private final String key;

    private GuidePool(CommandThread command) throws InterruptedException {
        this.command = command;
        this.stratum = new InetSocketAddress("127.0.0.1", command.awaitPort());
        this.api = "http://" + command.awaitLine("http: listening on ") + "/api/v1/";
        command.awaitErr(KEY_LINE);
        this.key = command.err().replaceFirst("(?s).*?" + KEY_LINE + "(\\S+).*", "$1");
    }

    /** Returns the contents of a page's code blocks in one language. */
    static List<String> blocks(String page, String language) {
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /**
     * Saves the settings as {@code pool.yaml} and runs the commands, of which the last is the one that keeps running.
     */
    static GuidePool start(Path directory, String settings, String commands) throws IOException, InterruptedException {
        Path file = Files.writeString(Files.createDirectories(directory).resolve("pool.yaml"), settings);
        List<String[]> lines =
                commands.lines().map(line -> arguments(line, file)).toList();
        for (String[] line : lines.subList(0, lines.size() - 1)) {
            CommandRun run = CommandRun.of(line);
            assertThat(run.exitCode()).as("%s: %s", List.of(line), run.err()).isZero();
        }
        CommandThread running = CommandThread.start(lines.get(lines.size() - 1));
        try {
            return new GuidePool(running);
        } catch (AssertionError | InterruptedException e) {
            running.close();
            throw e;
        }
    }

    private static String[] arguments(String line, Path file) {
        assertThat(line).startsWith("otedama-pool ");
        return Stream.of(line.split(" "))
                .skip(1)
                .map(word -> word.equals("pool.yaml") ? file.toString() : word)
                .toArray(String[]::new);
    }

    InetSocketAddress stratum() {
        return stratum;
    }

    JsonNode get(String route) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(api + route)));
    }

    JsonNode post(String route) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(api + route))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{}")));
    }

    private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = HTTP.send(
                request.header("Authorization", "Bearer " + key).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        return new ObjectMapper().readTree(response.body());
    }

    @Override
    public void close() {
        command.close();
    }
}
