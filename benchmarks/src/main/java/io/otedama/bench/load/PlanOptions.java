package io.otedama.bench.load;

import io.otedama.bench.run.ResultOutput;
import io.otedama.bench.run.ServerProcess;
import io.otedama.chain.Difficulty;
import io.otedama.error.ConfigurationException;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.stratum.v2.noise.AuthorityKey;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** The options that say whom to load and with what; shared by the commands that do. */
public final class PlanOptions {
    @Option(
            names = "--server",
            paramLabel = "HOST:PORT",
            required = true,
            description = "The Stratum server. Only this machine's own, unless --i-own-this-server.")
    private String server = "";

    @Option(names = "--i-own-this-server", description = "The server may be on another machine: you may load it.")
    private boolean owned;

    @Option(names = "--connections", paramLabel = "N", defaultValue = "50")
    private int connections;

    @Option(
            names = "--source-addresses",
            paramLabel = "N",
            defaultValue = "100",
            description = "Loopback addresses to come from; 0 leaves it to the system.")
    private int sourceAddresses;

    @Option(
            names = "--ramp",
            paramLabel = "N",
            defaultValue = "2000",
            description = "Connections begun per second; 0: all at once.")
    private int ramp;

    @Option(
            names = "--depth",
            paramLabel = "N",
            defaultValue = "1",
            description = "Submits of a connection that may wait for an answer.")
    private int depth;

    @Option(
            names = "--mix",
            paramLabel = "KIND=W,...",
            description = "Weights of good, low, duplicate, stale and malformed submits. Default: good=1.")
    private @Nullable String mix;

    @Option(
            names = "--premine",
            paramLabel = "N",
            defaultValue = "0",
            description =
                    "Shares per connection that are found beforehand; further ones are found while measuring. Needless where the difficulty is next to nothing.")
    private int premine;

    @Option(
            names = "--roll",
            paramLabel = "FIELD",
            defaultValue = "extranonce2",
            description = "What differs between shares: extranonce2 or nonce; on a standard channel, nonce.")
    private String roll = "";

    @Option(names = "--threads", paramLabel = "N", defaultValue = "1", description = "Event loops of the generator.")
    private int threads;

    @Option(
            names = "--slow-readers",
            paramLabel = "N",
            defaultValue = "0",
            description = "Of the connections, so many stop reading once they have work.")
    private int slowReaders;

    @Option(
            names = "--pid",
            paramLabel = "PID",
            split = ",",
            description = "Processes of the server on this machine, for their processor time and memory.")
    private @Nullable List<Long> pids;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            defaultValue = "load.{n}",
            description = "User name; {n} is the connection's number.")
    private String user = "";

    @Option(names = "--password", paramLabel = "TEXT", description = "Of Stratum V1. Default x.")
    private @Nullable String password;

    @Option(
            names = "--difficulty",
            paramLabel = "DECIMAL",
            description = "Asks the server for it (mining.suggest_difficulty, Stratum V1). Default: does not ask.")
    private @Nullable String difficulty;

    @Option(names = "--algorithm", paramLabel = "NAME", defaultValue = "sha256d", description = "sha256d or scrypt.")
    private String algorithm = "";

    @Option(
            names = "--connect-seconds",
            paramLabel = "S",
            defaultValue = "60",
            description = "Within which every connection must have work.")
    private int connectSeconds;

    @ArgGroup(exclusive = false)
    private @Nullable Sv2Options sv2;

    /**
     * The plan that these options make, as on the command line.
     *
     * @throws IllegalArgumentException with every mistake, one per line
     */
    public static LoadPlan parse(String... options) {
        return CommandLine.populateCommand(new PlanOptions(), options).check(mistakes -> {
            throw new IllegalArgumentException(mistakes);
        });
    }

    /**
     * The plan.
     *
     * @param refuse is told every mistake, one per line, and throws
     */
    public LoadPlan check(Consumer<String> refuse) {
        List<String> wrong = new ArrayList<>();
        InetSocketAddress address = TargetAddress.parse(server, owned, wrong);
        checkNumbers(wrong);
        List<Long> processes = processes(wrong);
        if (!roll.equals("extranonce2") && !roll.equals("nonce")) {
            wrong.add("--roll: '" + roll + "' is neither extranonce2 nor nonce");
        }
        ShareMix shares = read("--mix", mix, ShareMix::parse, wrong).orElse(ShareMix.onlyGood());
        ProofOfWork pow = read("--algorithm", algorithm, ProofOfWorks::byName, wrong)
                .orElseGet(() -> ProofOfWorks.byName("sha256d"));
        Sv2Terms terms = sv2 == null ? null : sv2.check(address, wrong);
        if (terms != null && (password != null || difficulty != null)) {
            wrong.add("--password and --difficulty are of no use with --sv2");
        }
        Difficulty suggested =
                read("--difficulty", difficulty, Difficulty::of, wrong).orElse(null);
        if (!wrong.isEmpty()) {
            refuse.accept(String.join("\n", wrong));
        }
        return new LoadPlan(
                address,
                connections,
                address.getAddress().isLoopbackAddress() ? sourceAddresses : 0,
                ramp,
                depth,
                shares,
                premine,
                roll.equals("nonce"),
                threads,
                slowReaders,
                processes,
                user,
                password == null ? "x" : password,
                pow,
                terms,
                connectSeconds,
                suggested);
    }

    private void checkNumbers(List<String> wrong) {
        ResultOutput.checkRange("--connections", connections, 1, LoadPlan.MAX_CONNECTIONS, wrong::add);
        ResultOutput.checkRange("--source-addresses", sourceAddresses, 0, SourceAddresses.MAX, wrong::add);
        ResultOutput.checkRange("--ramp", ramp, 0, LoadPlan.MAX_CONNECTIONS, wrong::add);
        ResultOutput.checkRange("--depth", depth, 1, LoadPlan.MAX_DEPTH, wrong::add);
        ResultOutput.checkRange("--premine", premine, 0, 1 << 20, wrong::add);
        ResultOutput.checkRange("--threads", threads, 1, 64, wrong::add);
        ResultOutput.checkRange("--slow-readers", slowReaders, 0, Math.max(0, connections - 1), wrong::add);
        ResultOutput.checkRange("--connect-seconds", connectSeconds, 1, LoadPlan.MAX_SECONDS, wrong::add);
        OpenFiles.check("--connections", connections, wrong::add);
    }

    private List<Long> processes(List<String> wrong) {
        List<Long> processes = pids == null ? List.of() : List.copyOf(pids);
        for (long pid : processes) {
            if (!ServerProcess.exists(pid)) {
                wrong.add("--pid: there is no process " + pid + ", or this is no Linux");
            }
        }
        return processes;
    }

    /** What a text stands for; empty where there is no text, or it stands for nothing: then {@code wrong} has a mistake more. */
    static <T> Optional<T> read(String option, @Nullable String text, Function<String, T> reader, List<String> wrong) {
        try {
            return Optional.ofNullable(text).map(reader);
        } catch (IllegalArgumentException | ConfigurationException e) {
            wrong.add(option + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    /** The options of Stratum V2; without {@code --sv2} Stratum V1 is spoken. */
    private static final class Sv2Options {
        @Option(names = "--sv2", description = "The server speaks Stratum V2: encrypted, one channel per connection.")
        private boolean sv2;

        @Option(
                names = "--channel",
                paramLabel = "KIND",
                defaultValue = "standard",
                description = "standard or extended.")
        private String channel = "";

        @Option(
                names = "--authority",
                paramLabel = "KEY",
                description = "Who must have signed the server's certificate. Default: not looked at.")
        private @Nullable String authority;

        @Option(
                names = "--sv2-plain",
                description = "Without encryption, which servers take from their own machine only.")
        private boolean plain;

        /** The terms; every mistake goes to {@code wrong}. */
        Sv2Terms check(InetSocketAddress server, List<String> wrong) {
            if (!sv2) {
                wrong.add("--channel, --authority and --sv2-plain are of no use without --sv2");
            }
            if (!channel.equals("standard") && !channel.equals("extended")) {
                wrong.add("--channel: '" + channel + "' is neither standard nor extended");
            }
            if (plain && !server.getAddress().isLoopbackAddress()) {
                wrong.add("--sv2-plain: " + server.getAddress().getHostAddress() + " is not this machine");
            }
            if (plain && authority != null) {
                wrong.add("--authority: is of no use with --sv2-plain, where nobody shows a certificate");
            }
            AuthorityKey key = PlanOptions.read("--authority", authority, AuthorityKey::parse, wrong)
                    .orElse(null);
            return new Sv2Terms(channel.equals("extended"), plain, key);
        }
    }
}
