package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.pool.testkit.CommandThread;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;

/** A pool that runs in this process, and is observed through its HTTP API. */
final class ApiPool implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String KEY_LINE = "admin key, shown this once: ";

    private final CommandThread command;
    private final InetSocketAddress stratum;
    private final String api;
    private final String key;

    private ApiPool(CommandThread command) throws InterruptedException {
        this.command = command;
        this.stratum = new InetSocketAddress("127.0.0.1", command.awaitPort());
        this.api = "http://" + command.awaitLine("http: listening on ") + "/api/v1/";
        command.awaitErr(KEY_LINE);
        this.key = command.err().replaceFirst("(?s).*?" + KEY_LINE + "(\\S+).*", "$1");
    }

    /** Saves the settings as {@code pool.yaml} and runs them. */
    static ApiPool start(Path directory, String settings) throws IOException, InterruptedException {
        Path file = Files.writeString(Files.createDirectories(directory).resolve("pool.yaml"), settings);
        CommandThread running = CommandThread.start("run", "--config", file.toString());
        try {
            return new ApiPool(running);
        } catch (AssertionError | InterruptedException e) {
            running.close();
            throw e;
        }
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
