package io.otedama.pool.embed;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.event.PoolEvent;
import io.otedama.spi.MiningJob;
import io.otedama.spi.PaymentOutput;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The JSON form of each type that Jackson cannot write as a plain record. Both Jackson modules use this table. */
final class JsonForms {
    /** Numbers that exceed the precision of a JavaScript number are strings. */
    static final List<Form<?>> ALL = List.of(
            asString(Hash256.class, Hash256::ofDisplay),
            asString(Target.class, Target::ofHex),
            asString(Difficulty.class, Difficulty::of),
            asString(Work.class, digits -> Work.of(new BigInteger(digits))),
            new Form<>(
                    Network.class,
                    Network::name,
                    name -> Network.named(name).orElseThrow(() -> new IllegalArgumentException("unknown chain"))),
            new Form<>(MiningJob.class, JobSummary::of, null),
            new Form<>(PaymentOutput.class, HexOutput::of, null));

    private JsonForms() {}

    /**
     * How one type is written and read.
     *
     * @param writer returns a string or a record to write in the value's place
     * @param reader parses that string; null if the type is only written
     */
    record Form<T>(
            Class<T> type,
            Function<T, Object> writer,
            @Nullable Function<String, T> reader) {}

    private static <T> Form<T> asString(Class<T> type, Function<String, T> reader) {
        return new Form<>(type, Object::toString, reader);
    }

    /** A mix-in that gives each event a {@code type} property with the name under which a module registers it. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    interface TypedEvent {}

    static Class<?>[] eventTypes() {
        return permittedRecords(PoolEvent.class).toArray(Class<?>[]::new);
    }

    private static Stream<Class<?>> permittedRecords(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(JsonForms::permittedRecords)
                : Stream.of(type);
    }

    /** A job without its coinbases and Merkle branch, which only miners need. */
    record JobSummary(String id, int height, Hash256 previousBlock, Target networkTarget, long curTime) {
        static JobSummary of(MiningJob job) {
            return new JobSummary(job.id(), job.height(), job.previousBlock(), job.networkTarget(), job.curTime());
        }
    }

    /** An output with its script in hex, as nodes show it, instead of Base64. */
    record HexOutput(String script, long amount) {
        static HexOutput of(PaymentOutput output) {
            return new HexOutput(HexFormat.of().formatHex(output.script()), output.amount());
        }
    }
}
