package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.payout.PayoutSchemes;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.testkit.SmppsScheme;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;

/** Data directories written by released versions, with the output that those versions printed for them. */
abstract class ReleasedDirectories {
    static final ObjectMapper JSON = new ObjectMapper();
    static final Duration TIMEOUT = Duration.ofSeconds(120);

    /** See first-data/README.md for their contents and the versions that wrote them. */
    static final String WALLET = "wallet";

    static final String COINBASE = "coinbase";
    static final String MERGED = "merged";
    static final String FEDERATION = "federation";
    static final String ARCHIVE = "archive";
    static final String BACKUPS = "backups";
    static final String CLUSTER = "group";
    static final String KILLED = "killed";
    static final String UPSTREAM = "upstream";
    static final String MONERO = "monero";
    static final String ACCOUNTS = "accounts";
    static final String REGIONS = "regions";
    static final String RESTORED = "restored";
    static final String TIDES = "tides";
    static final String UPGRADED = "upgraded";
    static final String FUNDS = "funds";
    static final String CONTINUOUS = "continuous";
    static final String TRIALS = "trials";
    static final String SHEET = "sheet";
    static final String SIGNER = "signer";
    static final String OPEN_SHEET = "open-sheet";
    static final String MARKED_LATE = "marked-late";
    static final String PLUGIN = "plugin";
    static final String COLD = "cold";
    static final String MOVED = "moved";
    static final String EARNINGS = "earnings";
    static final String FLEET = "fleet";

    static final String ALICE = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    static final String BOB = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    static final String DEMO_TERMS = "pps:fee=200,donation=50,donation-to=" + ALICE;

    @TempDir
    Path directory;

    /** The payout scheme of {@link #PLUGIN}. */
    @AutoClose
    final PayoutSchemes.Registration plugIn = PayoutSchemes.register(List.of(new SmppsScheme()));

    Path unpack(String name) throws IOException {
        return unpack(name, directory);
    }

    static Path unpack(String name, Path parent) throws IOException {
        Path data = parent.resolve(name);
        try (ZipInputStream zip = new ZipInputStream(resource(name + ".zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = data.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
                assertThat(file.toFile().setReadable(false, false)
                                && file.toFile().setReadable(true, true))
                        .as("%s is for its owner only, as a key must be", file)
                        .isTrue();
            }
        }
        return data;
    }

    static InputStream resource(String name) {
        return Objects.requireNonNull(ReleasedDirectories.class.getResourceAsStream("/first-data/" + name), name);
    }

    /**
     * Returns what the released version printed: the {@code ledger verify} line and the {@code ledger show --json}
     * object.
     */
    static List<String> expected(String name) throws IOException {
        try (InputStream in = resource(name + ".expected")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    static CommandRun ledger(String command, Path data, String... options) {
        return CommandRun.of(Stream.concat(Stream.of("ledger", command, "--data", data.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    /** Parses the balances by account, in base units: immature, payable and paid. */
    static Map<String, List<Long>> balances(String json) throws IOException {
        Map<String, List<Long>> balances = new LinkedHashMap<>();
        for (JsonNode account : JSON.readTree(json).path("accounts")) {
            balances.put(
                    account.path("account").asText(),
                    List.of(
                            account.path("immature").asLong(),
                            account.path("payable").asLong(),
                            account.path("paid").asLong()));
        }
        return balances;
    }

    static Map<String, List<Long>> balances(Path data, String... options) throws IOException {
        String[] all = Stream.concat(Stream.of("--json"), Stream.of(options)).toArray(String[]::new);
        return balances(ledger("show", data, all).out().get(0));
    }

    static HttpResponse<String> adminRequest(int port, String key, String method, String path, String body)
            throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/admin/" + path))
                .header("Authorization", "Bearer " + key)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    }

    /**
     * Checks that the ledger verifies with old and new records, that the store is rebuilt or still valid, and that no
     * miner's balance has decreased.
     */
    static void assertLedgerResumes(String name, Path data) throws IOException {
        CommandRun verify = ledger("verify", data);
        assertThat(verify.exitCode()).as(verify.err()).isZero();
        assertThat(verify.out().get(0)).startsWith("ledger: equal sequence=").contains(" store=");
        Map<String, List<Long>> before = balances(expected(name).get(1));
        Map<String, List<Long>> after = balances(data);
        assertThat(after).isNotEqualTo(before);
        assertNoBalanceDecreased(before, after);
    }

    static void assertNoBalanceDecreased(Map<String, List<Long>> before, Map<String, List<Long>> after) {
        assertThat(after).containsKeys(before.keySet().toArray(String[]::new));
        before.keySet().stream()
                .filter(account -> !account.startsWith("pool:") && !account.equals("chain"))
                .forEach(account -> assertThat(sum(after.get(account)))
                        .as(account)
                        .isGreaterThanOrEqualTo(sum(before.get(account))));
    }

    /** Later releases may add fields, but neither drop nor change one. */
    static void assertContains(JsonNode actual, JsonNode released) {
        if (released.isObject()) {
            released.properties().forEach(field -> assertContains(actual.path(field.getKey()), field.getValue()));
        } else if (released.isArray()) {
            assertThat(actual).hasSameSizeAs(released);
            for (int i = 0; i < released.size(); i++) {
                assertContains(actual.get(i), released.get(i));
            }
        } else {
            assertThat(actual.toString()).isEqualTo(released.toString());
        }
    }

    static long sum(List<Long> amounts) {
        return amounts.stream().mapToLong(Long::longValue).sum();
    }
}
