package io.otedama.simulation.year;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.simulation.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** Receives each of the pool's notifications separately, because a batch lists only its newest. */
final class Webhook {
    /** All but offline workers: nobody mines while the clock jumps. */
    private static final List<String> TOPICS = List.of("blocks", "payments", "alarms", "components", "accounts");

    private static final Set<String> ROUTINE_KINDS =
            Set.of("block-found", "block-mature", "payment-sent", "component-up", "address-changed");

    private final World world;
    private final Queue<JsonNode> events = new ConcurrentLinkedQueue<>();

    Webhook(World world) {
        this.world = world;
    }

    void install() {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                try (exchange) {
                    events.add(Json.parse(exchange.getRequestBody().readAllBytes()));
                    exchange.sendResponseHeaders(200, -1);
                }
            });
            server.start();
            world.onClose(() -> server.stop(0));
            String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
            world.settings().set("notify", List.of(Map.of("form", "events", "to", url, "only", TOPICS)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Lets the notifier read the pool and deliver all that it has, and returns the problems since the last call. A notifier that read
     * health only just after each jump would take two brief issues for one that lasted all the time between.
     */
    List<JsonNode> takeProblems() {
        world.time().skip(Duration.ofSeconds(1));
        world.time().runTasks("otedama-news");
        world.time().runTasks("otedama-notify");
        return Stream.generate(events::poll)
                .takeWhile(Objects::nonNull)
                .filter(event -> !ROUTINE_KINDS.contains(event.path("kind").asText()))
                .toList();
    }
}
