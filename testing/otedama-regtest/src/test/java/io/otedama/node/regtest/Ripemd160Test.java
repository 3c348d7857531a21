package io.otedama.node.regtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Ripemd160Test {
    /** The test vectors published by the algorithm's authors. */
    @ParameterizedTest
    @CsvSource({
        "'', 1, 9c1185a5c5e9fc54612808977ee8f548b2258d31",
        "abc, 1, 8eb208f7e05d987a9b044a8e98c6b087f15a0bfc",
        "abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq, 1, 12a053384a9c0c88e405a06c27dcf49ada62eb2b",
        "1234567890, 8, 9b752e45573d4b39f4dbd3323cab82bf63326bfb"
    })
    void matchesPublishedVectors(String text, int times, String hash) {
        byte[] message = text.repeat(times).getBytes(StandardCharsets.US_ASCII);

        assertThat(HexFormat.of().formatHex(Ripemd160.of(message))).isEqualTo(hash);
    }
}
