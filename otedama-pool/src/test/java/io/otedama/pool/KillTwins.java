package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.testkit.CommandRun;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs concurrent payouts from one wallet: one from a stopped pool's directory and one from a copy of it. */
final class KillTwins {
    private static final Pattern PAID = Pattern.compile("payout: state=\\S+ payments=(\\d+) .*");

    private KillTwins() {}

    /**
     * Runs both payouts and checks that at most one makes payments.
     *
     * @param data the directory that also holds the chain
     * @return whether only the copy paid
     */
    static boolean pay(Path data, Path copy) {
        try (RegtestChain chain = KillPoolProcess.chain(data);
                RegtestServer node = RegtestServer.start(chain)) {
            CompletableFuture<CommandRun> other = CompletableFuture.supplyAsync(() -> run(copy, node));
            CommandRun one = run(data, node);
            int ours = payments(one);
            int theirs = payments(other.join());
            assertThat(Math.min(ours, theirs))
                    .as("both have paid: " + one + other.join())
                    .isZero();
            return theirs > 0;
        }
    }

    private static CommandRun run(Path data, RegtestServer node) {
        String threshold = Long.toString(KillPoolProcess.THRESHOLD);
        return CommandRun.of(
                "payout", "run", "--data", data.toString(), "--wallet", node.url(), "--threshold", threshold);
    }

    private static int payments(CommandRun run) {
        Matcher line = PAID.matcher(String.join("", run.out()));
        if (line.matches()) {
            return Integer.parseInt(line.group(1));
        }
        // The last run left a block whose coinbase may pay miners directly.
        assertThat(run.err()).contains("Start the pool once");
        return 0;
    }
}
