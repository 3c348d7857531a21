package io.otedama.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Links class files against a class path without running them, which covers the code that a pool rarely reaches. */
final class Linkage implements AutoCloseable {
    private static final String SUFFIX = ".class";

    private final URLClassLoader loader;
    private final Map<String, Optional<ClassFile>> classes = new HashMap<>();

    Linkage(List<String> classPath) throws IOException {
        loader = loaderOf(classPath);
    }

    static URLClassLoader loaderOf(List<String> classPath) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** Returns the internal names of the classes in a jar or directory. */
    static List<String> classesIn(Path entry) throws IOException {
        if (!Files.isDirectory(entry)) {
            try (FileSystem jar = FileSystems.newFileSystem(entry)) {
                return classesIn(jar.getPath("/"));
            }
        }
        try (Stream<Path> files = Files.walk(entry)) {
            return files.map(file -> entry.relativize(file).toString())
                    .filter(name -> name.endsWith(SUFFIX) && !name.contains("-"))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .toList();
        }
    }

    /** Returns what holds for a class on this class path, but not on the other one. */
    Set<String> lostOn(Linkage other, String name) {
        Set<String> lost = links(name);
        lost.removeAll(other.links(name));
        return lost;
    }

    private Set<String> links(String name) {
        ClassFile type = find(name).orElseThrow();
        Set<String> links = new TreeSet<>();
        for (ClassFile.Reference reference : type.references()) {
            if (!reference.owner().startsWith("java/") && resolves(reference)) {
                String kind = Modifier.isInterface(
                                find(reference.owner()).orElseThrow().flags())
                        ? "interface "
                        : "class ";
                links.add("uses " + kind + reference.owner() + " " + reference.member());
            }
        }
        Set<String> required = new HashSet<>();
        Set<String> implemented = new HashSet<>(type.members().keySet());
        hierarchy(name)
                .skip(1)
                .forEach(parent -> parent.members().forEach((member, flags) -> {
                    (Modifier.isAbstract(flags) ? required : implemented).add(member);
                    if (type.members().containsKey(member) && isOverridable(member, flags)) {
                        links.add("overrides " + member); // Otherwise the library would silently never call it.
                    }
                }));
        if (implemented.containsAll(required)) {
            links.add("implements every abstract method");
        }
        return links;
    }

    private static boolean isOverridable(String member, int flags) {
        return !member.startsWith("<") && (flags & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) == 0;
    }

    private boolean resolves(ClassFile.Reference reference) {
        String member = reference.member();
        return hierarchy(reference.owner())
                .limit(member.startsWith("<") ? 1 : Long.MAX_VALUE)
                .anyMatch(type -> member.isEmpty()
                        || (type.members().getOrDefault(member, 0) & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0);
    }

    private Stream<ClassFile> hierarchy(String name) {
        return find(name).stream()
                .flatMap(type -> Stream.concat(
                        Stream.of(type), type.supertypes().stream().flatMap(this::hierarchy)));
    }

    private Optional<ClassFile> find(String name) {
        return classes.computeIfAbsent(name, key -> {
            try (InputStream in = loader.getResourceAsStream(key + SUFFIX)) {
                return in == null ? Optional.empty() : Optional.of(ClassFile.parse(in.readAllBytes()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
