package io.otedama.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclaredCoinbaseTest {
    private static final String INPUT = "01" + "00".repeat(32) + "ffffffff";
    private static final String OUTPUTS = "01" + "00f2052a01000000" + "0151";
    private static final String END = "ffffffff" + OUTPUTS;

    private static DeclaredCoinbase read(String prefix, String suffix) throws CustomWorkException {
        return DeclaredCoinbase.read(Hex.decode(prefix), Hex.decode(suffix));
    }

    /** The reference client writes the height, its names, and a push of the extranonce, which is 31 bytes here. */
    @Test
    void parsesCoinbaseOfReferenceClient() throws CustomWorkException {
        String script = "29" + "5200" + "065376322f2f2f" + "1f";
        DeclaredCoinbase coinbase =
                read("02000000" + "0001" + INPUT + script, END + "0120" + "00".repeat(32) + "00000000");
        assertThat(coinbase.height()).isEqualTo(2);
        assertThat(coinbase.extranonceBytes()).isEqualTo(31);
        assertThat(Hex.encode(coinbase.outputs())).isEqualTo(OUTPUTS);
        assertThat(Hex.encode(coinbase.withExtranonce(Hex.decode("ab".repeat(31)))))
                .isEqualTo("02000000" + INPUT + script + "ab".repeat(31) + END + "00000000");
    }

    @ParameterizedTest
    @CsvSource({"0151,1", "0160,16", "020111,17", "03028000,128", "0403a0bb0d,900000"})
    void parsesHeightPushes(String script, int height) throws CustomWorkException {
        assertThat(read("02000000" + INPUT + script, END + "00000000").height()).isEqualTo(height);
    }

    @ParameterizedTest
    @CsvSource({
        "invalid-coinbase-tx-input, 00,     no script",
        "invalid-coinbase-tx-input, 015252, a script longer than its length",
        "invalid-coinbase-tx-input, 2252,   an extranonce of 33 bytes",
        "invalid-coinbase-tx-input, 0205,   a height that is not there",
        "invalid-coinbase-tx-input, 060500000000, a height of five bytes",
    })
    void rejectsInvalidScripts(String code, String script, String description) {
        assertThatThrownBy(() -> read("02000000" + INPUT + script, END + "00000000"))
                .as(description)
                .hasMessage(code);
    }

    @Test
    void rejectsMalformedCoinbase() {
        assertThatThrownBy(() -> read("", "")).hasMessage("invalid-coinbase-tx");
        assertThatThrownBy(() -> read("02000000" + INPUT + "0252", END)).hasMessage("invalid-coinbase-tx");
        assertThatThrownBy(() -> read("02000000" + INPUT + "0252", END + "0000000000"))
                .hasMessage("invalid-coinbase-tx");
    }

    @Test
    void requiresSingleNullInput() {
        String spends = "01" + "11".repeat(32) + "00000000";
        assertThatThrownBy(() -> read("02000000" + spends + "0252", END + "00000000"))
                .hasMessage("invalid-coinbase-tx-input");
        String second = "ffffffff" + "11".repeat(36) + "00";
        assertThatThrownBy(() -> read("02000000" + "02" + INPUT.substring(2) + "0252", second + END + "00000000"))
                .hasMessage("invalid-coinbase-tx-input");
    }
}
