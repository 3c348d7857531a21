package io.otedama.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.signer.policy.RejectedRequestException;
import io.otedama.testkit.Tags;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RpcRequestTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            batches        | [{"id":1,"method":"help","params":[]}]
            one JSON       | ''
            not valid JSON | {"id":1,"method":"help","method":"dumpwallet","params":[]}
            not valid JSON | {"id":1,"method":"help","params":[]} {}
            not valid JSON | {"id":1,"method":"help","params":[[[[[[[[[]]]]]]]]]}
            integer id     | {"id":"x","method":"help","params":[]}
            other fields   | {"id":1,"method":"help","params":[],"wallet":"cold"}
            does not allow | {"id":1,"method":"sendtoaddress","params":["a",1]}
            does not allow | {"id":1,"method":"walletpassphrase","params":["a",1]}
            does not allow | {"id":1,"method":"setlabel","params":["a","b"]}
            positional     | {"id":1,"method":"getblockhash","params":{"height":1}}
            positional     | {"id":1,"method":"getblockhash","params":[1.5]}
            positional     | {"id":1,"method":"signrawtransactionwithwallet","params":["00",[],"NONE"]}
            positional     | {"id":1,"method":"signrawtransactionwithwallet","params":["000"]}
            positional     | {"id":1,"method":"fundrawtransaction","params":["00",{"lockUnspents":true}]}
            positional     | {"id":1,"method":"fundrawtransaction","params":["00",{"add_inputs":true}]}
            positional     | {"id":1,"method":"lockunspent","params":[false,[],true]}
            positional     | {"id":1,"method":"listtransactions","params":["*",10001,0]}
            positional     | {"id":1,"method":"dividereward","params":["opening",[["a",9223372036854775808]]]}
            """)
    void isRejectedWithItsReason(String reason, String body) {
        assertThatThrownBy(() -> parse(body))
                .isInstanceOf(RejectedRequestException.class)
                .hasMessageContaining(reason);
    }

    @Test
    @Tag(Tags.SLOW)
    void divisionIsLimited() {
        IntFunction<String> division = count -> "{\"id\":1,\"method\":\"dividereward\",\"params\":[\"opening\",["
                + String.join(",", Collections.nCopies(count, "[\"a\",1]")) + "]]}";

        assertThat(parse(division.apply(RpcShapes.MAX_DIVISION_ADDRESSES)).params())
                .hasSize(2);
        assertThatThrownBy(() -> parse(division.apply(RpcShapes.MAX_DIVISION_ADDRESSES + 1)))
                .isInstanceOf(RejectedRequestException.class);
    }

    private static RpcRequest parse(String body) {
        return RpcRequest.parse(body.getBytes(StandardCharsets.UTF_8));
    }
}
