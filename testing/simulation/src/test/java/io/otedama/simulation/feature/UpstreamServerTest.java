package io.otedama.simulation.feature;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.simulation.feature.UpstreamServer.Behaviour;
import io.otedama.simulation.world.Scale;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class UpstreamServerTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void ignoredSharesAreRejectedWhenTheFaultEnds() throws IOException {
        RegtestChain chain = RegtestChain.builder().build();
        try (UpstreamServer server = new UpstreamServer("first", chain::template, Scale.SMALL, 1, false)) {
            URI url = URI.create(server.url());
            try (Socket client = new Socket(url.getHost(), url.getPort())) {
                BufferedReader responses =
                        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
                server.behave(Behaviour.IGNORES_SHARES);
                send(client, 1, "mining.submit");
                send(client, 2, "mining.ping");
                assertThat(JSON.readTree(responses.readLine()).path("id").asInt())
                        .isEqualTo(2);

                server.behave(Behaviour.HONEST);
                send(client, 3, "mining.ping");

                JsonNode late = JSON.readTree(responses.readLine());
                assertThat(late.path("id").asInt()).isEqualTo(1);
                assertThat(late.path("result").asBoolean(true)).isFalse();
                assertThat(server.takeAcceptedWork()).isZero();
            }
        }
    }

    private static void send(Socket client, int id, String method) throws IOException {
        String request = JSON.createObjectNode().put("id", id).put("method", method) + "\n";
        client.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
    }
}
