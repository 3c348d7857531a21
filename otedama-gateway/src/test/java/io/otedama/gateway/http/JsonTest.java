package io.otedama.gateway.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTest {
    @Test
    void keepsNoFieldNames() {
        byte[] message = "{\"chosenByAClient\":1}".getBytes(ISO_8859_1);

        assertThat(Json.object(message).fieldNames().next())
                .isNotSameAs(Json.object(message).fieldNames().next());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "{}{}", "{\"a\":1,\"a\":2}", "{\"a\":\"\u00ff\"}", "{\"a\":[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]}"
            })
    void rejectsWhatIsNotOneShallowObjectInUtf8(String text) {
        assertThatThrownBy(() -> Json.object(text.getBytes(ISO_8859_1))).isInstanceOf(ProblemException.class);
    }
}
