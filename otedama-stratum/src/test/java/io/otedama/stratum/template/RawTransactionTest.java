package io.otedama.stratum.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hex;
import io.otedama.chain.RawTransaction;
import io.otedama.chain.Sha256d;
import io.otedama.chain.TemplateTransaction;
import io.otedama.testkit.TemplateSample;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RawTransactionTest {
    private final Sha256d sha = new Sha256d();

    private static List<TemplateTransaction> samples() {
        BlockTemplate node = TemplateSample.of("litecoin_regtest_gbt.json").template();
        return List.of(node.transactions().get(0), SampleTemplates.legacy(7), SampleTemplates.segwit(8));
    }

    @Test
    void hashesAndWeightMatchNode() {
        for (TemplateTransaction sample : samples()) {
            TemplateTransaction read = RawTransaction.ofTemplate(sample.data(), sha);
            assertThat(read.txid()).isEqualTo(sample.txid());
            assertThat(read.wtxid()).isEqualTo(sample.wtxid());
            assertThat(read.weight()).isEqualTo(sample.weight());
        }
    }

    @Test
    void rejectsEveryTruncation() {
        for (TemplateTransaction sample : samples()) {
            for (int length = 0; length < sample.data().length; length++) {
                byte[] truncated = Arrays.copyOf(sample.data(), length);
                assertThatThrownBy(() -> RawTransaction.ofTemplate(truncated, sha))
                        .as("%d of %d bytes", length, sample.data().length)
                        .isInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    @Test
    void rejectsTrailingBytes() {
        byte[] data = SampleTemplates.legacy(1).data();
        assertThatThrownBy(() -> RawTransaction.ofTemplate(Arrays.copyOf(data, data.length + 1), sha))
                .hasMessageContaining("1 bytes follow");
    }

    /** The last transaction of a Litecoin block belongs to its extension block, for which the protocol has no field. */
    @Test
    void rejectsExtensionBlockTransaction() {
        List<TemplateTransaction> node =
                TemplateSample.of("litecoin_regtest_gbt.json").template().transactions();
        assertThatThrownBy(() ->
                        RawTransaction.ofTemplate(node.get(node.size() - 1).data(), sha))
                .hasMessageContaining("flag is 8");
    }

    @Test
    void hugeInputCountFailsAsTruncated() {
        byte[] data = new byte[20];
        data[4] = (byte) 0xff; // Claims 2^64 - 1 inputs.
        Arrays.fill(data, 5, 13, (byte) 0xff);
        assertThatThrownBy(() -> RawTransaction.parse(data, 0)).hasMessageContaining("truncated");
    }

    /** Each has one input and one output. Bitcoin Core rejects all of them. */
    @ParameterizedTest
    @CsvSource({
        "fd0100,  00,     01,     00,     '',         shortest form",
        "01,      fd0000, 01,     00,     '',         shortest form",
        "01,      00,     fd0100, 00,     '',         shortest form",
        "01,      00,     01,     fd0000, '',         shortest form",
        "000101,  00,     01,     00,     fd010000,   shortest form",
        "000101,  00,     01,     00,     01fd010051, shortest form",
        "000101,  00,     01,     00,     00,         no input has a witness",
    })
    void rejectsEncodingsThatBitcoinCoreRejects(
            String inputs, String script, String outputs, String payee, String witness, String expectedMessage) {
        String input = "11".repeat(36) + script + "ffffffff";
        String output = "0100000000000000" + payee;
        byte[] data = Hex.decode("02000000" + inputs + input + outputs + output + witness + "00000000");

        assertThatThrownBy(() -> RawTransaction.ofTemplate(data, sha))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(expectedMessage);
    }
}
