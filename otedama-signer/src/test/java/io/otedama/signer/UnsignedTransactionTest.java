package io.otedama.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.signer.UnsignedTransaction.Output;
import io.otedama.signer.policy.RejectedRequestException;
import io.otedama.signer.policy.Spend;
import io.otedama.spi.TxOutPoint;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class UnsignedTransactionTest {
    private static final TxOutPoint INPUT = new TxOutPoint(Hash256.ofDisplay("11".repeat(32)), 7);
    private static final String CHANGE = "cc";
    static final String VALID = paying(new Output("aa", 10), new Output(CHANGE, 80), new Output("aa", 7));

    @Test
    void everyOutputButTheChangeIsAPayee() {
        assertThat(spend(VALID)).isEqualTo(new Spend(List.of(INPUT.toString()), Map.of("aa", 17L), 3));
        assertThat(spend(paying(new Output("aa".repeat(UnsignedTransaction.MAX_SCRIPT_BYTES), 100)))
                        .fee())
                .isZero();
    }

    static Stream<Arguments> invalid() {
        Output output = new Output("aa", 1);
        return Stream.of(
                arguments("no inputs", Transactions.unsigned(List.of(), List.of(output))),
                arguments("twice", Transactions.unsigned(List.of(INPUT, INPUT), List.of(output))),
                arguments("witness", "020000000001" + VALID.substring(8)),
                arguments("MWEB", "020000000008" + VALID.substring(8)),
                arguments("shortest form", "02000000fd0100" + VALID.substring(10)),
                arguments("has a script", VALID.replace("00fdffffff", "0151fdffffff")),
                arguments("trailing", VALID + "00"),
                arguments("truncated", VALID.substring(0, VALID.length() - 2)),
                arguments("truncated", "02000000ffffffffffffffffff"),
                arguments("version", "01" + VALID.substring(2)),
                arguments("sequence", VALID.replace("fdffffff", "ffffffff")),
                arguments("lock time", VALID.substring(0, VALID.length() - 2) + "01"),
                arguments("more than one change", paying(output, new Output(CHANGE, 1), new Output(CHANGE, 1))),
                arguments("not positive", paying(new Output("aa", 0))),
                arguments("not positive", paying(new Output("aa", -1))),
                arguments("overflow", paying(output, new Output(CHANGE, Long.MAX_VALUE))),
                arguments("exceed the inputs", paying(new Output("aa", 101))),
                arguments("too long", paying(new Output("aa".repeat(UnsignedTransaction.MAX_SCRIPT_BYTES + 1), 1))),
                arguments("no inputs", "00".repeat(UnsignedTransaction.MAX_BYTES)),
                arguments("larger than", "00".repeat(UnsignedTransaction.MAX_BYTES + 1)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("invalid")
    void isRejectedWithItsReason(String reason, String hex) {
        assertThatThrownBy(() -> spend(hex))
                .isInstanceOf(RejectedRequestException.class)
                .hasMessageContaining(reason);
    }

    private static String paying(Output... outputs) {
        return Transactions.unsigned(List.of(INPUT), List.of(outputs));
    }

    private static Spend spend(String hex) {
        return UnsignedTransaction.parse(Hex.decode(hex)).toSpend(100, CHANGE);
    }
}
