package io.otedama.gateway;

import io.otedama.testkit.Tags;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.chrome.ChromeDriver;

/** Gives each test class a new tab of the {@link SharedBrowser}, and each test a fresh dashboard page. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tags.BROWSER)
@ExtendWith(SharedBrowser.Resolver.class)
abstract class BrowserSession {
    /** The selector of the indicator that shows whether the page receives live updates. */
    static final String LIVE = "#live";

    ChromeDriver browser;
    DashboardPage page;

    @BeforeAll
    void openTab(SharedBrowser shared) {
        browser = shared.withNewTab();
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
