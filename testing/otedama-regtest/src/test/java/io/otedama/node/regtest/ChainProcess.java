package io.otedama.node.regtest;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.testkit.QuickJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A JVM that mines and pays on a chain in a directory until it is killed. */
final class ChainProcess {
    private ChainProcess() {}

    static RegtestChainBuilder builder(Path directory) {
        return RegtestChain.builder().directory(directory).coinbaseMaturity(1);
    }

    /**
     * Mines and pays in a loop, printing a line after each completed action: B with a block hash, A with an address, T
     * with a txid.
     */
    public static void main(String[] arguments) throws IOException {
        RegtestChain chain = builder(Path.of(arguments[0])).build();
        RpcCaller rpc = new RpcCaller(RegtestServer.start(chain));
        WalletUser user = new WalletUser(rpc);
        while (true) {
            report("B " + chain.mineBlock().hash());
            String address = rpc.result("getnewaddress").textValue();
            report("A " + address);
            if (chain.height() > 2) {
                report("T " + user.pay(address, "0.5"));
            }
        }
    }

    private static void report(String line) {
        System.out.println(line);
        System.out.flush();
    }

    /** Runs the process, kills it (SIGKILL) mid-work and returns the lines that it printed. */
    static List<String> runAndKill(Path directory, int lines) throws Exception {
        Process process = new ProcessBuilder(
                        QuickJvm.onTestClassPath(ChainProcess.class.getName(), directory.toString()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> reported = new ArrayList<>();
        try (BufferedReader out = process.inputReader()) {
            while (reported.size() < lines) {
                String line = out.readLine();
                if (line == null) {
                    throw new AssertionError("the process ended by itself after " + reported.size() + " lines");
                }
                reported.add(line);
            }
            assertThatThrownBy(() -> builder(directory).build()).hasMessageContaining("is in use by another chain");
        } finally {
            process.destroyForcibly();
        }
        if (!process.waitFor(60, TimeUnit.SECONDS)) {
            throw new AssertionError("the process does not die");
        }
        return reported;
    }
}
