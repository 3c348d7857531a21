package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.chain.Difficulty;
import io.otedama.payout.PayoutTerms;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.MiningJob;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainPool;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Tests an address that was entered in upper case while the pool had no payout scheme. */
class AddressCaseTest {
    private static final String ADDRESS = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String UPPER_CASE_ADDRESS = ADDRESS.toUpperCase(Locale.ROOT);

    private final FaultyJournal journal = new FaultyJournal();
    private final FakeFrontEnd frontEnd = new FakeFrontEnd();

    private PoolBuilder pool() {
        return PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), frontEnd)
                .payoutAddress(ADDRESS)
                .journal(journal)
                .fixedDifficulty(Difficulty.of("0.000001"));
    }

    private static JsonNode miner(Gateway gateway, String account) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + gateway.localAddress().getPort() + "/api/v1/miners/" + account);
        return GatewayRig.json(
                HttpClient.newHttpClient().send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()));
    }

    @Test
    void bothSpellingsAreOneAccountOncePayoutsAreEnabled() throws Exception {
        try (Pool before = pool().build()) {
            before.start();
            FakeMiner miner = new FakeMiner(frontEnd, UPPER_CASE_ADDRESS, "x");
            MiningJob job = frontEnd.ingress().currentJob();
            miner.session.assign(job);
            assertThat(miner.submit(
                            miner.solve(job, 1, miner.session.currentTarget().target(), null)))
                    .isEqualTo(ShareVerdict.ACCEPTED);
        }
        try (Pool after = pool().payout(PayoutTerms.of("prop")).build();
                Gateway gateway = Gateway.builder()
                        .pool(after)
                        .listen(new InetSocketAddress("127.0.0.1", 0))
                        .build()) {
            after.start();
            gateway.start();
            JsonNode miner = miner(gateway, ADDRESS);
            assertThat(miner.get("acceptedShares").longValue()).isEqualTo(1);
            assertThat(miner(gateway, UPPER_CASE_ADDRESS)).isEqualTo(miner);
        }
    }
}
