package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.testkit.CommandRun;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests how commands print the contents of a data directory. */
class PrintoutsTest extends ReleasedDirectories {
    private String tail(String name) throws IOException {
        return String.join(
                "\n",
                CommandRun.of(
                                "journal",
                                "tail",
                                "--from",
                                "1",
                                "--data",
                                unpack(name).toString())
                        .out());
    }

    /** A stable order makes two printouts of one journal comparable. */
    @Test
    void recordFieldsArePrintedInAStableOrder() throws IOException {
        assertThat(tail(WALLET))
                .containsPattern("inputs=\"\\[\\{txid=\\w+, index=\\d+}")
                .containsPattern("outputs=\"\\[\\{account=\\w+, debited=\\d+, sent=\\d+}");
        assertThat(tail(COINBASE)).containsPattern("entries=\"\\[\\{account=\\d+, amount=\\d+, carried=\\d+}");
    }
}
