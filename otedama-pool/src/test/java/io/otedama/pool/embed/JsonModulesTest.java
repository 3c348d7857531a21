package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.Pool;
import io.otedama.PoolCoin;
import io.otedama.ShareFeed;
import io.otedama.Treasury;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.event.PoolEvent;
import io.otedama.payment.PayoutRun;
import io.otedama.spi.MiningJob;
import io.otedama.spi.PoolControl;
import io.otedama.spi.PoolQuery;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/** Every value that a query or event returns has the same JSON in Jackson 2 and 3, and loses no field. */
class JsonModulesTest {
    private static final ObjectMapper JACKSON_2 = new ObjectMapper().registerModule(new OtedamaJackson2Module());
    private static final JsonMapper JACKSON_3 =
            JsonMapper.builder().findAndAddModules().build();

    private static final Hash256 HASH = Hash256.ofDisplay("00".repeat(31) + "2a");

    private static final Map<Type, Object> SAMPLES = Map.ofEntries(
            Map.entry(String.class, "text"),
            Map.entry(boolean.class, true),
            Map.entry(int.class, 1),
            Map.entry(Integer.class, 1),
            Map.entry(long.class, 1L),
            Map.entry(Long.class, 1L),
            Map.entry(double.class, 1.5),
            Map.entry(Double.class, 1.5),
            Map.entry(BigInteger.class, BigInteger.TEN),
            Map.entry(BigDecimal.class, BigDecimal.TEN),
            Map.entry(Instant.class, Instant.EPOCH),
            Map.entry(Duration.class, Duration.ofMinutes(1)),
            Map.entry(Hash256.class, HASH),
            Map.entry(Target.class, Target.MAX),
            Map.entry(Difficulty.class, Difficulty.of("0.5")),
            Map.entry(Work.class, Work.of(BigInteger.TWO.pow(70))),
            Map.entry(Network.class, Network.known().get(0)));

    /** The events, and the records that the methods of these services return. */
    static Stream<Class<?>> values() {
        Stream<Class<?>> results = Stream.of(
                        Otedama.class,
                        Pool.class,
                        PoolCoin.class,
                        PoolQuery.class,
                        PoolControl.class,
                        PayoutRun.class,
                        Treasury.class,
                        ShareFeed.class)
                .flatMap(service -> Arrays.stream(service.getMethods()))
                .map(Method::getGenericReturnType)
                .<Class<?>>map(JsonModulesTest::element)
                .filter(Class::isRecord);
        return Stream.concat(events(), results).distinct();
    }

    static Stream<Class<?>> events() {
        return Arrays.stream(JsonForms.eventTypes());
    }

    private static Class<?> element(Type type) {
        if (type instanceof ParameterizedType generic) {
            boolean isContainer =
                    Set.of(List.class, Optional.class, CompletableFuture.class).contains(generic.getRawType());
            return element(isContainer ? generic.getActualTypeArguments()[0] : generic.getRawType());
        }
        return type instanceof Class<?> plain ? plain : Object.class;
    }

    /** Returns a value in which nothing is null or empty, so that every nested type is written. */
    private static Object sample(Type type) throws ReflectiveOperationException {
        return sample(type, Object.class);
    }

    private static Object sample(Type type, Class<?> parent) throws ReflectiveOperationException {
        if (SAMPLES.containsKey(type)) {
            return SAMPLES.get(type);
        }
        if (type instanceof ParameterizedType generic) {
            if (generic.getActualTypeArguments()[0] == parent) { // An empty list ends the recursion of a tree type.
                return List.of();
            }
            Object first = sample(generic.getActualTypeArguments()[0]);
            if (generic.getRawType() == Map.class) {
                return Map.of(first, sample(generic.getActualTypeArguments()[1]));
            }
            return generic.getRawType() == Set.class ? Set.of(first) : List.of(first);
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isEnum()) {
            return plain.getEnumConstants()[0];
        }
        if (plain.isArray()) {
            return Array.newInstance(plain.getComponentType(), 1);
        }
        if (plain == MiningJob.class) {
            return Proxy.newProxyInstance(
                    plain.getClassLoader(),
                    new Class<?>[] {plain},
                    (job, method, arguments) -> sample(method.getGenericReturnType()));
        }
        assertThat(plain).as("a type without a JSON form").isRecord();
        RecordComponent[] components = plain.getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = sample(components[i].getGenericType(), plain);
        }
        Constructor<?> constructor = plain.getConstructor(
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        return constructor.newInstance(values);
    }

    @ParameterizedTest
    @MethodSource("values")
    void bothVersionsWriteTheSameCompleteJson(Class<?> type) throws Exception {
        Object value = sample(type);
        String json = JACKSON_2.writeValueAsString(value);
        JsonNode tree = JACKSON_2.readTree(json);

        assertThat(JACKSON_2.readTree(JACKSON_3.writeValueAsString(value))).isEqualTo(tree);
        assertThat(json).doesNotContain("{}", "null");
        if (tree.isObject()) {
            assertThat(type.getRecordComponents()).allMatch(component -> tree.has(component.getName()), json);
        }
    }

    @ParameterizedTest
    @MethodSource("events")
    void anEventIsReadBackByItsType(Class<?> type) throws Exception {
        Object event = sample(type);
        String json = JACKSON_3.writeValueAsString(event);

        assertThat(json).startsWith("{\"type\":\"" + type.getSimpleName() + "\"");
        assertThat(JACKSON_2.readValue(json, PoolEvent.class)).isEqualTo(event);
        assertThat(JACKSON_3.readValue(json, PoolEvent.class)).isEqualTo(event);
    }

    @Test
    void hashesAndLargeNumbersAreStrings() throws Exception {
        assertThat(JACKSON_2.writeValueAsString(List.of(HASH, Difficulty.of("0.5"), SAMPLES.get(Work.class))))
                .isEqualTo("[\"" + "00".repeat(31) + "2a\",\"0.5\",\"1180591620717411303424\"]");
        assertThatThrownBy(() -> JACKSON_3.readValue("\"2a\"", Hash256.class)).hasMessageContaining("Hash256");
        assertThatThrownBy(() -> new ObjectMapper().writeValueAsString(HASH)).hasMessageContaining("Hash256");
    }
}
