package io.otedama.stratum.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the build includes the native libraries of other platforms. The {@code systems-test} profile verifies
 * that they work there.
 */
class NativeLibrariesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "META-INF/native/libnetty_transport_native_epoll_aarch_64.so",
                "fr/acinq/secp256k1/jni/native/mingw-x86_64/secp256k1-jni.dll"
            })
    void nativeLibraryIsOnClassPath(String library) {
        assertThat(ClassLoader.getSystemResource(library)).isNotNull();
    }
}
