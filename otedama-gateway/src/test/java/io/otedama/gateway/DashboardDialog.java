package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import org.openqa.selenium.Keys;
import org.openqa.selenium.StaleElementReferenceException;

/** A page object for the dialog of an operator's action. */
final class DashboardDialog {
    static final String ROOT = ".ask[open]";
    private static final Duration POLL = Duration.ofMillis(20);

    private final DashboardPage page;

    private DashboardDialog(DashboardPage page) {
        this.page = page;
    }

    /** Presses the action's first button, which a refresh of the page may replace at any moment. */
    static DashboardDialog open(DashboardPage page, String action) {
        return press(page, "[data-order=" + action + "]");
    }

    /** Presses the action's button whose accessible name contains this text. */
    static DashboardDialog open(DashboardPage page, String action, String subject) {
        return press(page, "[data-order=" + action + "][aria-label*='" + subject + "']");
    }

    private static DashboardDialog press(DashboardPage page, String button) {
        await(button)
                .atMost(DashboardPage.TIMEOUT)
                .pollInterval(POLL)
                .ignoreException(StaleElementReferenceException.class)
                .until(() -> {
                    if (page.count(ROOT) == 0) {
                        page.find(button).sendKeys(Keys.ENTER);
                    }
                    return page.count(ROOT) > 0;
                });
        return new DashboardDialog(page).awaitIdle();
    }

    DashboardDialog type(Map<String, String> fields) {
        fields.forEach((name, value) -> page.type(ROOT + " [name=" + name + "]", value));
        return this;
    }

    DashboardDialog click(String selector) {
        page.find(ROOT + " " + selector).click();
        return awaitIdle();
    }

    /** Presses the primary button, and asserts that the step succeeds. */
    DashboardDialog submit() {
        assertThat(submitForError()).isEmpty();
        return this;
    }

    /** Presses the primary button and returns the error that the dialog then shows; empty if there is none. */
    String submitForError() {
        click(".primary");
        return page.text(ROOT + " .error");
    }

    /** Clicks the primary button as a double click does whose first click has already led to this step. */
    void secondClickOfADoubleClick() {
        page.script(
                "document.querySelector(arguments[0]).dispatchEvent(new MouseEvent('click', {detail: 2, cancelable: true}))",
                ROOT + " .primary");
        awaitIdle();
    }

    /** Returns to the form from a preview, and otherwise closes the dialog. */
    DashboardDialog back() {
        return click(".dialog-buttons button");
    }

    /** Submits every remaining step and closes the dialog. */
    void finish() {
        while (page.count(ROOT + " .primary:not([hidden])") > 0) {
            submit();
        }
        if (page.count(ROOT) > 0) {
            back();
        }
    }

    /** Returns the text of the preview or the result. */
    String summary() {
        return page.text(ROOT + " .summary");
    }

    private DashboardDialog awaitIdle() {
        await("the pool's response")
                .atMost(DashboardPage.TIMEOUT)
                .pollInterval(POLL)
                .until(() -> page.count(ROOT + " [aria-disabled=true]") == 0);
        return this;
    }
}
