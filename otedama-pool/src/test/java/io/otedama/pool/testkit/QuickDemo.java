package io.otedama.pool.testkit;

import io.otedama.pool.PoolMain;
import io.otedama.pool.demo.DemoChainParameters;
import io.otedama.pool.demo.HashSpeed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A demo whose blocks take less than a tenth of a second. By default the demo first benchmarks the host, and then mines
 * on all CPUs for more than a second per block.
 */
public final class QuickDemo {
    /** The expected number of hashes per block. */
    private static final long HASHES_PER_BLOCK = 1 << 13;

    private static final long SCRYPT_HASHES_PER_BLOCK = 1 << 8;

    private QuickDemo() {}

    /**
     * Returns the command's arguments, with a free port.
     *
     * @param data the directory that holds, or will hold, the demo's chain
     */
    public static List<String> arguments(Path data, String... options) {
        List<String> arguments = new ArrayList<>(List.of("demo", "--listen", "127.0.0.1:0", "--data", data.toString()));
        arguments.addAll(Arrays.asList(options));
        createChain(data, arguments);
        return arguments;
    }

    /** Starts the demo in this process. */
    public static CommandThread start(Path data, String... options) {
        return CommandThread.start(arguments(data, options).toArray(String[]::new));
    }

    /** Starts the demo in a separate process, for tests that kill it or depend on process-level behaviour. */
    public static PoolProcess startProcess(Path data, String... options) {
        return PoolProcess.start(PoolMain.class, arguments(data, options).toArray(String[]::new));
    }

    /** Creates the chain for a demo with these arguments, unless it already exists. */
    public static void createChain(Path data, List<String> arguments) {
        int maturity = arguments.indexOf("--maturity") + 1;
        long hashes = arguments.contains("scrypt") ? SCRYPT_HASHES_PER_BLOCK : HASHES_PER_BLOCK;
        var unused = DemoChainParameters.of(
                data, maturity == 0 ? null : Integer.valueOf(arguments.get(maturity)), () -> HashSpeed.bitsFor(hashes));
    }
}
