package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.regex.Pattern;

/** The operator's webhook, which keeps and prints every notification. One thread reads it. */
final class Inbox implements AutoCloseable {
    private static final int PORT = 8000;

    /** An outflow is the slowest to be reported, after about four minutes. */
    private static final Duration TIMEOUT = Duration.ofMinutes(8);

    /** The kinds that report no problem of the pool. A test's miners connect for one share, and so do go offline. */
    private static final Pattern INFORMATION = Pattern.compile(
            "block-found|payment-sent|address-changed|signer-report|logins-rejected|worker-(silent|resumed|slow|recovered)");

    private final Host host;
    private final HttpServer server;

    /** Delivery is at least once. */
    private final Set<Entry> entries = new CopyOnWriteArraySet<>();

    private int read;

    record Entry(String sender, String kind, JsonNode event) {
        /** Returns the sender, and the health code, the resolved component or else the kind. */
        String summary() {
            return sender + ": "
                    + (kind.equals("component-up")
                            ? "resolved " + event.path("component").asText()
                            : event.path("code").asText(kind));
        }

        String text() {
            return event.path("text").asText();
        }

        /** Returns the first command of this name that the text prints. */
        String command(String name) {
            return Pattern.compile("`(otedama " + name + " [^`]+)`")
                    .matcher(text())
                    .results()
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no " + name + " in " + text()))
                    .group(1);
        }
    }

    Inbox(Host host) throws IOException {
        this.host = host;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), host.port(PORT)), 0);
        server.createContext("/", this::receive);
        server.start();
    }

    /** Returns the setting that subscribes it to all of a program's topics. It becomes a loopback URL on that host. */
    String setting(String sender) {
        return "notify: http://" + host.name() + ":" + PORT + "/" + sender + "\n";
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode message = new ObjectMapper().readTree(exchange.getRequestBody());
            String sender = exchange.getRequestURI().getPath().substring(1);
            for (JsonNode event : message.path("newest")) {
                Entry entry = new Entry(sender, message.path("kind").asText(), event);
                if (entries.add(entry)) {
                    System.out.println("notification from " + entry.summary() + " ("
                            + message.path("title").asText() + "): " + entry.text());
                }
            }
            exchange.sendResponseHeaders(204, -1);
        }
    }

    /** Waits for a further problem or resolution, and returns it if it has this summary. */
    Entry awaitNext(String summary) {
        await(summary).atMost(TIMEOUT).until(() -> problems().size() > read);
        Entry next = problems().get(read++);
        assertThat(next.summary()).as(next.text()).isEqualTo(summary);
        return next;
    }

    /** Returns the problems and their resolutions, oldest first. */
    List<Entry> problems() {
        return entries.stream()
                .filter(entry -> !INFORMATION.matcher(entry.kind).matches())
                .toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
