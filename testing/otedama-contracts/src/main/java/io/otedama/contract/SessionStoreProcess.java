package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.spi.SessionStore;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A separate process that writes to a session store until it is killed. It saves all workers in continuous rounds and
 * prints {@code =} after each sync, so the number of these characters is the round number.
 */
final class SessionStoreProcess {
    static final int WORKERS = 500;

    private static final int ROUNDS_BEFORE_KILL = 20;

    private SessionStoreProcess() {}

    public static void main(String[] arguments) throws Exception {
        Constructor<?> constructor = Class.forName(arguments[0]).getDeclaredConstructor();
        constructor.setAccessible(true); // Test classes are not public.
        SessionStoreContract contract = (SessionStoreContract) constructor.newInstance();
        SessionStore store = contract.open(Path.of(arguments[1]), WORKERS);
        for (long round = 1; ; round++) {
            for (int i = 0; i < WORKERS; i++) {
                store.save("w" + i, SessionStoreContract.state(round));
            }
            store.sync();
            System.out.write('=');
            System.out.flush();
        }
    }

    /**
     * @param whileRunning called once while the process is writing
     * @return the last round that the process reported as synced
     */
    static long writeAndKill(Class<?> contract, Path directory, List<String> jvmArguments, Runnable whileRunning)
            throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-cp", classPath(contract)));
        command.addAll(jvmArguments);
        command.add(SessionStoreProcess.class.getName());
        command.addAll(List.of(contract.getName(), directory.toString()));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            long rounds = readAcknowledgement(process.getInputStream());
            while (rounds == 0) {
                rounds = readAcknowledgement(process.getInputStream());
            }
            whileRunning.run();
            while (rounds < ROUNDS_BEFORE_KILL) {
                rounds += readAcknowledgement(process.getInputStream());
            }
            process.destroyForcibly();
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            return rounds;
        } finally {
            process.destroyForcibly();
        }
    }

    /** The tests of a module are patched into it, so they are on neither the class path nor the module path. */
    private static String classPath(Class<?> contract) throws URISyntaxException {
        Path tests = Path.of(
                contract.getProtectionDomain().getCodeSource().getLocation().toURI());
        return Stream.of(
                        tests.toString(),
                        System.getProperty("jdk.module.path", ""),
                        System.getProperty("java.class.path", ""))
                .filter(path -> !path.isEmpty())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /**
     * Reads one byte and returns 1 if it is {@code =}, otherwise 0. Log lines may be interleaved, but none contains
     * that character.
     */
    private static int readAcknowledgement(InputStream output) throws IOException {
        int read = output.read();
        assertThat(read).as("the process ended by itself").isGreaterThanOrEqualTo(0);
        return read == '=' ? 1 : 0;
    }
}
