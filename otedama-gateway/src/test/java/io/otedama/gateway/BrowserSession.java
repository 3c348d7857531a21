package io.otedama.gateway;

import io.otedama.testkit.Tags;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.chrome.ChromeDriver;

/** Shares one browser among the tests of a class, and gives each test a fresh dashboard page. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tags.BROWSER)
abstract class BrowserSession {
    /** The selector of the indicator that shows whether the page receives live updates. */
    static final String LIVE = "#live";

    ChromeDriver browser;
    DashboardPage page;

    @BeforeAll
    void startBrowser(@TempDir Path directory) {
        browser = RealBrowser.start(directory);
    }

    @AfterAll
    void quitBrowser() {
        if (browser != null) {
            browser.quit();
        }
    }

    @BeforeEach
    void createPage() {
        page = new DashboardPage(browser);
        page.desktop(false);
        page.consoleErrors();
    }

    @AfterEach
    void leavePage() {
        browser.get("about:blank");
    }
}
