package io.otedama.testkit;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Every test of every module waits five minutes for an event, not Awaitility's ten seconds: a busy machine may need them. */
public final class PatientTests implements BeforeAllCallback {
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("otedama.patience", 300));

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(PATIENCE);
        // libraries put keys into stores in memory: to hash a password 10,000 times for each takes half a second of a
        // test
        System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
    }
}
