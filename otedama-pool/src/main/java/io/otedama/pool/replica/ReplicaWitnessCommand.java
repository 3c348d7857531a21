package io.otedama.pool.replica;

import io.otedama.error.PoolException;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.console.ThreadBreak;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.ReplicaSettings;
import io.otedama.storage.replica.MemberRemovedException;
import io.otedama.storage.replica.Replica;
import io.otedama.storage.replica.ReplicaConfig;
import io.otedama.storage.replica.ReplicaConfig.Kind;
import io.otedama.storage.replica.ReplicaConfig.Member;
import io.otedama.storage.replica.Witness;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lets a small machine vote, so that two others are three. */
@Command(
        name = "witness",
        description = "Votes and keeps what another member still lacks, until it is stopped; runs no pool.",
        footer = {"", "Before the first time, run the line here that `replica found` has printed."})
public final class ReplicaWitnessCommand extends PoolCommand {
    @Option(names = "--data", paramLabel = "DIR", required = true, description = "Directory with the group's key.")
    private Path data = Path.of("");

    @Option(
            names = "--ask",
            paramLabel = "NAME@HOST:PORT",
            required = true,
            description = "A member that runs. Repeat it for each.")
    private List<String> others = List.of();

    @Parameters(index = "0", paramLabel = "NAME@HOST:PORT", description = "This machine, as the others reach it.")
    private String self = "";

    @Override
    public Integer call() {
        ReplicaEngine.require();
        Member own = ReplicaSettings.member(self);
        GroupKey key = GroupKey.ofMember(data);

        List<Member> members = new ArrayList<>(List.of(own.as(Kind.WITNESS)));
        others.forEach(other -> members.add(ReplicaSettings.member(other)));
        ReplicaConfig config =
                key.config(own.name(), members, DataDirectory.replicaMembers(data), DataDirectory.replica(data));
        try (Witness witness = Replica.isMember(config) ? Witness.start(config) : join(config)) {
            if (witness != null) {
                output().contract("replica: " + own.name() + " votes");
                output().tell(witness.health().detail());
                awaitEnd(witness);
            }
        }
        return ExitCode.OK;
    }

    private void awaitEnd(Witness witness) {
        CompletableFuture<PoolException> ended = witness.ended();
        var unused = CompletableFuture.anyOf(stop().requested(), ended).join();
        if (ended.isDone()) {
            throw ended.join() instanceof MemberRemovedException ? GroupKey.retire(data) : ended.join();
        }
    }

    /** Waits for the others; null when somebody stops this before. */
    private @Nullable Witness join(ReplicaConfig config) {
        output().contract("replica: " + config.self() + " joins");
        output().tell("waits until these have accepted it: " + String.join(", ", others));
        try (ThreadBreak breakOff = new ThreadBreak()) {
            var unused = stop().requested().thenRun(breakOff);
            return Witness.join(config);
        } catch (PoolException e) {
            if (stop().isRequested()) {
                return null;
            }
            throw e;
        }
    }
}
