package io.otedama.stratum.transport;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the mistakes in the settings of a client or a miner, so that its builder names all at once. */
public final class ClientChecks {
    private static final int MAX_OUTSTANDING = 1 << 16;

    private final List<ConfigProblem> problems = new ArrayList<>();

    /** Where a client connects to, and on which threads. */
    public ClientChecks connection(@Nullable InetSocketAddress server, @Nullable EventLoopGroup group) {
        boolean named = server != null && server.getPort() != 0;
        boolean nio = !(group instanceof IoEventLoopGroup io) || io.isIoType(NioIoHandler.class);
        return require(named, "server", "is missing or has port 0", "Name the pool's host and port.")
                .require(nio, "group", "has no NIO handlers", "Make it with NioIoHandler.newFactory().");
    }

    public ClientChecks outstanding(int submits) {
        return range("maxOutstanding", submits, 1, MAX_OUTSTANDING)
                .require(Integer.bitCount(submits) == 1, "maxOutstanding", "is no power of two", "Use 64, 128, 256, …");
    }

    public ClientChecks range(String key, long value, long min, long max) {
        return require(value >= min && value <= max, key, "is " + value, "Use " + min + " to " + max + ".");
    }

    public ClientChecks require(boolean holds, String key, String problem, String remedy) {
        if (!holds) {
            problems.add(new ConfigProblem(key, problem, remedy));
        }
        return this;
    }

    /** @throws ConfigurationException with every mistake found */
    public void throwIfAny() {
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
    }
}
