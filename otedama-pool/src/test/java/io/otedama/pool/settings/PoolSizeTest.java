package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigurationException;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pool.run.PoolAssembly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PoolSizeTest {
    private static final PipelineConfig STANDARD =
            PoolSettings.defaults().engine().pipeline();

    @TempDir
    Path directory;

    private PoolSettings read(String yaml) throws IOException {
        String required = "nodes: http://u:p@127.0.0.1:1\naddress: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080\n";
        return PoolOptions.ofFile(Files.writeString(directory.resolve("pool.yaml"), required + yaml))
                .load();
    }

    @Test
    void poolIsStandardUnlessItSaysOtherwise() throws IOException {
        assertThat(read("").size()).isEqualTo(PoolSize.STANDARD);
        assertThat(read("").engine().pipeline()).isEqualTo(STANDARD);
    }

    @Test
    void smallPoolHasSmallerBuffersAndOneEventLoopButTheSameShareLimit() throws IOException {
        PoolSettings small = read("size: small");

        PipelineConfig pipeline = small.engine().pipeline();
        assertThat(pipeline.ringSize()).isLessThan(STANDARD.ringSize());
        assertThat(pipeline.duplicateCapacity()).isLessThan(STANDARD.duplicateCapacity());
        assertThat(pipeline.maxSharesPerBlock()).isEqualTo(STANDARD.maxSharesPerBlock());
        assertThat(PoolAssembly.stratum(small).build().eventLoops()).isOne();
    }

    @Test
    void pipelineKeysOverrideTheSize() throws IOException {
        PipelineConfig small = read("size: small").engine().pipeline();

        assertThat(read("size: small\npipeline: {ringSize: 16384}").engine().pipeline())
                .isEqualTo(small.withRingSize(16_384));
    }

    @Test
    void unknownSizeIsRejectedWithTheChoices() {
        assertThatThrownBy(() -> read("size: large"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("size", "small", "standard");
    }
}
