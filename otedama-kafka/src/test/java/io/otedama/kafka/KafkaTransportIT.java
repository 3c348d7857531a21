package io.otedama.kafka;

import io.otedama.kafka.testkit.KafkaBroker;
import io.otedama.spi.RegionTransportContract;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

class KafkaTransportIT extends RegionTransportContract {
    private static KafkaBroker broker;

    private final String prefix = UUID.randomUUID().toString();

    @BeforeAll
    static void startBroker(@TempDir Path directory) {
        broker = KafkaBroker.start(directory);
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    @Override
    protected KafkaTransport newTransport() {
        return new KafkaTransport(broker.address(), Map.of(), prefix);
    }
}
