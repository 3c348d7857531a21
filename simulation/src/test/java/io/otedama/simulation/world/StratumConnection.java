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
    private final long subsidy;
    private final byte[] extranonce1;
    private final int extranonce2Bytes;
    private long announcedWork;
    private long nextExtranonce2;
    private int nextId;

    /** The parameters of the newest {@code mining.notify}, and the job that they describe. */
    private JsonNode notification;

    private Job job;

    public StratumConnection(InetSocketAddress pool, Miner miner, String user, String password, long subsidy)
            throws IOException {
        this.subsidy = subsidy;
        this.user = user;
        try {
            socket.connect(pool);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) SimulatedTime.PATIENCE.toMillis());
            lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            String userAgent = miner.hasSmallCoinbaseLimit() ? "sim-small/1" : "sim-large/1";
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
        return Optional.ofNullable(job);
    }

    @Override
    public Optional<String> submit(LuckBand band) throws IOException {
        JsonNode work = notification;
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
        String nonce = HEX.toHexDigits(Headers.solve(header, band));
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
                announcedWork = Difficulties.workOf(parameters.get(0).asDouble());
            case "mining.notify" -> {
                notification = parameters;
                String coinbase = parameters.get(2).asText() + parameters.get(3).asText();
                job = new Job(
                        Hash256.ofInternal(Headers.swapWords(bytes(parameters.get(1))))
                                .toString(),
                        announcedWork,
                        new String(HEX.parseHex(coinbase), StandardCharsets.ISO_8859_1),
                        coinbaseValue(parameters) - subsidy);
            }
            default -> {}
        }
        return message;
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
