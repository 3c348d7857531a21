package io.otedama.gateway;

import io.otedama.internal.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;

/** One browser for all test classes of a JVM, because its start costs more than most tests. JUnit closes it at the end. */
final class SharedBrowser implements AutoCloseable {
    private final Path directory;
    private @Nullable ChromeDriver browser;

    /** Supplies the shared browser as a parameter. */
    static final class Resolver implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == SharedBrowser.class;
        }

        @Override
        public SharedBrowser resolveParameter(ParameterContext parameter, ExtensionContext context) {
            // With several JVMs, Maven runs each class on its own, so the root context would end with the class.
            return context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, ExtensionContext.Namespace.GLOBAL)
                    .getOrComputeIfAbsent(SharedBrowser.class, type -> new SharedBrowser(), SharedBrowser.class);
        }
    }

    private SharedBrowser() {
        try {
            directory = Files.createTempDirectory("browser");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the browser with a new tab in place of the last, so that no emulation or session storage is left. */
    ChromeDriver withNewTab() {
        if (browser == null) {
            browser = RealBrowser.start(directory);
        } else {
            String used = browser.getWindowHandle();
            String fresh = browser.switchTo().newWindow(WindowType.TAB).getWindowHandle();
            browser.switchTo().window(used).close();
            browser.switchTo().window(fresh);
        }
        return browser;
    }

    @Override
    public void close() throws IOException {
        if (browser != null) {
            browser.quit();
        }
        Directories.delete(directory);
    }
}
