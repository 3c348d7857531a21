package io.otedama.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hex;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hc.core5.http.HttpEntity;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A streamed request body equals the body that would have been written in one piece. */
class HexParameterTest {
    @ParameterizedTest
    @ValueSource(
            ints = {
                0,
                1,
                RpcMessage.CHUNK_BYTES - 1,
                RpcMessage.CHUNK_BYTES,
                RpcMessage.CHUNK_BYTES + 1,
                3 * RpcMessage.CHUNK_BYTES + 7
            })
    void streamedBodyIsCompleteAndMatchesContentLength(int size) throws IOException {
        byte[] bytes = new byte[size];
        for (int i = 0; i < size; i++) {
            bytes[i] = (byte) (i * 31);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        AtomicInteger sentBefore = new AtomicInteger();
        HttpEntity body = RpcMessage.hexRequest(7, "submitblock", bytes, () -> sentBefore.set(out.size()));
        for (int again = 0; again < 2; again++) { // A call that gets no response is sent once more.
            out.reset();
            body.writeTo(out);
            assertThat(out.toString(StandardCharsets.US_ASCII))
                    .isEqualTo("{\"jsonrpc\":\"1.0\",\"id\":7,\"method\":\"submitblock\",\"params\":[\""
                            + Hex.encode(bytes) + "\"]}");
            assertThat(body.getContentLength()).isEqualTo(out.size());
            assertThat(sentBefore).as("all but the end, which makes it JSON").hasValue(out.size() - 3);
        }
        assertThat(body.isRepeatable()).isTrue();
    }
}
