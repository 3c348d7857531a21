package io.otedama.pool.demo;

import io.otedama.chain.Difficulty;
import io.otedama.error.PoolException;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.LiveLine;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.input.ListenAddress;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.HttpPort;
import io.otedama.pool.settings.PoolSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A demo of one pool on several machines, each a process of its own: whoever kills the one that leads sees the next one go on.
 *
 * <pre>
 *   DemoMiners --TCP--&gt; the member that leads --HTTP--&gt; DemoChain
 *                          |  the journal
 *                       the others
 * </pre>
 */
final class DemoMembers {
    static final int LEAST = 3;
    static final int MOST = 7;

    private static final long MILLIS_PER_BLOCK = 2_400;
    private static final Duration REDRAW = Duration.ofMillis(500);
    private static final String STRATUM = "stratum: listening on ";
    private static final String HTTP = "http: listening on ";

    private final DemoSettings settings;
    private final int count;
    private final @Nullable String payout;
    private final CommandOutput output;
    private final StopSignal stop;
    private final MiningGate gate;
    private final LiveLine live;
    private final List<DemoMember> members = new ArrayList<>();
    private volatile @Nullable InetSocketAddress leader;
    private @Nullable DemoMiners miners;
    private long accepted;
    private long rejected;

    /**
     * @param payout as the user wrote it
     */
    DemoMembers(DemoSettings settings, int count, @Nullable String payout, CommandOutput output, StopSignal stop) {
        this.settings = settings;
        this.count = count;
        this.payout = payout;
        this.output = output;
        this.stop = stop;
        this.gate = new MiningGate(settings.algorithm());
        this.live = new LiveLine(output, settings.algorithm().shareMultiplier());
    }

    /** Returns the exit code. */
    int run() {
        ChainTerms terms = ChainTerms.of(
                null, settings.maturity(), () -> Demo.bits(settings, settings.miners(), MILLIS_PER_BLOCK));
        try {
            Path home = Files.createTempDirectory("otedama-demo");
            try (DemoChain chain = DemoChain.open(settings, terms, gate)) {
                PoolSettings pool = settings.on(chain, terms, Map.of());
                members.addAll(DemoMember.group(
                        home,
                        count,
                        name -> "127.0.0.1",
                        place -> text(pool, settings.forPool(place).pool(), chain),
                        this::onLine));
                members.forEach(this::start);
                mine(chain);
                output.contract(DemoSummary.line(chain.blocks(), accepted, rejected, chain.paid()));
                return ExitCode.OK;
            } finally {
                members.forEach(DemoMember::end);
                members.forEach(DemoMember::awaitEnd);
                DataDirectory.delete(home);
            }
        } catch (IOException e) {
            throw new PoolException("the demo's temporary directory cannot be used: " + e, e);
        }
    }

    private String text(PoolSettings pool, PoolSettings own, DemoChain chain) {
        Difficulty fixed = pool.difficulty().fixed();
        HttpPort http = own.http();
        return "nodes: '" + chain.url() + "'\naddress: " + chain.address() + "\nalgorithm: "
                + settings.algorithm().name()
                + "\nlisten: " + ListenAddress.show(own.listen(), own.listen().getPort())
                + "\nhttp: "
                + (http == null
                        ? "off"
                        : ListenAddress.show(http.listen(), http.listen().getPort()))
                + "\ndifficulty: "
                + (fixed == null
                        ? "{ start: " + pool.difficulty().vardiff().startDifficulty() + ", interval: 1 }"
                        : fixed)
                + (payout == null
                        ? "\n"
                        : "\npayout: '" + payout + "'\nwallet: '" + chain.url()
                                + "'\npayments: { interval: 0, confirmations: 1 }\n");
    }

    private void start(DemoMember member) {
        output.contract("member " + member.name() + ": process=" + member.start());
    }

    /** Threads of the members. */
    private void onLine(DemoMember member, String line) {
        if (line.startsWith(STRATUM)) {
            leader = ListenAddress.parse(line.substring(STRATUM.length()));
        } else if (line.startsWith("replica: ") || line.startsWith(HTTP)) {
            output.contract("member " + member.name() + ": " + line);
        }
    }

    private void mine(DemoChain chain) {
        DemoPace pace = new DemoPace(gate, MILLIS_PER_BLOCK, System::nanoTime);
        InetSocketAddress known = null;
        while (!stop.isRequested() && !chain.reached().isDone()) {
            InetSocketAddress now = leader;
            if (now != null && !now.equals(known)) {
                closeMiners();
                DemoMiners next = new DemoMiners(gate, settings.miners(), payout != null, now);
                miners = next;
                next.start();
                known = now;
            }
            members.stream().filter(member -> !member.isAlive()).forEach(this::start);
            pace.look(chain.height());
            live.show("block " + chain.height() + ", miners at " + (known == null ? "nobody yet" : known));
            DemoWaiting.await(REDRAW, stop::isRequested);
        }
        live.end();
        gate.close();
        closeMiners();
    }

    private void closeMiners() {
        DemoMiners last = miners;
        if (last != null) {
            last.close();
            accepted += last.accepted();
            rejected += last.rejected();
        }
    }
}
