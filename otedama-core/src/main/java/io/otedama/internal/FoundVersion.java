package io.otedama.internal;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Arrays;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The version of a library on the class path. Manifests are not read: in a shaded jar they describe the application.
 *
 * @param text empty if the version is unknown
 * @param isOwnJar whether the library is in a jar that is named after it and its version
 */
record FoundVersion(String text, boolean isOwnJar) {
    private static final int COMPARED_NUMBERS = 4;

    /**
     * Returns null if the library is missing.
     *
     * @param artifact {@code groupId:artifactId}
     * @param className the internal name of one of its classes
     */
    static @Nullable FoundVersion of(ClassLoader loader, String artifact, String className) {
        URL location = loader.getResource(className + ".class");
        if (location == null) {
            return null;
        }
        String name = artifact.substring(artifact.indexOf(':') + 1);
        String url = location.toString();
        int end = url.lastIndexOf(".jar");
        String file = end < 0 ? "" : url.substring(url.lastIndexOf('/', end) + 1, end);
        int start = name.length() + 1;
        if (file.startsWith(name + "-") && file.length() > start && Character.isDigit(file.charAt(start))) {
            return new FoundVersion(file.substring(start), true);
        }
        return new FoundVersion(inMetadata(loader, artifact), false);
    }

    /** Returns the version from the file that a library's build adds to its jar; empty if there is none. */
    static String inMetadata(ClassLoader loader, String artifact) {
        String[] parts = artifact.split(":", 2);
        return switch (parts[0]) {
            case "io.micrometer" -> property(loader, "META-INF/" + parts[1] + ".properties", "Implementation-Version");
            case "org.apache.kafka" -> property(loader, "kafka/kafka-version.properties", "version");
            default -> property(loader, "META-INF/maven/" + parts[0] + "/" + parts[1] + "/pom.properties", "version");
        };
    }

    private static String property(ClassLoader loader, String resource, String key) {
        Properties properties = new Properties();
        try (InputStream in = loader.getResourceAsStream(resource)) {
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException | IllegalArgumentException e) {
            return "";
        }
        String version = properties.getProperty(key, "");
        return version.isEmpty() || Character.isDigit(version.charAt(0)) ? version : "";
    }

    boolean isBelow(String version) {
        return !text.isEmpty() && compareTo(version) < 0;
    }

    boolean isAtLeast(String version) {
        return !text.isEmpty() && compareTo(version) >= 0;
    }

    private int compareTo(String version) {
        return Arrays.compare(numbers(text), numbers(version));
    }

    /** Returns the leading numbers, without a qualifier such as {@code .Final} or {@code -rc1}. */
    private static long[] numbers(String version) {
        long[] numbers = new long[COMPARED_NUMBERS];
        int part = 0;
        for (int i = 0; i < version.length() && part < numbers.length; i++) {
            char c = version.charAt(i);
            if (c == '.') {
                part++;
            } else if (c >= '0' && c <= '9') {
                numbers[part] = numbers[part] * 10 + c - '0';
            } else {
                break;
            }
        }
        return numbers;
    }
}
