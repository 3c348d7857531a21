package io.otedama.pool;

import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.CoinNode;
import io.otedama.spi.SubmitResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Wraps a node so that it receives a block only after the pool has saved it. The pool submits a block after a few
 * milliseconds whether it is saved or not, which on a busy host is too early for a test of what survives a kill.
 */
final class SaveFirstNode {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_NS = 1_000_000;

    private SaveFirstNode() {}

    /** @param blocks the directory in which the pool saves blocks */
    static CoinNode of(CoinNode node, Path blocks) {
        return (CoinNode) Proxy.newProxyInstance(
                SaveFirstNode.class.getClassLoader(), new Class<?>[] {CoinNode.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("submitters")) {
                        return node.submitters().stream()
                                .map(submitter -> delayedSubmitter(submitter, blocks))
                                .toList();
                    }
                    return call(() -> method.invoke(node, arguments));
                });
    }

    private static BlockSubmitter delayedSubmitter(BlockSubmitter submitter, Path blocks) {
        return (BlockSubmitter) Proxy.newProxyInstance(
                SaveFirstNode.class.getClassLoader(),
                new Class<?>[] {BlockSubmitter.class},
                (proxy, method, arguments) -> {
                    if (method.getReturnType().equals(SubmitResult.class)) {
                        awaitFile(blocks, String.valueOf(arguments[1]));
                    }
                    return call(() -> method.invoke(submitter, arguments));
                });
    }

    private static void awaitFile(Path blocks, String hash) {
        long deadline = System.nanoTime() + TIMEOUT_NS;
        while (!isSaved(blocks, hash) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private static boolean isSaved(Path blocks, String hash) {
        if (!Files.isDirectory(blocks)) {
            return false;
        }
        try (Stream<Path> files = Files.list(blocks)) {
            return files.map(file -> file.getFileName().toString())
                    .anyMatch(name -> List.of(hash + ".block", hash + ".block.done").stream()
                            .anyMatch(name::endsWith));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private interface Call {
        Object invoke() throws Exception;
    }

    /** Makes a reflective call and rethrows the method's own exception. */
    private static Object call(Call call) throws Throwable {
        try {
            return call.invoke();
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
