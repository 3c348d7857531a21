package io.otedama.stratum.firmware;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.stratum.MinerSocket;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A Stratum V1 miner with the quirks that its script configures. It builds its own block headers. */
final class ScriptedV1Miner implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final FirmwarePool pool;
    private final String user;
    private final MinerSocket socket;
    private final List<String> warnings = new ArrayList<>();
    private int lastRequestId;

    // Quirks
    private int maxCoinbaseBytes = Integer.MAX_VALUE;
    private int truncatedCoinbaseBytes = Integer.MAX_VALUE;
    private int maxLineBytes = Integer.MAX_VALUE;
    private @Nullable Integer versionBits;
    private boolean omitsLeadingZeros;
    private int sentExtranonce2Bytes;

    // State received from the pool
    private String extranonce1 = "";
    private int extranonce2Bytes;
    private Difficulty difficulty = Difficulty.ONE;
    private @Nullable JsonNode job;
    private int jobs;
    private int jobsBeforeFailing = Integer.MAX_VALUE;
    private int nonce;

    ScriptedV1Miner(FirmwarePool pool, String sourceAddress) throws IOException {
        this.pool = pool;
        // Each miner needs its own name, because the pool remembers workers.
        this.user = "addr." + sourceAddress.substring(sourceAddress.lastIndexOf('.') + 1);
        this.socket = new MinerSocket(pool.address(), sourceAddress);
    }

    // ---- quirks

    /** Sets the size of the coinbase buffer; a longer coinbase crashes the miner. */
    ScriptedV1Miner crashesAbove(int coinbaseBytes) {
        maxCoinbaseBytes = coinbaseBytes;
        return this;
    }

    /** Sets the size of the coinbase buffer; a longer coinbase is truncated and then hashed. */
    ScriptedV1Miner truncatesCoinbasesTo(int bytes) {
        truncatedCoinbaseBytes = bytes;
        return this;
    }

    ScriptedV1Miner readsLinesUpTo(int bytes) {
        maxLineBytes = bytes;
        return this;
    }

    /** Sets these bits on top of the job's version, and sends them with each share. */
    ScriptedV1Miner rolls(int bits) {
        versionBits = bits;
        return this;
    }

    /** Makes the miner send blanks for the leading zeros of extranonce2, and omit those of the nonce. */
    ScriptedV1Miner omitsLeadingZeros() {
        omitsLeadingZeros = true;
        return this;
    }

    /** Makes the miner send an extranonce2 of this size, whatever size the pool assigns. */
    ScriptedV1Miner sendsExtranonce2Of(int bytes) {
        sentExtranonce2Bytes = bytes;
        return this;
    }

    // ---- requests

    /** Sends a request and processes incoming messages until its response arrives. */
    JsonNode call(String method, String params) throws IOException {
        int id = send(method, params);
        return awaitResult(id);
    }

    private int send(String method, String params) throws IOException {
        int id = ++lastRequestId;
        socket.send(request(id, method, params));
        return id;
    }

    private static String request(int id, String method, String params) {
        return "{\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":" + params + "}";
    }

    ScriptedV1Miner subscribes(String userAgent) throws IOException {
        onSubscribed(call("mining.subscribe", "[\"" + userAgent + "\"]"));
        return this;
    }

    private void onSubscribed(JsonNode result) {
        extranonce1 = result.path(1).asText();
        extranonce2Bytes =
                sentExtranonce2Bytes > 0 ? sentExtranonce2Bytes : result.path(2).asInt();
    }

    ScriptedV1Miner configures(String options) throws IOException {
        assertThat(call("mining.configure", "[[\"version-rolling\"]," + options + "]")
                        .path("version-rolling")
                        .asBoolean())
                .isTrue();
        return this;
    }

    ScriptedV1Miner authorizes(String password) throws IOException {
        assertThat(call("mining.authorize", "[\"" + user + "\",\"" + password + "\"]")
                        .asBoolean())
                .isTrue();
        while (job == null) {
            handle(readMessage());
        }
        return this;
    }

    /**
     * Sends configure, subscribe and authorize in one write, and assumes that the next three lines are their responses.
     */
    ScriptedV1Miner pipelinesHandshake(String userAgent) throws IOException {
        socket.sendRaw(request(1, "mining.configure", "[[\"version-rolling\"],{\"version-rolling.mask\":\"ffffffff\"}]")
                + "\n" + request(2, "mining.subscribe", "[\"" + userAgent + "\"]") + "\n"
                + request(3, "mining.authorize", "[\"" + user + "\",\"x\"]") + "\n");
        lastRequestId = 3;
        for (int id = 1; id <= 3; id++) {
            JsonNode response = readMessage();
            assertThat(response.path("id").asInt())
                    .as("the answer to %s, not %s", id, response)
                    .isEqualTo(id);
            if (id == 2) {
                onSubscribed(response.path("result"));
            }
        }
        while (job == null) {
            handle(readMessage());
        }
        return this;
    }

    // ---- work

    /** Finds and submits the given number of shares, asserting that each is accepted. */
    ScriptedV1Miner mines(int shares) throws IOException {
        for (int i = 0; i < shares; i++) {
            assertThat(submit(true)).as("share %s of %s", i, job).isEqualTo("");
        }
        return this;
    }

    /** Submits the given number of invalid shares, as failing hardware does. */
    ScriptedV1Miner sendsInvalidShares(int shares) throws IOException {
        jobsBeforeFailing = jobs;
        for (int i = 0; i < shares; i++) {
            assertThat(submit(false)).contains("low difficulty");
        }
        return this;
    }

    /** Submits a share and returns the rejection reason, or an empty string if it is accepted. */
    private String submit(boolean valid) throws IOException {
        JsonNode work = Objects.requireNonNull(job);
        String extranonce2 = "0".repeat(2 * extranonce2Bytes - 1) + "1";
        byte[] coinbase = Hex.decode(
                work.get(2).asText() + extranonce1 + extranonce2 + work.get(3).asText());
        assertThat(coinbase.length).as("coinbase").isLessThanOrEqualTo(maxCoinbaseBytes);
        byte[] hashedCoinbase = Arrays.copyOf(coinbase, Math.min(coinbase.length, truncatedCoinbaseBytes));
        List<Hash256> branch = new ArrayList<>();
        work.get(4).forEach(sibling -> branch.add(Hash256.ofInternal(Hex.decode(sibling.asText()))));
        int bits = versionBits == null ? 0 : versionBits;
        nonce = new NonceSearch(
                        word(work.get(5)) | bits,
                        previous(work.get(1).asText()),
                        MerkleTree.fold(Sha256d.of(hashedCoinbase), branch),
                        word(work.get(7)),
                        word(work.get(6)))
                .search(nonce + 1, target(), valid);
        String sent = omitsLeadingZeros ? extranonce2.replace('0', ' ') : extranonce2;
        String params = "[\"" + user + "\",\"" + work.get(0).asText() + "\",\"" + sent + "\",\""
                + work.get(7).asText() + "\",\"" + (omitsLeadingZeros ? Integer.toHexString(nonce) : Hex.encode8(nonce))
                + "\""
                + (versionBits == null ? "" : ",\"" + Hex.encode8(versionBits) + "\"") + "]";
        int id = send("mining.submit", params);
        JsonNode response = awaitResponse(id);
        return response.path("result").asBoolean()
                ? ""
                : response.path("error").path(1).asText("no reason");
    }

    private Target target() {
        return difficulty.toTarget(1);
    }

    private static int word(JsonNode hex) {
        return Integer.parseUnsignedInt(hex.asText(), 16);
    }

    private static Hash256 previous(String swapped) {
        byte[] words = Hex.decode(swapped);
        byte[] hash = new byte[words.length];
        for (int i = 0; i < words.length; i++) {
            hash[i] = words[i ^ 3];
        }
        return Hash256.ofInternal(hash);
    }

    /** Submits nothing for the given time, which must not get the miner disconnected. */
    ScriptedV1Miner findsNothingFor(Duration time) throws IOException {
        pool.advanceClock(time);
        return this;
    }

    /**
     * Waits for the job that the pool sends in response to failing hardware. This miner restarts its nonce for every
     * job.
     */
    ScriptedV1Miner restartsNonceOnNextJob() throws IOException {
        while (jobs <= jobsBeforeFailing) {
            handle(readMessage());
        }
        nonce = 0;
        return this;
    }

    // ---- assertions

    ScriptedV1Miner hasDifficultyAtLeast(String min) {
        assertThat(difficulty).isGreaterThanOrEqualTo(Difficulty.of(min));
        return this;
    }

    ScriptedV1Miner hasDifficultyAtMost(String max) {
        assertThat(difficulty).isLessThanOrEqualTo(Difficulty.of(max));
        return this;
    }

    ScriptedV1Miner hasExtranonce2OfAtLeast(int minBytes) {
        assertThat(extranonce2Bytes).isGreaterThanOrEqualTo(minBytes);
        return this;
    }

    /** Asserts that a miner that sent no invalid share received no warning. */
    void assertNoUndeservedWarnings() {
        if (jobsBeforeFailing == Integer.MAX_VALUE) {
            assertThat(warnings).isEmpty();
        }
    }

    // ---- reading

    private JsonNode awaitResult(int id) throws IOException {
        JsonNode response = awaitResponse(id);
        assertThat(response.path("error").isNull()).as("answer %s", response).isTrue();
        return response.path("result");
    }

    private JsonNode awaitResponse(int id) throws IOException {
        for (JsonNode line = readMessage(); ; line = readMessage()) {
            if (line.path("id").asInt() == id) {
                return line;
            }
            handle(line);
        }
    }

    private JsonNode readMessage() throws IOException {
        String line = socket.read();
        assertThat(line)
                .as("the pool has ended the connection; warnings: %s", warnings)
                .isNotNull();
        assertThat(line.length()).as("line").isLessThanOrEqualTo(maxLineBytes);
        return JSON.readTree(line);
    }

    private void handle(JsonNode line) {
        JsonNode params = line.path("params");
        switch (line.path("method").asText()) {
            case "mining.set_difficulty" ->
                difficulty = Difficulty.of(params.path(0).decimalValue());
            case "mining.notify" -> {
                job = params;
                jobs++;
            }
            case "client.show_message", "client.reconnect" -> warnings.add(line.toString());
            default -> {
                // Version mask updates are ignored; the miner uses its own mask.
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
