package io.otedama.testkit;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test that starts a daemon, a browser or a server without the {@linkplain Tags tag} for it, so that {@code
 * verify} needs only a JDK. It relies on a JVM running one test at a time; that test may call it from any thread.
 */
public final class RequiredTag implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private static volatile Optional<Set<String>> tagsOfRunningTest = Optional.empty();

    /** Fails if the running test lacks the tag. Does nothing outside Otedama's own tests. */
    public static void check(String tag) {
        if (tagsOfRunningTest.filter(tags -> !allow(tags, tag)).isPresent()) {
            throw new AssertionError("This test needs more than a JDK. Add @Tag(Tags." + tag.toUpperCase(Locale.ROOT)
                    + ") to its method, or to its class if the class sets it up.");
        }
    }

    private static boolean allow(Set<String> tags, String required) {
        return tags.contains(required) || tags.contains(Tags.LONG) || tags.contains(Tags.MANUAL);
    }

    @Override
    public void beforeAll(ExtensionContext testClass) {
        tagsOfRunningTest = Optional.of(testClass.getTags());
    }

    @Override
    public void beforeEach(ExtensionContext test) {
        tagsOfRunningTest = Optional.of(test.getTags());
    }

    @Override
    public void afterEach(ExtensionContext test) {
        tagsOfRunningTest = test.getParent().map(ExtensionContext::getTags);
    }

    @Override
    public void afterAll(ExtensionContext testClass) {
        tagsOfRunningTest = Optional.empty();
    }
}
