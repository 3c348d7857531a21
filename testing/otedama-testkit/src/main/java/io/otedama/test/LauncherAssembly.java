package io.otedama.test;

import io.otedama.PoolLauncher;
import io.otedama.event.PoolListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Assembles a complete pool with the application's {@code Otedama.builder()}, in a temporary data directory. */
final class LauncherAssembly implements PoolAssembly {
    private final PoolLauncher builder;
    private final Path data;

    LauncherAssembly(PoolLauncher builder, Presets presets) {
        this.builder = builder;
        try {
            data = Files.createTempDirectory("otedama-test-");
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to create a data directory for the pool", e);
        }
        builder.set("nodes", List.of(presets.node().url()))
                .set("address", presets.address())
                .set("listen", "127.0.0.1:0")
                .set("http", "off")
                .set("data", data)
                .set("difficulty", presets.difficulty())
                .errorHandler(presets.errorHandler());
    }

    @Override
    public void payout(String terms) {
        builder.set("payout", terms);
    }

    @Override
    public void payFrom(TestPayments wallet) {
        builder.set("address", wallet.newAddress()).set("wallet", wallet.url()).payments(wallet.policy());
    }

    @Override
    public PoolLauncher.Instance start(PoolListener listener) {
        return builder.listener(listener).start();
    }

    @Override
    public void close() {
        if (!Files.exists(data)) {
            return;
        }
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to delete the pool's data directory " + data, e);
        }
    }
}
