package io.otedama.signer;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Hex;
import io.otedama.chain.SeededRandom;
import io.otedama.internal.ByteArrays;
import io.otedama.signer.policy.RejectedRequestException;
import io.otedama.signer.policy.Spend;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/** Any input is either rejected or means exactly what the signer has read. No other exception is thrown. */
class ParserFuzzTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private int accepted;

    static Stream<byte[]> transactions() {
        return Stream.of(Hex.decode(UnsignedTransactionTest.VALID));
    }

    static Stream<byte[]> requests() {
        return """
                {"jsonrpc":"1.0","id":1,"method":"dividereward","params":["opening",[["bcrt1qalice",5],["mBob",7]]]}
                {"id":2,"method":"signrawtransactionwithwallet","params":["0200000001"]}
                {"id":3,"method":"fundrawtransaction","params":["0200",{"feeRate":"0.0001","subtractFeeFromOutputs":[0]}]}
                {"id":4,"method":"createrawtransaction","params":[[{"vout":1,"sequence":5}],{"mBob":1}]}
                {"id":5,"method":"lockunspent","params":[true,[{"vout":1}]]}
                """.lines().map(line -> line.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("transactions")
    @FuzzTest
    @Tag(Tags.SLOW)
    void transaction(byte[] input) {
        UnsignedTransaction transaction;
        Spend spend;
        try {
            transaction = UnsignedTransaction.parse(input == null ? new byte[0] : input);
            spend = transaction.toSpend(Long.MAX_VALUE, "no change");
        } catch (RejectedRequestException e) {
            return;
        }
        accepted++;
        assertThat(Transactions.unsigned(transaction.inputs(), transaction.outputs()))
                .isEqualTo(Hex.encode(input));
        assertThat(spend.payees().values().stream().reduce(spend.fee(), Math::addExact))
                .isEqualTo(Long.MAX_VALUE);
    }

    @MethodSource("requests")
    @FuzzTest
    void request(byte[] input) throws IOException {
        RpcRequest request;
        try {
            request = RpcRequest.parse(input == null ? new byte[0] : input);
        } catch (RejectedRequestException e) {
            return;
        }
        accepted++;
        byte[] rebuilt = JSON.writeValueAsBytes(
                Map.of("id", request.id(), "method", request.method(), "params", request.params()));
        assertThat(RpcRequest.parse(rebuilt)).isEqualTo(request);
        assertThat(new String(rebuilt, StandardCharsets.UTF_8)).isASCII().doesNotContain("\\");
    }

    @Test
    @Tag(Tags.SLOW)
    void mutatedInputs() throws IOException {
        SeededRandom random = SeededRandom.forTest(ParserFuzzTest.class);
        List<byte[]> requests = requests().toList();
        for (int round = 0; round < SeededRandom.rounds(10_000, 2_000_000); round++) {
            transaction(mutate(Hex.decode(UnsignedTransactionTest.VALID), random));
            request(mutate(requests.get(round % requests.size()), random));
        }
        assertThat(accepted).isGreaterThan(500);
    }

    private static byte[] mutate(byte[] valid, SeededRandom random) {
        int start = random.nextInt(valid.length);
        int end = Math.min(valid.length, start + random.nextInt(3));
        return ByteArrays.concat(
                Arrays.copyOf(valid, start),
                random.bytes(random.nextInt(3)),
                Arrays.copyOfRange(valid, end, valid.length));
    }
}
