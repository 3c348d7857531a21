package io.otedama.pool;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Java file as text: enough understanding of it to find its methods, no more. */
final class JavaSource {
    /** Comments, text blocks, strings and characters, in the order in which they must be tried. */
    private static final Pattern NOT_CODE = Pattern.compile(
            "//[^\\n]*|/\\*(?s:.*?)\\*/|\"\"\"(?s:.*?)\"\"\"|\"(?:\\\\.|[^\"\\\\\\n])*\"|'(?:\\\\.|[^'\\\\\\n])+'");

    private static final Pattern ANNOTATION =
            Pattern.compile("@(?!interface)[\\w.]+(\\([^()]*(\\([^()]*\\)[^()]*)*\\))?");
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|interface|enum|record)\\s+(\\w+)");
    private static final Pattern CALLABLE = Pattern.compile("(?:[\\w>\\]?]\\s+)?(\\w+)\\s*\\(");

    private static final int MAX_NAME = 80;
    private static final Pattern CALLEE = Pattern.compile("(?<![@\\w])(\\w+)\\s*(?:<[^<>]*>)?$");

    /** Begins a list of parameters, not of values. */
    private static final Pattern DECLARED = Pattern.compile(
            "\\s*(?:@\\w+ |final )*[A-Za-z][\\w.]*(?:<[^()]*?>)?(?:\\[])?(?:\\.\\.\\.)? +[a-z]\\w*\\s*,");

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

    /** Empty until somebody asks. */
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

    /** Relative to the repository. */
    Path path() {
        return path;
    }

    /** The whole file. */
    String text() {
        return text;
    }

    /** File name without {@code .java}. */
    String name() {
        return path.getFileName().toString().replaceFirst("\\.java$", "");
    }

    int lines() {
        return (int) text.lines().count();
    }

    /** Lines that hold more than comments and blanks. */
    long linesOfCode() {
        StringBuilder kept = new StringBuilder(text);
        NOT_CODE.matcher(text)
                .results()
                .filter(found -> text.charAt(found.start()) == '/')
                .forEach(comment -> blank(kept, comment.start(), comment.end()));
        return kept.toString().lines().filter(line -> !line.isBlank()).count();
    }

    /** The text with everything that is not code blanked out, same length, same lines. */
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

    /** Methods of all its types; those of anonymous classes belong to the method around them. */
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
                open.push(opened(code.substring(headerStart, i), open.peek(), line));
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

    /** Whatever is called with more values than that, by name; what is declared so counts where it is called. */
    Set<String> callsWithMoreThan(int values) {
        Set<String> found = new TreeSet<>();
        Deque<int[]> open = new ArrayDeque<>(); // where, and commas since
        String code = code();
        for (int i = 0; i < code.length(); i++) {
            char c = code.charAt(i);
            if ("([{".indexOf(c) >= 0) {
                open.push(new int[] {i, 0});
            } else if (c == ',' && !open.isEmpty()) {
                open.element()[1]++;
            } else if (")]}".indexOf(c) >= 0 && !open.isEmpty()) {
                int[] call = open.pop();
                if (c == ')' && call[1] >= values) {
                    callee(code, call[0], i).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    /** Who gets the values between two brackets; nobody where they are parameters that are declared. */
    private static Optional<String> callee(String code, int open, int close) {
        Matcher callee = CALLEE.matcher(code.substring(Math.max(0, open - MAX_NAME), open));
        boolean declared = DECLARED.matcher(code.substring(open + 1, close)).lookingAt();
        return callee.find() && !declared ? Optional.of(callee.group(1)) : Optional.empty();
    }

    /** What a brace opens, judged by the text since the last statement or brace. */
    private static Block opened(String rawHeader, Block around, int line) {
        Block plain = new Block("", "", line);
        if (around != null && !around.isType()) {
            return plain;
        }
        String header = ANNOTATION.matcher(rawHeader).replaceAll(" ").strip();
        Matcher type = TYPE.matcher(header);
        if (type.find()) {
            return new Block(type.group(1), "", line);
        }
        if (around == null || header.contains("=")) {
            return plain;
        }
        return member(header, around.type, line);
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
        return new Block(owner, "", line); // the body of an enum constant
    }
}
