package io.otedama.node.rpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.error.NodeException;
import io.otedama.internal.ResponseBudget;
import io.otedama.testkit.Tags;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class ResponseTokenLimitTest {
    /** Two braces, two brackets, two names and the id. */
    private static final int ENVELOPE_TOKENS = 7;

    /** Zeros share one node, so the test needs little of the heap that the limit protects. */
    private static JsonNode parse(long tokens) throws IOException {
        String zeros = "0" + ",0".repeat(Math.toIntExact(tokens - ENVELOPE_TOKENS - 1));
        byte[] body = ("{\"id\":1,\"result\":[" + zeros + "]}").getBytes(US_ASCII);
        long deadlineNs = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        ResponseStream stream = new ResponseStream(new ByteArrayInputStream(body), body.length, deadlineNs);
        return RpcMessage.result("node", "getblocktemplate", 1, RpcResponse.read(200, stream, TransactionMapper.NONE));
    }

    @Test
    void aHeapOf256MegabytesAdmitsTheTemplateOfA16MegabyteBlock() {
        long smallestTransactions = 16_000_000 / 192;
        long tokensEach = 18;
        double scale = (256 << 20) / (double) Runtime.getRuntime().maxMemory();

        assertThat(ResponseBudget.MAX_JSON_TOKENS * scale).isGreaterThan((double) smallestTransactions * tokensEach);
    }

    @Test
    void aResponseMayHaveAsManyTokensAsTheHeapCanHold() throws IOException {
        assertThat(parse(ResponseBudget.MAX_JSON_TOKENS).isArray()).isTrue();

        assertThatThrownBy(() -> parse(ResponseBudget.MAX_JSON_TOKENS + 1))
                .hasMessageContaining("too large")
                .isInstanceOfSatisfying(
                        NodeException.class, e -> assertThat(e.remedy()).contains("-Xmx"));
    }
}
