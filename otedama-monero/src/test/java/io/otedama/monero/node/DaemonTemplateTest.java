package io.otedama.monero.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.monero.chain.BlockBlob;
import io.otedama.monero.testkit.MoneroSamples;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Templates of real daemons with one, two and seven transactions. */
class DaemonTemplateTest {
    static List<String> recorded() {
        return MoneroSamples.lines("templates.jsonl");
    }

    private static ObjectNode parse(String json) throws IOException {
        return (ObjectNode) new ObjectMapper().readTree(json);
    }

    @ParameterizedTest(name = "template {index}")
    @MethodSource("recorded")
    void derivedHashingBlobMatchesDaemon(String json) throws IOException {
        ObjectNode result = parse(json);
        DaemonTemplate template = DaemonTemplate.of(result);

        byte[] blob = template.blob().hashingBlob(new byte[BlockBlob.RESERVED_BYTES], new byte[BlockBlob.NONCE_BYTES]);

        assertThat(HexFormat.of().formatHex(blob))
                .isEqualTo(result.path("blockhashing_blob").asText());
        assertThat(template.parent()).hasToString(result.path("prev_hash").asText());
    }

    @Test
    void rejectsTemplateWithInconsistentBlobs() throws IOException {
        ObjectNode result = parse(recorded().get(2));
        result.set("blockhashing_blob", parse(recorded().get(1)).path("blockhashing_blob"));

        assertThatIllegalArgumentException().isThrownBy(() -> DaemonTemplate.of(result));
    }

    @Test
    void everyTruncationIsRejected() throws IOException {
        ObjectNode result = parse(recorded().get(2));
        String blob = result.path("blocktemplate_blob").asText();
        for (int length = 0; length < blob.length(); length += 2) {
            result.put("blocktemplate_blob", blob.substring(0, length));
            assertThatIllegalArgumentException().isThrownBy(() -> DaemonTemplate.of(result));
        }
    }

    @Test
    void theNextHardForkIsRecognisedWhateverItsLayout() throws IOException {
        ObjectNode result = parse(recorded().get(0)).put("blocktemplate_blob", "1111ff");

        assertThatThrownBy(() -> DaemonTemplate.of(result))
                .isInstanceOf(UnsupportedForkException.class)
                .hasMessageContaining("17");
    }
}
