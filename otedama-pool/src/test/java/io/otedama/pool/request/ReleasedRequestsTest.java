package io.otedama.pool.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.operator.OperatorAction;
import io.otedama.pool.request.RequestCodec.Request;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

/** After an upgrade, new commands meet the old pool until it is restarted. Both sides reject unknown and missing fields. */
class ReleasedRequestsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Each line has a request and its response, as release ff3b92f57 wrote them. */
    @Test
    void requestsAndResponsesKeepTheirForm() throws IOException {
        try (InputStream file = getClass().getResourceAsStream("/released-requests.tsv")) {
            assertThat(new String(file.readAllBytes(), UTF_8).lines())
                    .isNotEmpty()
                    .allSatisfy(line -> {
                        String[] exchange = line.split("\t", 2);
                        Request request = (Request) RequestCodec.decodeRequest(exchange[0].getBytes(UTF_8));
                        Class<?> reportType = JSON.constructType(
                                        request.action().getClass())
                                .findTypeParameters(OperatorAction.class)[0]
                                .getRawClass();
                        Object report = RequestCodec.decodeResponse(exchange[1].getBytes(UTF_8), reportType);

                        assertThat(JSON.readTree(RequestCodec.encode(request))).isEqualTo(JSON.readTree(exchange[0]));
                        assertThat(JSON.readTree(RequestCodec.encodeReport(report)))
                                .isEqualTo(JSON.readTree(exchange[1]));
                    });
        }
    }
}
