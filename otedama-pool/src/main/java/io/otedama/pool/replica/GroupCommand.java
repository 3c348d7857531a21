package io.otedama.pool.replica;

import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.Directories;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.console.ReadingCommand;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.ReplicaSettings;
import io.otedama.storage.replica.Membership;
import io.otedama.storage.replica.ReplicaConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** A command that asks the machines that run a pool, from one of them. It changes nothing here, and the others make a change whole or not at all. */
abstract class GroupCommand extends PoolCommand implements ReadingCommand {
    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            required = true,
            description = "Settings of a member, with replica.")
    private Path config = Path.of("");

    @Override
    public final Integer call() {
        ReplicaEngine.require();
        PoolSettings settings = PoolOptions.ofFile(config).load();
        ReplicaSettings group = settings.replica();
        Path data = settings.data();
        if (group == null || data == null) {
            throw new ConfigurationException(
                    "replica", "is missing in " + config, "Name the settings of a pool that runs on several machines");
        }
        GroupKey key = GroupKey.of(data);
        try {
            Path own = Files.createTempDirectory("otedama-replica"); // those of the running member stay as they are
            own.toFile().deleteOnExit();
            try {
                ReplicaConfig member = key.config(group.name(), group.roster(), own, own);
                List.of(member.tls().key(), member.tls().certificates(), GroupAuthority.certificate(own))
                        .forEach(file -> file.toFile().deleteOnExit()); // a signal leaves no key behind
                return run(new Membership(member));
            } finally {
                Directories.delete(own);
            }
        } catch (IOException e) {
            throw new PoolException("the system's temporary directory cannot be used: " + e, e);
        }
    }

    /** Does the work and returns the exit code. */
    protected abstract int run(Membership group);
}
