package io.otedama.simulation.world;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Hash256;
import io.otedama.internal.ByteArrays;
import io.otedama.node.regtest.RegtestTransaction;
import io.otedama.simulation.time.SimulatedTime;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A Stratum V1 client that submits one share at a time. */
public final class StratumConnection implements MinerConnection {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HexFormat HEX = HexFormat.of();

    private final Socket socket = new Socket();
    private final BufferedReader lines;
    private final String user;
    private final RegtestCoin coin;
    private final boolean usesEmptyJobs;
    private final byte[] extranonce1;
    private final int extranonce2Bytes;
    private long announcedWork;
    private long nextExtranonce2;
    private int nextId;

    /** The {@code mining.notify} that the miner works on; null before the first. */
    private Notification current;

    /** A newer job that waits until the current one has had a share; null if there is none. */
    private Notification postponed;

    private boolean hasSubmitted;

    private record Notification(JsonNode parameters, Job job) {
        boolean hasTransactions() {
            return !parameters.get(4).isEmpty();
        }

        boolean isClean() {
            return parameters.get(8).asBoolean();
        }
    }

    /**
     * @param usesEmptyJobs whether a job without transactions gets a share even if a newer one has arrived. Otherwise a
     *     coinbase-only job would be replaced before any simulated time has passed
     */
    public StratumConnection(
            InetSocketAddress pool,
            RegtestCoin coin,
            String userAgent,
            String user,
            String password,
            boolean usesEmptyJobs)
            throws IOException {
        this.coin = coin;
        this.usesEmptyJobs = usesEmptyJobs;
        this.user = user;
        try {
            socket.connect(pool);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) SimulatedTime.PATIENCE.toMillis());
            lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));

            JsonNode subscription = call("mining.subscribe", List.of(userAgent));
            if (subscription.hasNonNull("error")) {
                throw new IOException("subscription rejected: " + subscription);
            }
            extranonce1 = HEX.parseHex(subscription.at("/result/1").asText());
            extranonce2Bytes = subscription.at("/result/2").asInt();
            JsonNode login = call("mining.authorize", List.of(user, password));
            if (!login.path("result").asBoolean()) {
                throw new IOException("login rejected: " + login);
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    @Override
    public Optional<Job> job() throws IOException {
        while (lines.ready()) {
            read();
        }
        return Optional.ofNullable(current).map(Notification::job);
    }

    @Override
    public Optional<String> submit(LuckBand band) throws IOException {
        JsonNode work = current.parameters;
        hasSubmitted = true;
        if (postponed != null) {
            switchTo(postponed);
        }
        String extranonce2 = String.format("%0" + 2 * extranonce2Bytes + "x", nextExtranonce2++);
        byte[] root = Headers.sha256d(bytes(work.get(2)), extranonce1, HEX.parseHex(extranonce2), bytes(work.get(3)));
        for (JsonNode sibling : work.get(4)) {
            root = Headers.sha256d(root, bytes(sibling));
        }
        ByteBuffer header = Headers.header(
                number(work.get(5)),
                Headers.swapWords(bytes(work.get(1))),
                root,
                number(work.get(7)),
                number(work.get(6)),
                0);
        String nonce = HEX.toHexDigits(coin.scale().solve(header, band));
        JsonNode response = call(
                "mining.submit",
                List.of(user, work.get(0).asText(), extranonce2, work.get(7).asText(), nonce));
        return response.path("result").asBoolean()
                ? Optional.empty()
                : Optional.of(response.at("/error/1").asText());
    }

    private JsonNode call(String method, List<String> parameters) throws IOException {
        int id = ++nextId;
        String request = JSON.writeValueAsString(Map.of("id", id, "method", method, "params", parameters));
        socket.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
        JsonNode message = read();
        while (message.path("id").asInt() != id) {
            message = read();
        }
        return message;
    }

    private JsonNode read() throws IOException {
        String line = lines.readLine();
        if (line == null) {
            throw new EOFException("the pool closed the connection");
        }
        JsonNode message = JSON.readTree(line);
        JsonNode parameters = message.path("params");
        switch (message.path("method").asText()) {
            case "mining.set_difficulty" ->
                announcedWork = coin.scale().workOf(parameters.get(0).asDouble());
            case "mining.notify" -> onNotification(new Notification(parameters, jobOf(parameters)));
            default -> {}
        }
        return message;
    }

    private void onNotification(Notification next) {
        if (usesEmptyJobs
                && current != null
                && !current.hasTransactions()
                && !hasSubmitted
                && !next.isClean()
                && next.job.tip().equals(current.job.tip())) {
            postponed = next;
        } else {
            switchTo(next);
        }
    }

    private void switchTo(Notification next) {
        hasSubmitted &= !next.isClean();
        current = next;
        postponed = null;
    }

    private Job jobOf(JsonNode work) {
        Hash256 parent = Hash256.ofInternal(Headers.swapWords(bytes(work.get(1))));
        byte[] coinbase = ByteArrays.concat(bytes(work.get(2)), bytes(work.get(3)));
        return new Job(
                parent.toString(),
                announcedWork,
                new String(coinbase, StandardCharsets.ISO_8859_1),
                coin.valueOf(
                        parent,
                        number(work.get(6)),
                        coinbaseValue(work),
                        !work.get(4).isEmpty()));
    }

    private long coinbaseValue(JsonNode work) {
        byte[] extranonces = new byte[extranonce1.length + extranonce2Bytes];
        return RegtestTransaction.parse(ByteArrays.concat(bytes(work.get(2)), extranonces, bytes(work.get(3))))
                .outputValue();
    }

    private static byte[] bytes(JsonNode hex) {
        return HEX.parseHex(hex.asText());
    }

    private static int number(JsonNode hex) {
        return Integer.parseUnsignedInt(hex.asText(), 16);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
