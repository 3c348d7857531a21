package io.otedama.pow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceConfigurationError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProofOfWorksTest {
    private final ClassLoader originalClassLoader = Thread.currentThread().getContextClassLoader();

    @TempDir
    Path services;

    @AfterEach
    void restoreClassLoader() {
        Thread.currentThread().setContextClassLoader(originalClassLoader);
    }

    @Test
    void builtInAlgorithmsAreFoundByName() {
        assertThat(ProofOfWorks.byName("sha256d")).isInstanceOf(Sha256dProofOfWork.class);
        assertThat(ProofOfWorks.byName("scrypt")).isInstanceOf(ScryptProofOfWork.class);
        assertThat(ProofOfWorks.load().names()).containsExactly("odo", "qubit", "scrypt", "sha256d", "skein", "x11");
    }

    @Test
    void everyKnownNetworkHasAnAlgorithm() {
        assertThat(Network.known()).allSatisfy(network -> ProofOfWorks.byName(network.algorithm()));
    }

    @Test
    void unknownNameErrorListsAvailableAlgorithms() {
        assertThat(ProofOfWorks.byName("SHA256d").name()).isEqualTo("sha256d");
        assertThatThrownBy(() -> ProofOfWorks.byName("SHA256"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("unknown proof-of-work algorithm 'SHA256'")
                .hasMessageContaining("scrypt, sha256d, skein");
    }

    @Test
    void thirdPartyAlgorithmIsFoundThroughServiceLoader() throws IOException {
        registerProvider(TripledProofOfWork.class.getName());
        assertThat(ProofOfWorks.byName("tripled")).isInstanceOf(TripledProofOfWork.class);
        assertThat(ProofOfWorks.load().names()).contains("tripled");
    }

    @Test
    void errorNamesProviderThatCannotBeLoaded() throws IOException {
        registerProvider("nowhere.MissingProofOfWork");
        assertThatThrownBy(ProofOfWorks::load)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("nowhere.MissingProofOfWork")
                .hasMessageContaining("Repair or remove its jar")
                .hasCauseInstanceOf(ServiceConfigurationError.class);
    }

    @Test
    void errorNamesProviderWithCorruptClassFile() throws IOException {
        registerProvider("nowhere.Damaged");
        Path file = services.resolve("nowhere/Damaged.class");
        Files.createDirectories(file.getParent());
        Files.writeString(file, "no class");
        assertThatThrownBy(ProofOfWorks::load)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("nowhere/Damaged");
    }

    @Test
    void rejectsDuplicateAlgorithmName() {
        assertThatThrownBy(() -> new ProofOfWorks(List.of(new ScryptProofOfWork())))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("are called 'scrypt'");
        assertThatThrownBy(() -> new ProofOfWorks(List.of(new TripledProofOfWork(), new TripledProofOfWork())))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("are called 'tripled'");
    }

    @Test
    void rejectsInvalidAlgorithmName() {
        for (String name : new String[] {"", "Scrypt2", "a b", "x".repeat(33), "-a"}) {
            assertThatThrownBy(() -> new ProofOfWorks(List.of(new TripledProofOfWork(name))))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("invalid name '" + name + "'");
        }
    }

    private void registerProvider(String provider) throws IOException {
        Path file = services.resolve("META-INF/services/" + ProofOfWork.class.getName());
        Files.createDirectories(file.getParent());
        Files.writeString(file, provider);
        URL[] path = {services.toUri().toURL()};
        Thread.currentThread().setContextClassLoader(new URLClassLoader(path, originalClassLoader));
    }
}
