package io.otedama.testkit;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Sets Awaitility's defaults in every module. It waits five minutes instead of ten seconds, because a busy host may
 * need that long. It checks after 25, 50 and 100 ms instead of only every 100 ms, because most events come quickly.
 * Later checks stay that far apart, because they cost CPU time and count against the gateway's rate limits.
 */
public final class PatientTests implements BeforeAllCallback {
    public static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("otedama.patience", 300));
    private static final Duration FIRST_DELAY = Duration.ofMillis(25);

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(TIMEOUT);
        Awaitility.setDefaultPollDelay(FIRST_DELAY);
        Awaitility.setDefaultPollInterval(PatientTests::nextInterval);
        // Libraries put keys into in-memory key stores, and the default 10,000 password hash iterations per key would
        // cost a test half a second.
        System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
    }

    private static Duration nextInterval(int checks, Duration previous) {
        return switch (checks) {
            case 1 -> FIRST_DELAY;
            case 2 -> FIRST_DELAY.multipliedBy(2);
            default -> FIRST_DELAY.multipliedBy(4);
        };
    }
}
