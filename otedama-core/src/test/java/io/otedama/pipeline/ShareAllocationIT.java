package io.otedama.pipeline;

import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.otedama.chain.SeededRandom;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.ShareJournal;
import io.otedama.testkit.Tags;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.Arguments;

/** Allocation per share with the journal in memory. */
@Tag(Tags.SLOW)
class ShareAllocationIT extends ShareAllocationContract {
    static Stream<Arguments> cases() {
        Stream<Arguments> all = Stream.of(
                arguments(1, "pps:reserve=2000000000000000"),
                arguments(3, "pplns:window=0.01"),
                arguments(1, "tides:window=0.01"),
                arguments(1, "solo"),
                arguments(1, "prop"),
                arguments(1, "pplns:window=0.01"),
                arguments(3, "tides:window=0.01"),
                arguments(1, "fpps:reserve=2000000000000000"));
        return all.limit(SeededRandom.rounds(3, 8));
    }

    @Override
    protected ShareJournal open() {
        return new InMemoryJournal(CHUNKS);
    }
}
