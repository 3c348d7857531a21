package io.otedama.pool.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.payout.PayoutScheme;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes a third-party plugin jar that contains {@link FirstAccountScheme}. */
public final class PluginJar {
    private PluginJar() {}

    public static void write(Path jar) throws IOException {
        String file = FirstAccountScheme.class.getName().replace('.', '/') + ".class";
        try (OutputStream out = Files.newOutputStream(jar);
                ZipOutputStream zip = new ZipOutputStream(out);
                InputStream bytes = FirstAccountScheme.class.getClassLoader().getResourceAsStream(file)) {
            zip.putNextEntry(new ZipEntry(file));
            assertThat(bytes).isNotNull();
            bytes.transferTo(zip);
            zip.putNextEntry(new ZipEntry("META-INF/services/" + PayoutScheme.class.getName()));
            zip.write(FirstAccountScheme.class.getName().getBytes(StandardCharsets.UTF_8));
        }
    }
}
