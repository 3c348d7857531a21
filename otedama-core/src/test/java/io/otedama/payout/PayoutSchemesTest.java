package io.otedama.payout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigurationException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PayoutSchemesTest {
    /** Otherwise the order of the jars would decide who is paid. */
    @Test
    void rejectsAmbiguousSchemeName() {
        List<PayoutScheme> schemes = List.of(new SoloScheme(), new Other(), new PropScheme());

        assertThatThrownBy(() -> PayoutSchemes.byName("solo", schemes))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("both io.otedama.payout.SoloScheme and")
                .hasMessageContaining("are called 'solo'");
        assertThat(PayoutSchemes.byName("prop", schemes)).isInstanceOf(PropScheme.class);
    }

    @Test
    void missingSchemeErrorMentionsEarlierSharesInJournal() {
        assertThatThrownBy(() -> PayoutSchemes.byName("mine"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("\"mine\"")
                .hasMessageContaining("pplns, pps, prop, solo, tides")
                .hasMessageContaining("earlier shares");
    }

    private static final class Other implements PayoutScheme {
        @Override
        public String name() {
            return "solo";
        }

        @Override
        public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
            throw new UnsupportedOperationException();
        }
    }

    private record Named(String name, int variant) implements PayoutScheme {
        @Override
        public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
            return new PropScheme().open(parameters, context);
        }
    }

    @Test
    void registeredSchemeIsFoundUntilLastRegistrationIsClosed() {
        PayoutSchemes.Registration first = PayoutSchemes.register(List.of(new Named("object", 1)));
        PayoutSchemes.Registration second = PayoutSchemes.register(List.of(new Named("object", 1)));
        first.close();
        first.close();
        assertThat(PayoutTerms.parse("object:fee=150").feeBasisPoints()).isEqualTo(150);

        second.close();
        assertThatThrownBy(() -> PayoutSchemes.byName("object"))
                .hasMessageContainingAll("payoutScheme", "META-INF/services/io.otedama.payout.PayoutScheme");
    }

    @Test
    void rejectsConflictingOrInvalidSchemeNames() {
        PayoutSchemes.Registration held = PayoutSchemes.register(List.of(new Named("held", 1)));
        for (Named wrong : List.of(new Named("held", 2), new Named("pplns", 1), new Named("a:b", 1))) {
            assertThatThrownBy(() -> PayoutSchemes.register(List.of(new Named("beside", 1), wrong)))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining(wrong.name());
        }
        assertThat(PayoutSchemes.all())
                .containsEntry("held", new Named("held", 1))
                .doesNotContainKey("beside");
        held.close();
    }
}
