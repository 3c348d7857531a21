package io.otedama.pow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hex;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Odocrypt and skein, with vectors of DigiByte Core and of Skein's specification. */
class DigiByteProofOfWorkTest {
    /** The Skein Hash Function Family, version 1.3, appendix C: messages of 8 and 1,024 bits. */
    private static final String SKEIN_1 = "71b7bce6fe6452227b9ced6014249e5bf9a9754c3ad618ccc4e0aae16b316cc8"
            + "ca698d864307ed3e80b6ef1570812ac5272dc409b5a012df2a579102f340617a";

    private static final String SKEIN_128 = "91cca510c263c4ddd010530a33073309628631f308747e1bcbaa90e451cab92e"
            + "5188087af4188773a332303e6667a7a210856f742139000071f48e8ba2a5adb7";

    /** DigiByte-Core/digibyte, src/test/crypto_tests.cpp, odo_testvector. */
    @ParameterizedTest
    @CsvSource({
        "0, 00000000000000000000000000000000000000000000000000000000000000000000000000000000,"
                + "9724ebfef40d7808bc21b212d8645a1df4d7fc4a0d91ee8e7f747ca1383eaeb1bb264b3a3b1b1f19"
                + "a8d458616e9a19572e3ceb2f58773076e829a288c8fdb61ab619ffaa84a4ee752fea52dbb359620e",
        "1, 00000000000000000000000000000000000000000000000000000000000000000000000000000000,"
                + "c659c70bd9335a0bec67e526cdf99569543ca7e258fad19d439fb8ada1bc68efa5553d270d236cf0"
                + "3b1c179c684cfc93ae15b3c239c11e384303785cc0d828114c28e08091f42ec707aba712fe999c68",
        "-2139062144, abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopqopqrpqrsqrstrstustuvtuvw,"
                + "dc5d9757b16bfa425f527817ee88a070595a662474d06bb96b439e25bc3097fc7068ab9d934fcd19"
                + "c9587478dd9ab8f79f2c85175c51e49306135e561561725b0aa7a44366a1135ff93194da22d1e9ba",
    })
    void odocryptCipherMatchesDigiByteCoreVectors(int key, String plain, String cipher) {
        ByteBuffer bytes =
                ByteBuffer.wrap(plain.getBytes(StandardCharsets.US_ASCII)).order(ByteOrder.LITTLE_ENDIAN);
        long[] words = new long[OdoCipher.WORDS];
        bytes.asLongBuffer().get(words);
        new OdoCipher(key).encrypt(words, new long[OdoCipher.WORDS]);
        bytes.asLongBuffer().put(words);
        assertThat(Hex.encode(bytes.array())).isEqualTo(cipher);
    }

    /**
     * Real headers, including some from other algorithms and chains. The expected hashes come from HashOdo in DigiByte
     * Core.
     */
    @ParameterizedTest
    @CsvSource({
        "0100000000000000000000000000000000000000000000000000000000000000000000003ba3edfd"
                + "7a7b12b27ac72c3e67768f617fc81bc3888a51323a9fb8aa4b1e5e4a29ab5f49ffff001d1dac2b7c,"
                + "ffdbde284c06c8187d104267fcf15228dc309299228daf62baa92b904c1048d3",
        "010000000000000000000000000000000000000000000000000000000000000000000000ad0f7d75"
                + "18fc1e90ed28bd0e444ccd8e24d94688355705ed2142006b49d9dd726a62d052f0ff0f1e24592500,"
                + "105e83406daceeb48d0bbab3e03a8d9171198caa26c8f07aa749362145f0a81c",
        "04c03a25324409f3c6f4854ec44ca6b4890235e8ffc9b2a8675c01000000000000000000c731dfc5"
                + "a4e40187d893c75dbd6e5e75e5df1f15dea22270ac899bf9679311012f5c1a6a8f0602171a014f96,"
                + "5d9f258466c8f1ca5b24a4c207e12cd3b6f56171935c3193a84db95eca055e14",
        "0202002022ef7a046f358918ee82e173234eaf0cd8f14af31d72e77d259a3961dc51e1e0f46da368"
                + "193aad41d42a0ad8a52ce01ef31c026e8f608f15d95caf1cc2bbcf92e26c035907657c19df0db344,"
                + "97ab0dea51326d50f59e0f9961dceba9a5ee3ab899800b48bb81188262414504",
    })
    void odocryptHeaderHashMatchesDigiByteCore(String header, String hash) {
        assertThat(hash(new OdoProofOfWork(), Hex.decode(header))).isEqualTo(hash);
    }

    @Test
    void skeinMatchesVectorsForOneByteAndTwoBlocks() {
        Skein512 skein = new Skein512();
        assertThat(skein(skein, "ff")).isEqualTo(SKEIN_1);
        byte[] descending = new byte[128];
        for (int i = 0; i < descending.length; i++) {
            descending[i] = (byte) (255 - i);
        }
        assertThat(skein(skein, Hex.encode(descending))).isEqualTo(SKEIN_128);
    }

    private static String skein(Skein512 skein, String message) {
        byte[] out = new byte[64];
        skein.hash(Hex.decode(message), 0, message.length() / 2, out);
        return Hex.encode(out);
    }

    @Test
    void hasherStaysUsableAfterInvalidRange() {
        for (ProofOfWork algorithm : new ProofOfWork[] {new OdoProofOfWork(), new SkeinProofOfWork()}) {
            PowHasher hasher = algorithm.newHasher();
            byte[] header = new byte[81];
            byte[] out = new byte[32];
            hasher.hash(header, 1, out, 0);
            byte[] before = out.clone();
            assertThatThrownBy(() -> hasher.hash(header, 2, out, 0)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> hasher.hash(header, 0, out, 1)).isInstanceOf(IllegalArgumentException.class);
            hasher.hash(header, 0, out, 0);
            assertThat(out).as(algorithm.name()).isEqualTo(before);
        }
    }

    private static String hash(ProofOfWork algorithm, byte[] header) {
        byte[] out = new byte[32];
        algorithm.newHasher().hash(header, 0, out, 0);
        return Hex.encode(out);
    }
}
