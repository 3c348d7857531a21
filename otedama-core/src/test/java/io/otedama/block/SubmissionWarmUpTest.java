package io.otedama.block;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class SubmissionWarmUpTest {
    @Test
    void warmUpPassesThroughTheSenderWithoutAnError() {
        List<Throwable> errors = new CopyOnWriteArrayList<>();

        SubmissionWarmUp.run((where, error, fatal) -> errors.add(error));

        assertThat(errors).isEmpty();
    }
}
