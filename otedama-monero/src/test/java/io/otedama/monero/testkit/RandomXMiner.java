package io.otedama.monero.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.monero.randomx.RandomX;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Predicate;

/** A miner that speaks xmrig's protocol one step at a time, so that a test decides which shares it sends. */
public final class RandomXMiner implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HexFormat HEX = HexFormat.of();
    private static final int NONCE_OFFSET = 39;
    private static final int TIMEOUT_MS = 120_000;

    private final RandomX randomX;
    private final Socket socket;
    private final BufferedReader in;
    private JsonNode job;
    private int nextId = 1;
    private int nextNonce;

    /** A share as it goes over the wire. */
    public record Share(String jobId, String nonce, String result) {
        /** Returns whether the hash is a block at this network difficulty. */
        public boolean solves(long difficulty) {
            byte[] littleEndian = HEX.parseHex(result);
            byte[] hash = new byte[littleEndian.length];
            for (int i = 0; i < hash.length; i++) {
                hash[i] = littleEndian[hash.length - 1 - i];
            }
            return new BigInteger(1, hash)
                            .multiply(BigInteger.valueOf(difficulty))
                            .bitLength()
                    <= 256;
        }
    }

    public RandomXMiner(int port, RandomX randomX) throws IOException {
        this.randomX = randomX;
        this.socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MS);
        this.in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    /** Returns {@code OK} or the error message. */
    public String login(String user) throws IOException {
        return request("login", Map.of("login", user, "pass", "x", "agent", "test/1.0"));
    }

    /** Returns the response's status or its error message. */
    public String request(String method, Map<String, ?> params) throws IOException {
        JsonNode response = call(method, params);
        return response.has("result")
                ? response.at("/result/status").asText()
                : response.at("/error/message").asText();
    }

    /** Returns the whole response. */
    public JsonNode call(String method, Map<String, ?> params) throws IOException {
        int id = nextId++;
        String line = JSON.writeValueAsString(Map.of("id", id, "method", method, "params", params)) + "\n";
        socket.getOutputStream().write(line.getBytes(StandardCharsets.UTF_8));
        JsonNode response = read();
        while (response.path("id").asInt() != id) {
            response = read();
        }
        return response;
    }

    private JsonNode read() throws IOException {
        String line = in.readLine();
        if (line == null) {
            throw new EOFException("the pool has closed the connection");
        }
        JsonNode message = JSON.readTree(line);
        if (message.path("method").asText().equals("job")) {
            job = message.path("params");
        } else if (message.path("result").has("job")) {
            job = message.at("/result/job");
        }
        return message;
    }

    /** Reads until the newest job is for at least this height, and returns it. */
    public JsonNode awaitJob(int height) throws IOException {
        while (job == null || job.path("height").asInt() < height) {
            read();
        }
        return job;
    }

    /** Hashes the newest job until a share meets its target and the condition. */
    public Share find(Predicate<Share> wanted) {
        ByteBuffer blob = littleEndian(job.path("blob").asText());
        long target = littleEndian(job.path("target").asText()).getLong();
        while (true) {
            blob.putInt(NONCE_OFFSET, nextNonce++);
            byte[] hash = randomX.use(job.path("seed_hash").asText()).hash(blob.array());
            Share share = new Share(
                    job.path("job_id").asText(),
                    HEX.formatHex(blob.array(), NONCE_OFFSET, NONCE_OFFSET + Integer.BYTES),
                    HEX.formatHex(hash));
            if (Long.compareUnsigned(littleEndian(share.result()).getLong(24), target) < 0 && wanted.test(share)) {
                return share;
            }
        }
    }

    private static ByteBuffer littleEndian(String hex) {
        return ByteBuffer.wrap(HEX.parseHex(hex)).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns {@code OK} or the error message. */
    public String submit(Share share) throws IOException {
        return request("submit", Map.of("job_id", share.jobId(), "nonce", share.nonce(), "result", share.result()));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
