package io.otedama.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.operation.Operation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Requests that wait for the continuous backup must not delay the others. */
class RequestPoolsTest {
    private static final ApiRoute.Handler OK = request -> Reply.ok("");

    @Test
    void burstOfAccountChangesDelaysNeitherHoldNorReads() {
        CompletableFuture<Void> upload = new CompletableFuture<>();
        try (RequestPools pools = new RequestPools(16)) {
            try {
                for (int i = 0; i < HttpLimits.WORKER_THREADS; i++) {
                    for (ApiRoute change : List.of(
                            ApiRoute.of(Operation.ACCOUNT_SET, OK), ApiRoute.of(Operation.ACCOUNT_SETTLE, OK))) {
                        assertThat(pools.offer(change, true, upload::join)).isTrue();
                    }
                }

                for (ApiRoute other : List.of(
                        ApiRoute.of(Operation.PAYOUT_HOLD, OK),
                        ApiRoute.read("/api/v1/admin/accounts/{name}", Permission.ACCOUNTS_READ, OK))) {
                    CompletableFuture<Void> handled = new CompletableFuture<>();
                    assertThat(pools.offer(other, true, () -> handled.complete(null)))
                            .isTrue();
                    assertThat(handled).as(other.path()).succeedsWithin(Duration.ofSeconds(10));
                }
            } finally {
                upload.complete(null);
            }
        }
    }
}
