package io.otedama.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignerNotifierTest {
    @Test
    void alarmSurvivesAKillAsSoonAsItIsAdded(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("notify.json");
        try (ServerSocket recipient = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            NotifyTarget target = NotifyTarget.webhook("http://127.0.0.1:" + recipient.getLocalPort(), "");
            try (SignerNotifier notifier = new SignerNotifier("bitcoin", List.of(target), file)) {
                notifier.alarm("a theft");

                assertThat(new Outbox(file, List.of(target), 0).next(target, kind -> true))
                        .isPresent();
            }
        }
    }
}
