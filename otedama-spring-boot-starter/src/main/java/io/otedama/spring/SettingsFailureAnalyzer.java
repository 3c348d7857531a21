package io.otedama.spring;

import io.otedama.error.ConfigurationException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Shows the mistakes in a pool's settings in place of a stack trace. */
final class SettingsFailureAnalyzer extends AbstractFailureAnalyzer<ConfigurationException> {
    @Override
    protected FailureAnalysis analyze(Throwable failure, ConfigurationException wrong) {
        return new FailureAnalysis(
                "The mining pool's " + wrong.getMessage(),
                "Do what each line says, or set otedama.enabled=false.",
                wrong);
    }
}
