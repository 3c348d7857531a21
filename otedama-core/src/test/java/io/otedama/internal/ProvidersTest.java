package io.otedama.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.otedama.error.ConfigurationException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each plug-in loading error names its jar. Any interface can serve as the plug-in type. */
class ProvidersTest {
    @TempDir
    Path directory;

    /** Writes a jar that provides one class. */
    private URL jar(String name, Class<?> provider, UnaryOperator<byte[]> change) throws IOException {
        Path jar = directory.resolve(name);
        String file = provider.getName().replace('.', '/') + ".class";
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar));
                InputStream in = provider.getResourceAsStream("/" + file)) {
            zip.putNextEntry(new ZipEntry("META-INF/services/" + Supplier.class.getName()));
            zip.write(("# ours\r\n" + provider.getName() + " \r\n").getBytes(StandardCharsets.UTF_8));
            byte[] bytes = change.apply(in.readAllBytes());
            if (bytes != null) {
                zip.putNextEntry(new ZipEntry(file));
                zip.write(bytes);
            }
        }
        return jar.toUri().toURL();
    }

    @SuppressWarnings("rawtypes")
    private String errorMessage(String providerName, URL second) throws IOException {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {jar("good.jar", Good.class, bytes -> bytes), second}, null)) {
            return catchThrowableOfType(
                            ConfigurationException.class,
                            () -> Providers.named(
                                    "key",
                                    providerName,
                                    Providers.load(Supplier.class, loader, "key"),
                                    (Supplier one) -> (String) one.get(),
                                    available -> new ConfigurationException("key", "none", available)))
                    .getMessage()
                    .replace(directory + File.separator, "");
        }
    }

    @Test
    void reportsMissingClass() throws IOException {
        assertThat(errorMessage("good", jar("my plug-in+1.jar", Twin.class, bytes -> null)))
                .contains("Twin in my plug-in+1.jar cannot be loaded")
                .doesNotContain("good.jar");
    }

    @Test
    void reportsClassCompiledForNewerJava() throws IOException {
        URL newer = jar(
                "newer.jar",
                Twin.class,
                bytes -> ByteBuffer.wrap(bytes).putShort(6, (short) 999).array());
        assertThat(errorMessage("good", newer))
                .contains("Twin in newer.jar cannot be loaded", "Build its jar for Java");
    }

    @Test
    void reportsThrowingConstructor() throws IOException {
        assertThat(errorMessage("good", jar("throws.jar", Throws.class, bytes -> bytes)))
                .contains("Throws in throws.jar cannot be loaded", "no licence");
    }

    @Test
    void reportsMissingLibrary() throws IOException {
        assertThat(errorMessage("good", jar("alone.jar", NeedsLibrary.class, bytes -> bytes)))
                .contains("NeedsLibrary in alone.jar failed to report its name", "ProvidersTest$Twin", "libraries");
    }

    @Test
    void reportsDuplicateAndUnknownNames() throws IOException {
        URL twin = jar("twin.jar", Twin.class, bytes -> bytes);
        assertThat(errorMessage("good", twin)).contains("Good in good.jar and ", "Twin in twin.jar are called 'good'");
        assertThat(errorMessage("other", twin)).contains("good (good.jar), good (twin.jar)");
    }

    public static class Good implements Supplier<String> {
        @Override
        public String get() {
            return "good";
        }
    }

    public static class Twin implements Supplier<String> {
        @Override
        public String get() {
            return "good";
        }
    }

    public static class Throws extends Good {
        public Throws() {
            throw new IllegalStateException("no licence");
        }
    }

    public static class NeedsLibrary extends Good {
        @Override
        public String get() {
            return new Twin().get();
        }
    }
}
