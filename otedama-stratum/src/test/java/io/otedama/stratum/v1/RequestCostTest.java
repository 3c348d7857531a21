package io.otedama.stratum.v1;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.testkit.Allocation;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Parsing a request costs about as much as its line, whatever that or earlier lines held. */
class RequestCostTest {
    private static final int LINE_BYTES = 16_000;

    private final V1RequestParser parser = new V1RequestParser(64);
    private final RequestId id = new RequestId();

    private V1Request parse(byte[] line) {
        return parser.parse(line, line.length, id);
    }

    private static byte[] request(String params) {
        return Ascii.bytes("{\"params\":[" + params + "],\"method\":\"mining.ping\",\"id\":7}");
    }

    private void assertAcceptedCheaply(String element) {
        byte[] line = request((element + ",").repeat(LINE_BYTES / (element.length() + 1)) + "0");

        assertThat(Allocation.bytesPerCall(1, 1, () -> parse(line))).isLessThan(4 * LINE_BYTES);
        assertThat(parse(line).method()).isEqualTo("mining.ping");
        assertThat(id.value).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "[[],[[]]]", "11", "1.5e300", "\"a\""})
    void wideRequestIsAcceptedCheaply(String element) {
        assertAcceptedCheaply(element);
    }

    @Test
    void longNumbersAreAcceptedCheaply() {
        assertAcceptedCheaply("1" + "0".repeat(990) + ".0");
    }

    @Test
    void fieldNamesOfEarlierRequestsAreNotKept() {
        AtomicInteger names = new AtomicInteger();
        Runnable newName = () -> parse(Ascii.bytes("{\"" + names.incrementAndGet() + "n".repeat(1_000) + "\":1}"));

        assertThat(Allocation.bytesPerCall(200, 10, newName)).isLessThan(2 * LINE_BYTES);
    }

    @Test
    void onlyOrdinaryNumbersAreDifficulties() {
        V1Request request = parse(request("1024." + "0".repeat(30) + ",100e2147483647,1e-999999999,\".\",\"e5\""));

        assertThat(request.params())
                .map(V1Request::difficulty)
                .containsExactly(Difficulty.of(1_024), null, null, null, null);
    }
}
