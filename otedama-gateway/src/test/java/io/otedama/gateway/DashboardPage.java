package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.testkit.PatientTests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.logging.Level;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** A page object that drives and inspects the dashboard as a user would. */
final class DashboardPage {
    static final Path SCREENSHOTS = Path.of("target", "screenshots");

    /** Screenshots are for a person to look at. No test reads them, and each costs the browser more than most checks. */
    static final boolean SAVES_PICTURES = Boolean.getBoolean("otedama.pictures");

    static final int PHONE_WIDTH = 360;
    static final Duration TIMEOUT = PatientTests.TIMEOUT;
    private static final String AXE = "META-INF/resources/webjars/axe-core/4.6.3/axe.min.js";

    private final ChromeDriver browser;

    DashboardPage(ChromeDriver browser) {
        this.browser = browser;
    }

    /** Loads the URL afresh, even if the browser is already on that page. */
    void open(String url) {
        browser.get("about:blank");
        browser.get(url);
    }

    void reload() {
        browser.navigate().refresh();
    }

    /** Opens the Operator page of the dashboard at this URL, and enters a key or token there. */
    void signIn(String url, String credential) {
        open(url + "#/operator");
        find("main .primary").click();
        type("#token-input", credential);
        press(Keys.ENTER);
    }

    /** Signs in, and opens one of the console's pages, such as {@code payouts}. */
    void signIn(String url, String credential, String consolePage) {
        signIn(url, credential);
        openTab(consolePage);
    }

    /** Follows the console's menu to one of its pages. */
    void openTab(String consolePage) {
        String tab = "#console-nav [href='#/operator/" + consolePage + "']";
        await(tab)
                .atMost(TIMEOUT)
                .until(() -> script(
                                "document.querySelector(arguments[0])?.click(); return document.querySelector(arguments[0])?.hasAttribute('aria-current')",
                                tab)
                        .equals(true));
    }

    /** Chooses a tab of a customer's page, such as {@code Earnings}. */
    void chooseTab(String label) {
        find("[role=tab]");
        script(
                "[...document.querySelectorAll('[role=tab]')].find((tab) => tab.textContent === arguments[0]).click()",
                label);
    }

    /** Lets the next request that changes something reach the pool, and then fails it as a broken connection would. */
    void loseNextResponse() {
        script("""
                const send = window.fetch;
                window.fetch = async (url, init) => {
                  if (init.method === 'GET') {
                    return send(url, init);
                  }
                  window.fetch = send;
                  await send(url, init);
                  throw new TypeError('connection lost');
                };""");
    }

    /** Withholds from the page the response to the next request whose URL contains this text. */
    void holdNextResponse(String urlPart) {
        script("""
                const send = window.fetch;
                const urlPart = arguments[0];
                window.fetch = async (url, init) => {
                  if (!String(url).includes(urlPart)) {
                    return send(url, init);
                  }
                  window.fetch = send;
                  const text = await (await send(url, init)).text();
                  await new Promise(resolve => window.deliverHeld = resolve);
                  return {ok: true, status: 200, text: async () => text};
                };""", urlPart);
    }

    void awaitHeldResponse() {
        await().atMost(TIMEOUT)
                .until(() -> script("return 'deliverHeld' in window").equals(true));
    }

    /** The page has handled the response on return, because that takes only microtasks. */
    void deliverHeldResponse() {
        script("window.deliverHeld()");
    }

    void desktop(boolean dark) {
        emulate(1280, 900, false, dark);
    }

    void phone(boolean dark) {
        emulate(PHONE_WIDTH, 740, true, dark);
    }

    void emulate(int width, int height, boolean mobile, boolean dark) {
        int scale = mobile && SAVES_PICTURES ? 2 : 1; // The layout is the same, and painting costs by the pixel.
        browser.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", scale, "mobile", mobile));
        browser.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of(
                        "features",
                        List.of(
                                Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"),
                                Map.of("name", "prefers-reduced-motion", "value", "reduce"))));
    }

    /** Sets the browser's font size; 100 is the default. Taking a screenshot resets it. */
    void textSize(int percent) {
        browser.executeCdpCommand("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", 16 * percent / 100)));
    }

    void assertVisibleWithoutScrolling(String... selectors) {
        for (String selector : selectors) {
            assertThat(script(
                            "return scrollY + document.querySelector(arguments[0]).getBoundingClientRect().bottom <= innerHeight",
                            selector))
                    .as("%s is seen without scrolling", selector)
                    .isEqualTo(true);
        }
    }

    WebElement find(String selector) {
        return await(selector)
                .atMost(TIMEOUT)
                .until(() -> browser.findElements(By.cssSelector(selector)), found -> !found.isEmpty())
                .get(0);
    }

    int count(String selector) {
        return browser.findElements(By.cssSelector(selector)).size();
    }

    /** Returns the rendered text, without hidden elements. */
    String text(String selector) {
        return script("return document.querySelector(arguments[0])?.innerText", selector)
                .toString();
    }

    /** Waits for matching text. On failure, reports the actual text. */
    void awaitText(String selector, Predicate<String> expected) {
        await(selector)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(() -> assertThat(text(selector)).matches(expected));
    }

    void awaitText(String selector, String expected) {
        awaitText(selector, text -> text.contains(expected));
    }

    void awaitRows(int expected) {
        await("rows")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(() -> assertThat(count("main tbody tr td[data-label='Worker']"))
                        .isEqualTo(expected));
    }

    /** Returns the cell texts of one table column, read atomically. */
    @SuppressWarnings("unchecked")
    List<String> column(String label) {
        return (List<String>) script(
                "return [...document.querySelectorAll('main td[data-label=\"' + arguments[0] + '\"]')].map(cell =>"
                        + " cell.textContent)",
                label);
    }

    void type(String selector, String text) {
        WebElement field = find(selector);
        field.clear();
        field.sendKeys(text);
    }

    void press(CharSequence... keys) {
        new Actions(browser).sendKeys(keys).perform();
    }

    /** Presses Tab until the selected element has the focus. */
    void tabTo(String selector) {
        for (int i = 0; i < 60; i++) {
            press(Keys.TAB);
            if (script("return document.activeElement.matches(arguments[0])", selector)
                    .equals(true)) {
                return;
            }
        }
        throw new AssertionError("the tab key never reaches " + selector);
    }

    Object script(String code, Object... arguments) {
        return Objects.requireNonNullElse(browser.executeScript(code, arguments), "");
    }

    /** Returns the violations of all axe rules. */
    List<String> accessibilityViolations() {
        return accessibilityViolations("");
    }

    /** Returns the violations of the axe rules that depend on the theme's colours. */
    List<String> colourViolations() {
        return accessibilityViolations("runOnly: ['color-contrast', 'link-in-text-block']");
    }

    /**
     * Evaluates a possibly asynchronous expression with the page's modules {@code f} (format) and {@code a} (amounts)
     * in scope.
     */
    Object formatted(String expression) {
        return browser.executeAsyncScript("const done = arguments[arguments.length - 1];"
                + "Promise.all(['format', 'amounts'].map(name => import(`/assets/${name}.js`))).then(([f, a]) => done("
                + expression + "), broken => done(String(broken)));");
    }

    /** Returns the accessibility violations, one per line: the rule, then the offending element. */
    @SuppressWarnings("unchecked")
    List<String> accessibilityViolations(String rules) {
        if (script("return 'axe' in window").equals(false)) {
            browser.executeScript(resource(AXE));
        }
        return (List<String>) browser.executeAsyncScript("const done = arguments[arguments.length - 1];"
                + "axe.run(document, {resultTypes: ['violations'], " + rules
                + "}).then(result => done(result.violations.flatMap(rule =>"
                + " rule.nodes.map(node => rule.id + ' ' + node.target + ' ' + node.failureSummary))));");
    }

    private static String resource(String name) {
        try (var in = DashboardPage.class.getClassLoader().getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the page, after reflow, fits the phone's width. */
    void assertFitsThePhone() {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(script("return document.scrollingElement.scrollWidth"))
                        .as("width of the page at %s", browser.getCurrentUrl())
                        .isEqualTo((long) PHONE_WIDTH));
    }

    /** Returns the browser's console errors since the last call, including blocked scripts and lost connections. */
    List<String> consoleErrors() {
        return browser.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.SEVERE.intValue())
                .map(LogEntry::getMessage)
                .toList();
    }

    /** Saves a screenshot at a phone's width, which the page must fit, and one at a desktop's, which stays in use. */
    void screenshots(String name) {
        phone(false);
        assertFitsThePhone();
        screenshot(name + "-phone");
        desktop(false);
        screenshot(name);
    }

    /** Checks the layout and accessibility on a desktop and on a phone, and saves a screenshot of each. */
    void checkBothWidths(String name) {
        assertThat(accessibilityViolations()).isEmpty();
        screenshot(name + "-desktop");
        phone(false);
        assertFitsThePhone();
        assertThat(accessibilityViolations()).isEmpty();
        screenshot(name + "-phone");
        desktop(false);
    }

    /** Saves a full-page screenshot as build output, if {@link #SAVES_PICTURES}. */
    void screenshot(String name) {
        if (!SAVES_PICTURES) {
            return;
        }
        Number height = (Number) script("return document.documentElement.scrollHeight");
        Number width = (Number) script("return window.innerWidth");
        Map<String, Object> clip = Map.of("x", 0, "y", 0, "width", width, "height", height, "scale", 1);
        capture(SCREENSHOTS.resolve(name + ".png"), clip, true);
    }

    /** Saves a well-compressed picture that is as wide as one element, and reaches from its top to the bottom of another. */
    void screenshot(Path file, String from, String to) {
        Object clip = script("""
        document.activeElement.blur();
        const [from, to] = [...arguments].map(selector => document.querySelector(selector).getBoundingClientRect());
        return {x: from.x, y: scrollY + from.y, width: from.width, height: to.bottom - from.y, scale: 1};""", from, to);
        capture(file, clip, false);
    }

    private void capture(Path file, Object clip, boolean isFast) {
        Object picture = browser.executeCdpCommand(
                        "Page.captureScreenshot",
                        Map.of(
                                "format",
                                "png",
                                "optimizeForSpeed",
                                isFast,
                                "captureBeyondViewport",
                                true,
                                "clip",
                                clip))
                .get("data");
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, OutputType.BYTES.convertFromBase64Png(picture.toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
