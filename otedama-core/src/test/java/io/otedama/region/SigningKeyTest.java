package io.otedama.region;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SigningKeyTest {
    @TempDir
    private Path directory;

    @Test
    void aKeySurvivesACopyThatChangesItsLineEnds() throws IOException {
        Path file = directory.resolve("data/region.key");
        VerifyingKey created = SigningKey.loadOrCreate(file).publicKey();
        Files.writeString(file, Files.readString(file).replace("\n", " \r\n"));

        assertThat(SigningKey.loadOrCreate(file).publicKey()).isEqualTo(created);
    }

    @Test
    void aDamagedFileIsNeitherReplacedNorQuoted() throws IOException {
        Path file = directory.resolve("region.key");
        VerifyingKey own = SigningKey.loadOrCreate(file).publicKey();
        String secret = Files.readAllLines(file).get(1);
        for (String damaged : List.of(
                "",
                secret,
                own + "\n" + secret.substring(2),
                SigningKey.generate().publicKey() + "\n" + secret)) {
            Files.writeString(file, damaged);

            assertThatThrownBy(() -> SigningKey.loadOrCreate(file))
                    .hasMessageContaining(file + " is damaged")
                    .hasMessageNotContaining(secret.substring(2))
                    .hasNoCause();
            assertThat(Files.readString(file)).isEqualTo(damaged);
        }
    }
}
