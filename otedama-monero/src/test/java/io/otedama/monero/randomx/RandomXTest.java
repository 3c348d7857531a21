package io.otedama.monero.randomx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigurationException;
import io.otedama.monero.testkit.MoneroPrograms;
import io.otedama.testkit.Tags;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The vectors are those of the RandomX reference implementation (tevador/RandomX, {@code src/tests/tests.cpp}). */
class RandomXTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String LOREM = "sed do eiusmod tempor incididunt ut labore et dolore magna aliqua";
    private static final String BLOCK =
            "0b0b98bea7e805e0010a2126d287a2a0cc833d312cb786385a7c2f9de69d25537f584a9bc9977b00000000666fd8753bf61a8631"
                    + "f12984e3fd44f4014eca629276817b56f32e9b68bd82f416";

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    @Tag(Tags.DAEMON)
    void theOfficialVectorsPassAndAClosedSeedFailsCleanly() {
        RandomXSeed first;
        try (RandomX randomX = MoneroPrograms.randomX()) {
            first = randomX.use(HEX.formatHex(ascii("test key 000")));
            RandomXSeed second = randomX.use(HEX.formatHex(ascii("test key 001")));

            assertThat(HEX.formatHex(first.hash(ascii("This is a test"))))
                    .isEqualTo("639183aae1bf4c9a35884cb46b09cad9175f04efd7684e7262a0ac1c2f0b4e3f");
            assertThat(HEX.formatHex(first.hash(ascii("Lorem ipsum dolor sit amet"))))
                    .isEqualTo("300a0adb47603dedb42228ccb2b211104f4da45af709cd7547cd049e9489c969");
            assertThat(HEX.formatHex(first.hash(ascii(LOREM))))
                    .isEqualTo("c36d4ed4191e617309867ed66a443be4075014e2b061bcdaf9ce7b721d2b77a8");
            assertThat(HEX.formatHex(second.hash(ascii(LOREM))))
                    .isEqualTo("e9ff4503201c0c2cca26d285c93ae883f9b1d30c9eb240b820756f2d5a7905fc");
            assertThat(HEX.formatHex(second.hash(HEX.parseHex(BLOCK))))
                    .isEqualTo("c56414121acda1713c2f2a819d8ae38aed7c80c35c2a769298d34f03833cd5f1");
        }
        assertThatIllegalStateException().isThrownBy(() -> first.hash(ascii(LOREM)));
    }

    @Test
    void missingLibraryErrorNamesItsPackage() {
        assertThatThrownBy(() -> LibRandomX.find("no-such-randomx"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("no-such-randomx", "librandomx0");
    }
}
