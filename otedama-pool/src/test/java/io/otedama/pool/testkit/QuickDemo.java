package io.otedama.pool.testkit;

import io.otedama.pool.PoolMain;
import io.otedama.pool.demo.DemoChainParameters;
import io.otedama.pool.demo.HashSpeed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A demo whose blocks take less than a tenth of a second. Left to itself it measures the machine first, and then mines with all
 * processors for more than a second per block.
 */
public final class QuickDemo {
    /** So many hashes are in a block on average. */
    private static final long HASHES_PER_BLOCK = 1 << 13;

    private static final long SCRYPT_HASHES_PER_BLOCK = 1 << 8;

    private QuickDemo() {}

    /**
     * The words of the command, with a free port.
     *
     * @param data where its chain is, or will be
     */
    public static List<String> words(Path data, String... options) {
        List<String> words = new ArrayList<>(List.of("demo", "--listen", "127.0.0.1:0", "--data", data.toString()));
        words.addAll(Arrays.asList(options));
        makeChain(data, words);
        return words;
    }

    /** The same, begun inside this process. */
    public static CommandThread start(Path data, String... options) {
        return CommandThread.start(words(data, options).toArray(String[]::new));
    }

    /** In one of its own: who kills it, or asks what only a whole process has. */
    public static PoolProcess startProcess(Path data, String... options) {
        return PoolProcess.start(PoolMain.class, words(data, options).toArray(String[]::new));
    }

    /** Begins the chain of a demo that is called with these words, unless there is one. */
    public static void makeChain(Path data, List<String> words) {
        int maturity = words.indexOf("--maturity") + 1;
        long hashes = words.contains("scrypt") ? SCRYPT_HASHES_PER_BLOCK : HASHES_PER_BLOCK;
        var unused = DemoChainParameters.of(
                data, maturity == 0 ? null : Integer.valueOf(words.get(maturity)), () -> HashSpeed.bitsFor(hashes));
    }
}
