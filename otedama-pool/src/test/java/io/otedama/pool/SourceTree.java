package io.otedama.pool;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The repository's checked-out files, without build output or version control data. */
final class SourceTree {
    private static final Pattern TEXT_FILE = Pattern.compile(".*(\\.(java|md|xml|ya?ml|properties)|/\\.ci/[^/]+)");
    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

    /** Shared by all tests of a JVM, because reading and scanning every source takes seconds. */
    private static final Map<Path, JavaSource> SOURCES = new ConcurrentHashMap<>();

    private final Path root;
    private final List<Path> files;

    private SourceTree(Path root) throws IOException {
        this.root = root;
        this.files = walk(root);
    }

    /** Returns the repository in which the test runs. */
    static SourceTree ofRepository() {
        Path directory = Path.of("").toAbsolutePath();
        while (directory != null && !Files.exists(directory.resolve("mvnw"))) {
            directory = directory.getParent();
        }
        if (directory == null) {
            throw new IllegalStateException("the tests do not run inside the repository");
        }
        try {
            return new SourceTree(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> walk(Path root) throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                String name = directory.getFileName().toString();
                boolean isIncluded = directory.equals(root) || name.equals(".ci") || !name.startsWith(".");
                return isIncluded && !name.equals("target") ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                found.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
        return found.stream().sorted().toList();
    }

    Path root() {
        return root;
    }

    /** Returns the modules listed in the root POM. */
    List<String> modules() {
        return MODULE.matcher(read(root.resolve("pom.xml")))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    List<JavaSource> main() {
        return java(path -> path.contains("/src/main/java/"));
    }

    List<JavaSource> tests() {
        return java(path -> path.contains("/src/test/java/"));
    }

    private List<JavaSource> java(Predicate<String> filter) {
        return files.stream()
                .filter(file -> file.toString().endsWith(".java") && filter.test(relative(file)))
                .map(file -> SOURCES.computeIfAbsent(file, unread -> JavaSource.read(root, unread)))
                .toList();
    }

    /** Returns all Markdown pages: the manual under {@code docs}, every README, and any others. */
    List<ManualPage> pages() {
        return files.stream()
                .filter(file -> file.toString().endsWith(".md"))
                .map(file -> new ManualPage(root.relativize(file), read(file)))
                .toList();
    }

    /**
     * Returns the text of every file, by its path relative to the repository. Binary files are decoded too, one
     * character for each byte. The fixtures of tests are left out, because those of releases never change.
     */
    Map<Path, String> texts() {
        Map<Path, String> texts = new TreeMap<>();
        for (Path file : files) {
            if (!relative(file).contains("/src/test/resources/")) {
                try {
                    texts.put(root.relativize(file), Files.readString(file, StandardCharsets.ISO_8859_1));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
        return texts;
    }

    /** Returns the matches in hand-written text files, each as {@code file: match}. */
    List<String> occurrences(Pattern pattern) {
        return files.stream()
                .filter(file -> TEXT_FILE.matcher(file.toString()).matches())
                .flatMap(file -> pattern.matcher(read(file))
                        .results()
                        .map(MatchResult::group)
                        .map(text -> relative(file) + ": " + text))
                .toList();
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the relative path with a leading slash, using forward slashes on every system. */
    String relative(Path file) {
        return "/" + root.relativize(file).toString().replace('\\', '/');
    }
}
