package io.otedama.merged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.block.BlockClaim;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Hash256;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProofArchiveTest {
    @TempDir
    private Path directory;

    private final List<Throwable> errors = new CopyOnWriteArrayList<>();

    @Test
    void aDiskThatTakesNoNewFileStillTakesAProof() throws Exception {
        BlockClaim claim = new BlockClaim(new TrackedBlock(Hash256.ZERO, 7, 1, 1, 50, 0), "alice.rig", "alice");
        String name = "98-" + Hash256.ZERO + ".auxpow";
        Files.createDirectories(directory.resolve(name + ".part").resolve("in the way"));
        try (ProofArchive archive = new ProofArchive(directory, (where, error, fatal) -> errors.add(error))) {
            archive.reserve();
            var unused = archive.save(98, claim, new byte[16_000]);
            await().until(() -> Files.isRegularFile(directory.resolve(name)));
        }
        assertThat(errors).isEmpty();
        assertThat(directory.resolve(name)).isRegularFile();
        assertThat(Files.readString(directory.resolve(name))).contains("alice.rig");
    }
}
