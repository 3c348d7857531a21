package io.otedama.pool.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** A client of the HTTP API on a loopback port. Routes are relative to {@code /api/v1/}, and JSON has single quotes. */
public record ApiClient(int port) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public HttpResponse<String> request(String method, String route, String json, String credential)
            throws IOException, InterruptedException {
        return HTTP.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/")
                                .resolve(route))
                        .header("Authorization", "Bearer " + credential)
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                        .timeout(Duration.ofMinutes(5))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Sends a request, and expects it to succeed. */
    public JsonNode send(String method, String route, String json, String credential)
            throws IOException, InterruptedException {
        HttpResponse<String> response = request(method, route, json, credential);
        assertThat(response.statusCode()).as("%s: %s", route, response.body()).isBetween(200, 299);
        return new ObjectMapper().readTree(response.body());
    }

    public int status(String route, String credential) throws IOException, InterruptedException {
        return request("GET", route, "", credential).statusCode();
    }
}
