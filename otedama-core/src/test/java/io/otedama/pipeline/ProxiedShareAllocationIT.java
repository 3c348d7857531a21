package io.otedama.pipeline;

import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.ShareJournal;
import io.otedama.testkit.Tags;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.Arguments;

/** Shares with known worker names allocate nothing either. */
@Tag(Tags.SLOW)
class ProxiedShareAllocationIT extends ShareAllocationContract {
    /** Few, because every worker's new best share allocates a record, with or without a proxy. */
    private final List<ByteBuffer> names = IntStream.range(0, 16)
            .mapToObj(i -> StandardCharsets.UTF_8.encode("rig" + i))
            .toList();

    static Stream<Arguments> cases() {
        return Stream.of(Arguments.of(1, "prop"));
    }

    @Override
    protected ShareJournal open() {
        return new InMemoryJournal(CHUNKS);
    }

    @Override
    void beforeShare(PipelineRig.Miner miner) {
        miner.next.proxiedName = names.get(miner.tokens % names.size());
    }
}
