package io.otedama.examples;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/** The regtest node inside a {@link DebianHost}. Its arguments are the RPC password and the file to write its port to. */
public final class DebianNode {
    private DebianNode() {}

    public static void main(String[] args) throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build(), "pool", args[0])) {
            Files.writeString(Path.of(args[1]), String.valueOf(node.port()));
            new CountDownLatch(1).await();
        }
    }
}
