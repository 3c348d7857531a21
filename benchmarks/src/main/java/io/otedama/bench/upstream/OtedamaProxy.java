package io.otedama.bench.upstream;

import io.otedama.bench.run.PoolProcess;
import io.otedama.bench.run.ScratchDirectory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The pool jar without a node, with its journal on disk and its dashboard on, as an operator would run it. */
final class OtedamaProxy implements Proxy {
    private final ScratchDirectory directory = new ScratchDirectory(null);
    private final PoolProcess process;

    /**
     * Starts the process and returns at once.
     *
     * @param urls the upstreams' URLs, in order of priority
     */
    OtedamaProxy(Path jar, List<String> flags, List<String> urls) throws IOException {
        String upstreams = IntStream.range(0, urls.size())
                .mapToObj(i -> "  - {name: pool%d, url: '%s', user: bench, priority: %d}\n"
                        .formatted(i + 1, urls.get(i), i + 1))
                .collect(Collectors.joining());
        String settings = """
                listen: 127.0.0.1:0
                http: 127.0.0.1:0
                data: '%s'
                difficulty: %s
                limits:
                  maxRequestsPerSecond: 10000000
                  requestBurst: 10000000
                pipeline:
                  maxSharesPerBlock: 200000000
                upstreams:
                %s""".formatted(directory.path().resolve("data"), TimingConnection.DIFFICULTY, upstreams);
        process = new PoolProcess(jar, flags, Files.writeString(directory.path().resolve("pool.yaml"), settings));
    }

    @Override
    public InetSocketAddress address() {
        return process.require("stratum", TIMEOUT_SECONDS);
    }

    /** Returns the address of the REST API. */
    InetSocketAddress http() {
        return process.require("http", TIMEOUT_SECONDS);
    }

    @Override
    public long pid() {
        return process.pid();
    }

    @Override
    public void close() throws IOException {
        process.close();
        directory.close();
    }
}
