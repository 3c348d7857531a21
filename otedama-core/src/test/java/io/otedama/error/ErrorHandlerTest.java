package io.otedama.error;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ErrorHandlerTest {
    @Test
    void guardSwallowsErrorsEvenIfHandlerThrows() {
        List<String> reported = new ArrayList<>();
        ErrorHandler errors = (where, error, fatal) -> {
            reported.add(where + " " + error.getMessage() + " " + fatal);
            throw new AssertionError("the handler's");
        };
        errors.guard("feed", () -> {
            throw new AssertionError("the step's");
        });
        errors.guard("feed", () -> reported.add("well"));
        assertThat(reported).containsExactly("feed the step's false", "well");
    }
}
