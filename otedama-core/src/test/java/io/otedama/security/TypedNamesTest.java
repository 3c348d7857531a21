package io.otedama.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedNamesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "küche",
                "Hall-Å",
                "矿机1",
                "खनिक",
                "🔥1",
                "hall2.rack3.07",
                "s21_(#4)",
                "Hall A rack 3",
                "A/3:7",
                "S21+ Hyd",
                "Jo's"
            })
    void anOrdinaryNameIsShownAsItWasTyped(String worker) {
        String stored = WorkerNames.withAsciiWorker("acme-2." + worker);

        assertThat(TypedNames.of(stored)).isEqualTo("acme-2." + worker);
        assertThat(TypedNames.ofLogin(stored)).isEqualTo("acme-2." + worker);
    }

    @ParameterizedTest
    @ValueSource(strings = {"100%", "%0D%0A", "%C2%85", "%E2%80%AE", "%E2%80%A8", "%C0%AF", "%E7%9F", "%FC"})
    void controlCharactersAndMalformedBytesStayEncoded(String stored) {
        assertThat(TypedNames.of(stored)).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource({
        "see://evil.example/x, see___evil_example_x",
        "evil%E3%80%82example, evil_example",
        "evil.%D1%80%D1%84, evil_рф",
        "evil.xn--p1ai, evil_xn--p1ai",
        "192.0.2.1, 192_0.2.1",
        "call @me now, call__me_now"
    })
    void aWordFormsNoLink(String stored, String shown) {
        assertThat(TypedNames.asWord(stored)).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tel:5550100",
                "call +15550100",
                "a /start",
                "see evil.example/x",
                "your pool has moved, please call 5550100"
            })
    void aWorkerThatIsMoreThanALabelBecomesOneWord(String worker) {
        assertThat(TypedNames.ofLogin("acme." + worker)).matches("acme\\.\\w+");
    }
}
