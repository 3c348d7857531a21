package io.otedama.pool.check;

import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.spi.ClientClass;
import io.otedama.spi.UpstreamPool;
import io.otedama.upstream.UpstreamTrial;
import io.otedama.upstream.WorkSource;
import io.otedama.upstream.WorkSources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Logs in to each upstream pool once and checks that the first job it sends is usable. Blocks for up to 30 seconds per
 * upstream.
 */
final class UpstreamCheck {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final PoolSettings settings;
    private final Problems problems;
    private final Problems hints;

    UpstreamCheck(PoolSettings settings, Problems problems, Problems hints) {
        this.settings = settings;
        this.problems = problems;
        this.hints = hints;
    }

    /** Returns one line for scripts about each usable upstream. */
    List<String> check(Network chain) {
        WorkSources sources = settings.upstreams().open();
        if (sources.isEmpty()
                || !sources.problems(chain, settings.payout() != null).isEmpty()) {
            return List.of();
        }
        ProofOfWork algorithm =
                Objects.requireNonNullElseGet(settings.engine().algorithm(), () -> ProofOfWorks.of(chain));
        UpstreamPool.Request request = new UpstreamPool.Request(
                sources.extranonceBytes(),
                WorkSources.versionMask(algorithm) & chain.rules().versionMask(),
                algorithm.shareMultiplier());
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < sources.sources().size(); i++) {
            WorkSource source = sources.sources().get(i);
            if (!source.isOwn()) {
                String key = "upstreams[" + i + "]";
                report(key, source.name(), UpstreamTrial.of(key, source, chain, request, TIMEOUT), lines);
            }
        }
        return lines;
    }

    private void report(String key, String name, UpstreamTrial trial, List<String> lines) {
        ConfigProblem problem = trial.problem();
        if (problem != null) {
            problems.add(key, problem.problem(), problem.remedy());
            return;
        }
        lines.add(name + " height=" + trial.height() + " difficulty=" + trial.difficulty() + " extranonce2="
                + trial.extranonceBytes() + " coinbase=" + trial.coinbaseBytes());
        if (trial.coinbaseBytes() > ClientClass.UNKNOWN.maxCoinbaseBytes()) {
            hints.add(
                    key,
                    "sends a coinbase of " + trial.coinbaseBytes() + " bytes, more than most firmware takes",
                    "Miners whose firmware cannot handle a coinbase of that size are disconnected while the pool"
                            + " mines for this upstream; see docs/miners.md");
        }
    }
}
