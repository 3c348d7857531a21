package io.otedama.pool.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hex;
import java.security.cert.X509Certificate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyAuthorityTest {
    /** Hosts of different versions must derive the same authority. OpenSSL computed the expected coordinates. */
    @ParameterizedTest
    @CsvSource({
        "otedama group, b6d0c34fc1ed97abbd9d9484c5d615994dc82ba72df59d10cdd3d8edf031f489",
        "otedama signer, 2e9c81c5b09d76b5d7d67d160807e9bb93ddb20e34d45b2494d468e6f2a54cea"
    })
    void derivationNeverChanges(String purpose, String publicY) throws Exception {
        KeyAuthority.Identity issued = new KeyAuthority(purpose, new byte[32]).issue("a", "127.0.0.1");

        assertThat(Hex.encode(issued.authority().getPublicKey().getEncoded())).endsWith(publicY);
        assertThat(((X509Certificate) issued.certificate())
                        .getIssuerX500Principal()
                        .getName())
                .isEqualTo("CN=" + purpose);
        issued.certificate().verify(issued.authority().getPublicKey());
    }
}
