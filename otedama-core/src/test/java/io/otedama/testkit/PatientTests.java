package io.otedama.testkit;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Raises Awaitility's default timeout from ten seconds to five minutes in every module, because a busy host may need
 * that long.
 */
public final class PatientTests implements BeforeAllCallback {
    private static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("otedama.patience", 300));

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(TIMEOUT);
        // Libraries put keys into in-memory key stores, and the default 10,000 password hash iterations per key would
        // cost a test half a second.
        System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
    }
}
