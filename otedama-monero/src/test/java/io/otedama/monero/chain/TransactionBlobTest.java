package io.otedama.monero.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Hash256;
import io.otedama.monero.testkit.MoneroSamples;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionBlobTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void idAndKeyImagesAreThoseThatTheWalletReported(int line) throws IOException {
        JsonNode transfer = new ObjectMapper()
                .readTree(MoneroSamples.lines("transfers.jsonl").get(line));
        byte[] blob = HexFormat.of().parseHex(transfer.path("tx_blob").asText());
        JsonNode images = transfer.at("/spent_key_images/key_images");

        assertThat(TransactionBlob.id(blob))
                .hasToString(transfer.path("tx_hash").asText());
        assertThat(TransactionBlob.keyImages(blob))
                .map(Hash256::toString)
                .containsExactly(images.get(0).asText(), images.get(1).asText());
        assertThatIllegalArgumentException().isThrownBy(() -> TransactionBlob.id(Arrays.copyOf(blob, 200)));
        assertThatIllegalArgumentException().isThrownBy(() -> TransactionBlob.keyImages(Arrays.copyOf(blob, 20)));
    }
}
