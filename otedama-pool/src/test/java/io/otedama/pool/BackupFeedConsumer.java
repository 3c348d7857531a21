package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An application that mirrors the ledger feed over HTTP. It outlives the pool's disk, and never resynchronises. */
final class BackupFeedConsumer {
    private static final List<String> BUCKETS = List.of("immature", "payable", "paying", "paid");

    private final Map<List<String>, Long> sums = new HashMap<>();
    private String position = "start";

    /** Reads to the feed's end. Any rejection, such as {@code DIVERGED}, fails the test. */
    void read(BackupHost pool) throws IOException {
        JsonNode page;
        do {
            page = pool.get("ledger/feed?after=" + position);
            for (JsonNode entry : page.required("items")) {
                String account = entry.required("account").asText();
                for (String bucket : BUCKETS) {
                    sums.merge(List.of(account, bucket), entry.required(bucket).asLong(), Long::sum);
                }
                if (entry.required("kind").asText().equals("SHARES")) {
                    sums.merge(
                            List.of(account, "earned"),
                            entry.required("payable").asLong(),
                            Long::sum);
                }
            }
            position = page.required("position").asText();
        } while (page.required("more").asBoolean());
    }

    /** Waits until each address has received exactly what its shares have earned, and its payments are final. */
    void awaitPaidOnce(BackupHost pool, BackupChain chain, String... addresses) {
        await().pollInterval(BackupHost.POLL).untilAsserted(() -> {
            chain.confirmPayments();
            read(pool);
            for (String address : addresses) {
                assertThat(chain.received(address))
                        .isPositive()
                        .isEqualTo(earned(address))
                        .isEqualTo(balance(address, "paid"));
            }
        });
    }

    long balance(String account, String bucket) {
        return sums.getOrDefault(List.of(account, bucket), 0L);
    }

    /** Returns the sum of the credits for the account's shares. */
    long earned(String account) {
        return balance(account, "earned");
    }
}
