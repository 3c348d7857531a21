package io.otedama.stratum.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hex;
import io.otedama.stratum.v2.message.TemplateMessages.NewTemplate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which coinbase requirements a template may impose. */
class CoinbaseRequirementsTest {
    private static AnnouncedTemplate withPrefix(String hex) throws RejectedTemplateException {
        return AnnouncedTemplate.read(
                new NewTemplate(1, true, 4, 2, Hex.decode(hex), 0, 50, 0, new byte[0], 0, List.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "5200, 2, 00",
        "60, 16, ''",
        "0111, 17, ''",
        "017f, 127, ''",
        "028000, 128, ''",
        "02ff7f, 32767, ''",
        "03008000, 32768, ''",
        "03c08c0d, 888_000, ''",
        "03c08c0d0102, 888_000, 0102"
    })
    void theHeightIsReadFromThePrefix(String prefix, String height, String aux) throws Exception {
        AnnouncedTemplate read = withPrefix(prefix);
        assertThat(read.height()).isEqualTo(Integer.parseInt(height.replace("_", "")));
        assertThat(Hex.encode(read.aux())).isEqualTo(aux);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00", "0105", "02", "0280", "03012100", "0180", "05ffffffff00", "04ffffffff", "4c01"})
    void rejectsPrefixWithoutMinimallyEncodedHeight(String prefix) {
        assertThatThrownBy(() -> withPrefix(prefix))
                .isInstanceOf(RejectedTemplateException.class)
                .hasMessageContaining("coinbase_prefix " + prefix);
    }

    @Test
    void acceptsWitnessCommitmentAsOnlyOutput() throws Exception {
        byte[] script = SampleTemplates.commitment(List.of());
        assertThat(AnnouncedTemplate.readCommitment(1, FakeTemplateProvider.output(script)))
                .isEqualTo(script);
        assertThat(AnnouncedTemplate.readCommitment(0, new byte[0])).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0000000000000000016a, not a witness commitment",
        "2, 0000000000000000016a0000000000000000016a, 2 outputs",
        "0, 00, 0 outputs",
        "1, 0000, ends in the middle",
        "1, 0000000000000000026a, 2 bytes is claimed",
        "1, 0000000000000000ffffffffffffffffff, 18446744073709551615 bytes"
    })
    void rejectsAnyOtherOutput(long count, String outputs, String message) {
        assertThatThrownBy(() -> AnnouncedTemplate.readCommitment(count, Hex.decode(outputs)))
                .isInstanceOf(RejectedTemplateException.class)
                .hasMessageContaining(message);
    }

    @Test
    void acceptsBytesAfterTheCommitment() throws Exception {
        byte[] script = Hex.decode(Hex.encode(SampleTemplates.commitment(List.of())) + "04ecc7daa2");
        assertThat(AnnouncedTemplate.readCommitment(1, FakeTemplateProvider.output(script)))
                .isEqualTo(script);
        AnnouncedTemplate.checkCommitment(script, List.of());
    }

    @Test
    void rejectsCommitmentWithNonZeroValue() {
        byte[] output = FakeTemplateProvider.output(SampleTemplates.commitment(List.of()));
        output[0] = 1;
        assertThatThrownBy(() -> AnnouncedTemplate.readCommitment(1, output)).hasMessageContaining("1 base units");
    }

    @Test
    void commitmentMustMatchTransactions() {
        byte[] other = SampleTemplates.commitment(List.of());
        assertThatThrownBy(() -> AnnouncedTemplate.checkCommitment(other, List.of(SampleTemplates.segwit(1))))
                .hasMessageContaining("does not match the template's transactions");
        assertThatThrownBy(() -> AnnouncedTemplate.checkCommitment(null, List.of(SampleTemplates.segwit(1))))
                .hasMessageContaining("no witness commitment");
    }
}
