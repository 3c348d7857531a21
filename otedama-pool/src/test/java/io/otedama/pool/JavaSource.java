package io.otedama.pool;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of a Java file, with just enough parsing to find its methods. */
final class JavaSource {
    /** Comments, text blocks, strings and characters, in the order in which they must be tried. */
    private static final Pattern NOT_CODE = Pattern.compile(
            "//[^\\n]*|/\\*(?s:.*?)\\*/|\"\"\"(?s:.*?)\"\"\"|\"(?:\\\\.|[^\"\\\\\\n])*\"|'(?:\\\\.|[^'\\\\\\n])+'");

    private static final Pattern ANNOTATION =
            Pattern.compile("@(?!interface)[\\w.]+(\\([^()]*(\\([^()]*\\)[^()]*)*\\))?");
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|interface|enum|record)\\s+(\\w+)");
    private static final Pattern CALLABLE = Pattern.compile("(?:[\\w>\\]?]\\s+)?(\\w+)\\s*\\(");

    /**
     * A method, constructor or initialiser.
     *
     * @param lines from the line of its opening brace to that of its closing one
     */
    record Method(String name, int lines) {}

    private record Block(String type, String method, int start) {
        boolean isType() {
            return !type.isEmpty();
        }
    }

    private final Path path;
    private final String text;

    /** Computed lazily; empty until first use. */
    private String code = "";

    JavaSource(Path path, String text) {
        this.path = path;
        this.text = text;
    }

    static JavaSource read(Path root, Path file) {
        try {
            return new JavaSource(root.relativize(file), Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the path relative to the repository. */
    Path path() {
        return path;
    }

    String text() {
        return text;
    }

    /** Returns the file name without {@code .java}. */
    String name() {
        return path.getFileName().toString().replaceFirst("\\.java$", "");
    }

    int lines() {
        return (int) text.lines().count();
    }

    /** Returns the text with comments and literals blanked out, keeping its length and line breaks. */
    String code() {
        if (code.isEmpty()) {
            StringBuilder blanked = new StringBuilder(text);
            NOT_CODE.matcher(text).results().forEach(found -> blank(blanked, found.start(), found.end()));
            code = blanked.toString();
        }
        return code;
    }

    private static void blank(StringBuilder text, int from, int to) {
        for (int i = from; i < to; i++) {
            if (text.charAt(i) != '\n') {
                text.setCharAt(i, ' ');
            }
        }
    }

    /**
     * Returns the methods of all types in the file. Those of anonymous classes count as part of the enclosing method.
     */
    List<Method> methods() {
        List<Method> methods = new ArrayList<>();
        Deque<Block> open = new ArrayDeque<>();
        String code = code();
        int line = 1;
        int headerStart = 0;
        for (int i = 0; i < code.length(); i++) {
            char c = code.charAt(i);
            if (c == '\n') {
                line++;
            } else if (c == '{') {
                open.push(classifyBlock(code.substring(headerStart, i), open.peek(), line));
            } else if (c == '}' && !open.isEmpty()) {
                Block closed = open.pop();
                if (!closed.method.isEmpty()) {
                    methods.add(new Method(closed.method, line - closed.start + 1));
                }
            }
            if (c == '{' || c == '}' || c == ';') {
                headerStart = i + 1;
            }
        }
        return methods;
    }

    /** Classifies the block that a brace opens, from the text since the previous statement or brace. */
    private static Block classifyBlock(String rawHeader, Block enclosing, int line) {
        Block plain = new Block("", "", line);
        if (enclosing != null && !enclosing.isType()) {
            return plain;
        }
        String header = ANNOTATION.matcher(rawHeader).replaceAll(" ").strip();
        Matcher type = TYPE.matcher(header);
        if (type.find()) {
            return new Block(type.group(1), "", line);
        }
        if (enclosing == null || header.contains("=")) {
            return plain;
        }
        return member(header, enclosing.type, line);
    }

    private static Block member(String header, String owner, int line) {
        Matcher callable = CALLABLE.matcher(header);
        String name = callable.find() ? callable.group(1) : header.replaceFirst("^.*\\s", "");
        boolean constructor = name.equals(owner);
        boolean method = callable.reset().find() && !callable.group().equals(name + "(");
        boolean initialiser = header.isEmpty() || header.equals("static");
        if (constructor || method || initialiser) {
            return new Block("", initialiser ? "<init>" : name, line);
        }
        return new Block(owner, "", line); // This is the body of an enum constant.
    }
}
