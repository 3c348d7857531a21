package io.otedama.pool;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the classes of Otedama that name a class which some jars lack. It reads class files and loads nothing. */
final class MissingClasses {
    private static final String OTEDAMA = "io/otedama/";

    /** A class name on its own, or in a descriptor. */
    private static final Pattern NAME = Pattern.compile("(?:^|L)([a-z]\\w*(?:/[a-z]\\w*)*/[A-Z][\\w$]*)(?=$|[;<])");

    private MissingClasses() {}

    /**
     * Follows all references from one class, and returns the top-level classes that refer to a missing one, without
     * their common prefix.
     *
     * @param ignored a class whose references are not followed
     */
    static Set<String> referrers(List<Path> jars, Class<?> first, Class<?> ignored) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        Set<String> referrers = new TreeSet<>();
        Set<String> seen = new HashSet<>(Set.of(nameOf(first), nameOf(ignored)));
        Deque<String> pending = new ArrayDeque<>(List.of(nameOf(first)));
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            while (!pending.isEmpty()) {
                String type = pending.pop();
                for (String named : namesIn(loader.getResourceAsStream(type + ".class"))) {
                    if (!named.startsWith("java/") && loader.getResource(named + ".class") == null) {
                        referrers.add(type.substring(OTEDAMA.length()).replaceFirst("\\$.*", ""));
                    } else if (named.startsWith(OTEDAMA) && seen.add(named)) {
                        pending.add(named);
                    }
                }
            }
        }
        return referrers;
    }

    private static String nameOf(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    /** Reads the constant pool, as section 4.4 of the JVM specification describes it. */
    private static Set<String> namesIn(InputStream classFile) throws IOException {
        Set<String> names = new HashSet<>();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(classFile))) {
            in.skipNBytes(8);
            int entries = in.readUnsignedShort();
            for (int i = 1; i < entries; i++) {
                switch (in.readUnsignedByte()) {
                    case 1 -> NAME.matcher(in.readUTF()).results().forEach(name -> names.add(name.group(1)));
                    case 5, 6 -> {
                        in.skipNBytes(8);
                        i++;
                    }
                    case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
                    case 15 -> in.skipNBytes(3);
                    default -> in.skipNBytes(4);
                }
            }
        }
        return names;
    }
}
