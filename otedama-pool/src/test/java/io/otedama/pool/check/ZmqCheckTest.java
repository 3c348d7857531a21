package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.error.ConfigProblem;
import io.otedama.pool.check.ZmqCheck.Publisher;
import io.otedama.pool.input.Problems;
import java.util.List;
import org.junit.jupiter.api.Test;

class ZmqCheckTest {
    private static final Publisher RAW_A = new Publisher("a", "pubrawblock", "tcp://0.0.0.0:28332");
    private static final Publisher HASH_A = new Publisher("a", "pubhashblock", "tcp://0.0.0.0:28332");
    private static final Publisher HASH_B = new Publisher("b", "pubhashblock", "tcp://0.0.0.0:28332");

    private static List<ConfigProblem> check(String address, Publisher... publishers) {
        Problems problems = new Problems(key -> key);
        ZmqCheck.check(address, List.of(publishers), problems);
        return problems.list();
    }

    @Test
    void aPortWithoutHashblockIsReported() {
        assertThat(check("tcp://a:28332", RAW_A, HASH_B))
                .singleElement()
                .asString()
                .contains("zmqpubrawblock", "zmqpubhashblock=tcp://0.0.0.0:28332");
        assertThat(check("tcp://alias:28332", RAW_A)).hasSize(1);
    }

    @Test
    void acceptsPortThatAlsoPublishesHashblockOrIsUnlisted() {
        assertThat(check("tcp://a:28332", RAW_A, HASH_A)).isEmpty();
        assertThat(check("tcp://b:28332", RAW_A, HASH_B)).isEmpty();
        assertThat(check("tcp://a:8332", RAW_A)).isEmpty();
    }
}
