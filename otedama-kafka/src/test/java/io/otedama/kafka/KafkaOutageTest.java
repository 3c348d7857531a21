package io.otedama.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.spi.RegionTransport.Endpoint;
import io.otedama.testkit.DroppingServer;
import io.otedama.testkit.RequestRate;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class KafkaOutageTest {
    @Test
    void brokerThatDropsEveryConnectionIsDialledAtLimitedRateDespiteMessages() throws IOException {
        try (DroppingServer broker = new DroppingServer(0);
                Endpoint eu = new KafkaTransport(broker.address(), Map.of(), "test").openServer("eu")) {
            await().until(() -> broker.connections() > 0);

            new RequestRate(2, Duration.ofMillis(200))
                    .assertLimits(
                            broker::connections,
                            () -> assertThat(eu.send("eu", new byte[1])).isCompletedExceptionally());
        }
    }
}
