package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.node.notify.TipHint;
import io.otedama.node.notify.ZmqBlockSubscriber;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Block notifications over ZMQ from a real Bitcoin daemon. Debian's litecoind is built without ZMQ. */
@Tag(Tags.DAEMON)
class RealZmqIT {
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();

    @Test
    void newBlocksArriveBeforeAndAfterADaemonRestart(@TempDir Path directory) throws IOException {
        Path bitcoind =
                RealNode.find("bitcoin", System.getenv(), directory).orElseGet(() -> RealNode.skipWithout("bitcoin"));
        String hashPort = "tcp://127.0.0.1:" + FreePort.find();
        List<TipHint> hashHints = new CopyOnWriteArrayList<>();
        try (RealDaemon daemon = new RealDaemon(bitcoind, directory, RealCoin.BITCOIN, "-zmqpubhashblock=" + hashPort);
                ZmqBlockSubscriber hashes = subscriber(hashPort, hashHints)) {
            daemon.start();
            hashes.start();
            awaitNotification(daemon, hashHints);

            daemon.node().stop();
            daemon.start();
            awaitNotification(daemon, hashHints);
        }
        assertThat(errors).isEmpty();
    }

    private ZmqBlockSubscriber subscriber(String address, List<TipHint> hints) {
        return new ZmqBlockSubscriber(List.of(address), hints::add, (where, error, fatal) -> errors.add(error));
    }

    /** ZMQ drops what is published before a subscription is established, so this mines until one block gets through. */
    private static void awaitNotification(RealDaemon daemon, List<TipHint> hints) {
        String address = daemon.newAddress();
        List<Hash256> mined = new CopyOnWriteArrayList<>();
        await().atMost(Duration.ofMinutes(2)).until(() -> {
            mined.add(Hash256.ofDisplay(
                    daemon.call("generatetoaddress", 1, address).get(0).asText()));
            return hints.stream().map(TipHint::tip).anyMatch(mined::contains);
        });
    }
}
