package io.otedama.payout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PayoutTermsTest {
    @Test
    void aFeeInPercentIsExactOrRejected() {
        assertThat(PayoutTerms.prop().withFeePercent(1).feeBasisPoints()).isEqualTo(100);
        assertThat(PayoutTerms.prop().withFeePercent(new BigDecimal("0.290")).feeBasisPoints())
                .isEqualTo(29);
        for (String percent : List.of("0.005", "-1", "100.01")) {
            assertThatThrownBy(() -> PayoutTerms.prop().withFeePercent(new BigDecimal(percent)))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    private static List<String> problemKeys(String text) {
        ConfigurationException error =
                catchThrowableOfType(ConfigurationException.class, () -> PayoutTerms.parse(text));
        assertThat(error).as(text).isNotNull();
        return error.problems().stream().map(ConfigProblem::key).toList();
    }

    @Test
    void reportsAllErrorsAtOnce() {
        assertThat(problemKeys("pplns:window=abc,underfull=x,foo=1,fee=99999"))
                .containsExactlyInAnyOrder(
                        "payout.pplns.window", "payout.pplns.underfull", "payout.pplns.foo", "payout.pplns.fee");
        assertThat(problemKeys("tides:window=2,direct=maybe,donation=-1,foo,window=0"))
                .containsExactlyInAnyOrder(
                        "payout.tides",
                        "payout.tides.window", // The window is given twice.
                        "payout.tides.window", // The second window is 0.
                        "payout.tides.direct",
                        "payout.tides.donation");
        assertThat(problemKeys("pps:reserve=1.5")).containsExactly("payout.pps.reserve");
    }

    @Test
    void rejectsNonAsciiDigits() {
        assertThat(problemKeys("pplns:window=\uFF12")).containsExactly("payout.pplns.window");
        assertThat(problemKeys("pps:reserve=\u0665")).containsExactly("payout.pps.reserve");
    }

    @Test
    void feePlusDonationIsBoundedAndDonationNeedsAddress() {
        assertThat(problemKeys("prop:fee=6000,donation=5000"))
                .containsExactlyInAnyOrder("payout.prop.fee", "payout.prop.donation-to");
    }

    @Test
    void unknownSchemeErrorListsAvailableSchemes() {
        ConfigurationException error =
                catchThrowableOfType(ConfigurationException.class, () -> PayoutTerms.parse("pplnt:window=2"));
        assertThat(error).hasMessageContaining("pplnt").hasMessageContaining("pplns, pps, prop, solo, tides");
    }

    @Test
    void parsedTermsRoundTripThroughJournalText() {
        PayoutTerms terms = PayoutTerms.parse("pplns:window=3,underfull=scale,fee=150,donation=50,donation-to=xyz");
        assertThat(terms)
                .isEqualTo(new PayoutTerms("pplns", Map.of("window", "3", "underfull", "scale"), 150, 50, "xyz"));
        assertThat(terms.parameterText()).isEqualTo("underfull=scale,window=3");
        assertThat(PayoutTerms.parametersOf(terms.parameterText())).isEqualTo(terms.parameters());
        assertThat(PayoutTerms.parse("solo")).isEqualTo(PayoutTerms.of("solo"));
    }
}
