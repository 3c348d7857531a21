package io.otedama.gateway;

import io.otedama.testkit.RequiredTag;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TemporaryHome;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** Locates the browser for dashboard tests and starts it headless. */
final class RealBrowser {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** These prepare processes, frames and parts of the browser's own window that no test uses. */
    private static final List<String> UNUSED_FEATURES = List.of(
            "SpareRendererForSitePerProcess",
            "BackForwardCache",
            "RenderDocument",
            "InitialWebUI",
            "PreloadTopChromeWebUI",
            "WebUIOmniboxAimPopup",
            "WebUIOmniboxPopup",
            "WebUIReloadButton");

    private RealBrowser() {}

    /** A required program, the environment variable that overrides the {@code PATH} lookup, and its Debian package. */
    record Program(String name, String variable, String debianPackage) {
        static final Program BROWSER = new Program("chromium", "OTEDAMA_CHROMIUM", "chromium");
        static final Program DRIVER = new Program("chromedriver", "OTEDAMA_CHROMEDRIVER", "chromium-driver");

        /**
         * Returns the executable. If it is missing, the calling test is skipped, or fails when {@code CI=true}, so that
         * CI cannot skip it unnoticed.
         */
        Path requireOrSkip(Map<String, String> environment) {
            Optional<Path> found = locate(environment);
            String message = "no " + name + " found: install " + debianPackage + " (Debian: apt-get install "
                    + debianPackage + ") or set " + variable + " to its path";
            if (found.isEmpty() && "true".equals(environment.get("CI"))) {
                Assertions.fail(message);
            }
            Assumptions.assumeTrue(found.isPresent(), message);
            return found.orElseThrow();
        }

        /**
         * Finds the executable. A configured path that is not executable is a configuration error, not a reason to
         * skip.
         */
        private Optional<Path> locate(Map<String, String> environment) {
            String configuredPath = environment.get(variable);
            if (configuredPath != null && !configuredPath.isBlank()) {
                Path path = Path.of(configuredPath);
                Assertions.assertTrue(Files.isExecutable(path), () -> variable + " names no executable: " + path);
                return Optional.of(path);
            }
            return Stream.of(environment.getOrDefault("PATH", "").split(Pattern.quote(File.pathSeparator)))
                    .filter(directory -> !directory.isEmpty())
                    .map(directory -> Path.of(directory, name))
                    .filter(Files::isExecutable)
                    .findFirst();
        }
    }

    /** Starts a browser with a fresh profile in {@code directory}. The caller must quit it. */
    static ChromeDriver start(Path directory) {
        RequiredTag.check(Tags.BROWSER);
        Path browser = Program.BROWSER.requireOrSkip(System.getenv());
        Path driver = Program.DRIVER.requireOrSkip(System.getenv());
        ChromeOptions options = new ChromeOptions();
        options.setBinary(browser.toFile());
        options.addArguments(
                "--headless=new",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                // Otherwise every opened page starts two processes.
                "--renderer-process-limit=1",
                "--disable-site-isolation-trials",
                "--disable-features=" + String.join(",", UNUSED_FEATURES),
                "--kiosk", // Even a headless browser paints its tabs and toolbar.
                "--lang=en-US",
                "--window-size=1360,900",
                "--user-data-dir=" + profile(directory));
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        options.setCapability("goog:loggingPrefs", logs);
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(driver.toFile())
                .usingAnyFreePort()
                .withEnvironment(TemporaryHome.in(directory))
                .withTimeout(TIMEOUT)
                .build();
        ChromeDriver started = new ChromeDriver(service, options);
        started.manage().timeouts().scriptTimeout(TIMEOUT).pageLoadTimeout(TIMEOUT);
        return started;
    }

    private static Path profile(Path directory) {
        try {
            return Files.createTempDirectory(directory, "profile");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
