package io.otedama.testkit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.slf4j.LoggerFactory;

/**
 * Restores the root logger's level after each test and each class. Every command sets it for the whole JVM, so what a test
 * finds in the log would otherwise depend on the tests before it.
 */
public final class RootLogLevel implements BeforeAllCallback, BeforeEachCallback {
    @Override
    public void beforeAll(ExtensionContext testClass) {
        restoreAfter(testClass);
    }

    @Override
    public void beforeEach(ExtensionContext test) {
        restoreAfter(test);
    }

    private static void restoreAfter(ExtensionContext context) {
        if (LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root) {
            Level level = root.getLevel();
            AutoCloseable restore = () -> root.setLevel(level);
            context.getStore(Namespace.GLOBAL).put(RootLogLevel.class, restore);
        }
    }
}
