package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FirstPayoutGuideIT extends GuideRunner {
    private final List<Excerpt> steps = blocks("bash");
    private final List<Excerpt> outputs = blocks("text");

    FirstPayoutGuideIT() {
        super("docs/start/first-payout.md");
    }

    @Test
    void theMinersWalletReceivesWhatTheLedgerOwed() throws Exception {
        Host.require("litecoind", "litecoin-cli");

        Command shell = host("laptop").run(joined(steps));

        shell.assertShows(joined(outputs));
        BigDecimal owed = new BigDecimal(shell.awaitOutput("^rltc\\w+ +([\\d.]+) +to be paid"));
        BigDecimal received = new BigDecimal(shell.awaitOutput("^(\\d+\\.\\d{8})$"));
        assertThat(received).isPositive().isEqualTo(owed);
        assertThat(shell.output()).containsPattern("pool:reserve( +0\\.00000000){3}");
    }

    private static String joined(List<Excerpt> blocks) {
        return blocks.stream().map(Excerpt::text).collect(Collectors.joining());
    }
}
