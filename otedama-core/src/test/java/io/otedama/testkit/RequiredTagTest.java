package io.otedama.testkit;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RequiredTagTest {
    @Test
    void untaggedTestFailsAndIsToldWhichTagToAdd() {
        assertThatThrownBy(() -> RequiredTag.check(Tags.DAEMON)).hasMessageContaining("@Tag(Tags.DAEMON)");
    }

    @Test
    @Tag(Tags.PROCESS)
    void tagAllowsOnlyWhatItNames() {
        assertThatCode(() -> RequiredTag.check(Tags.PROCESS)).doesNotThrowAnyException();
        assertThatThrownBy(() -> RequiredTag.check(Tags.BROWSER)).hasMessageContaining("@Tag(Tags.BROWSER)");
    }
}
