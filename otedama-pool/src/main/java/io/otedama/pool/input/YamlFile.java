package io.otedama.pool.input;

import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.error.MemoryShortage;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.Log;
import io.otedama.internal.SpareHeap;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.DuplicateKeyException;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;
import org.yaml.snakeyaml.scanner.ScannerException;

/**
 * Reads a settings file as plain YAML: bounded in size, without object tags or duplicate keys. Every scalar is
 * returned as the string that was written, so {@code 010}, {@code 1e5} and {@code off} are not converted implicitly.
 */
public final class YamlFile {
    public static final int MAX_BYTES = BoundedFile.MAX_CONFIG_BYTES;

    /** A parsed value takes hundreds of bytes, however short it is. */
    private static final long MAX_VALUES = SpareHeap.BYTES / 512;

    private static final Log LOG = Log.of(YamlFile.class);
    private static final int MAX_DEPTH = 10;

    /** Matches from the start of a line to its value. */
    private static final Pattern BEFORE_VALUE =
            Pattern.compile("(?m)^[\\h\u200b\ufeff]*+(?:-\\h++)*+(?:[A-Za-z0-9]++:\\h++)?");

    /**
     * Matches what YAML would reject: some kinds of trailing white space, and the Markdown code fences of text copied
     * from a chat.
     */
    private static final Pattern TRAILING_JUNK = Pattern.compile("(?m)(?<!\\h)\\h++$|^```[a-z]*$");

    /** Matches the characters that editors and web pages put in place of a space. */
    private static final Pattern UNUSUAL_SPACE = Pattern.compile("[\\h&&[^ \t]]");

    private static final Pattern ZERO_WIDTH = Pattern.compile("[\u200b\ufeff]");

    private static final Pattern COMMENT = Pattern.compile("(?:^|\\h)#");

    /** Matches the key of a secret and the start of its unquoted value. */
    private static final Pattern UNQUOTED_SECRET =
            Pattern.compile("(?i)(?:password|passphrase|secret):\\h++(?!['\"]|\\$\\{)\\S");

    private static final Pattern UNQUOTED_URL = Pattern.compile(":\\h++\\w++://\\S");
    private static final Pattern REST_OF_LOGIN = Pattern.compile("#\\S*@");

    /** Matches a token on which the scanner failed because it is a plain or fully quoted string where a key belongs. */
    private static final Pattern MISSING_KEY = Pattern.compile("[^*&!|>%\"']|\"[^\"\\\\]*\"|'[^']*'(?!')");

    /** Matches a double-quoted token on which the scanner failed, up to an invalid backslash escape. */
    private static final Pattern BAD_ESCAPE = Pattern.compile("(?s)\".*\\\\[xuU]?");

    private static final Pattern OPEN_QUOTE = Pattern.compile("\"[^\"]*|'[^']*");

    private static final Pattern ALIAS = Pattern.compile("(?m)^(?:[^#\\v]*[\\h,\\[])?\\*\\S");

    private static final String SPECIAL_CHARS_HINT =
            "Put a value that begins with one of !&*%@`|>{[ in 'single quotes'";

    private YamlFile() {}

    /**
     * Reads a settings file.
     *
     * @return nested maps and lists of strings, with null for empty values
     * @throws ConfigurationException if it cannot be read; the message gives the line and column but never the text
     *     there
     */
    public static Map<?, ?> read(Path file) {
        String text = readText(file);
        ForeignSettings.reject(file, text);
        lineNumbers(text, YamlFile::commentTruncatesSecret)
                .limit(SavedText.MAX_PROBLEMS)
                .forEach(line -> LOG.warn(
                        "{}, line {}: ' #' begins a comment. If it is part of the password, put the whole value in"
                                + " 'single quotes'",
                        file,
                        line));
        return read(file, text);
    }

    /** Returns the numbers of the matching lines, counted from 1. */
    private static IntStream lineNumbers(String text, Predicate<String> condition) {
        List<String> lines = text.lines().toList();
        return IntStream.rangeClosed(1, lines.size()).filter(number -> condition.test(lines.get(number - 1)));
    }

    /**
     * Returns whether an unquoted secret, under its key or in a URL, is followed by a comment that looks like the rest
     * of it.
     */
    private static boolean commentTruncatesSecret(String line) {
        int hash = line.indexOf('#');
        if (hash < 1
                || hash == line.length() - 1
                || !Character.isWhitespace(line.charAt(hash - 1))
                || Character.isWhitespace(line.charAt(hash + 1))) {
            return false;
        }
        String head = line.substring(0, hash);
        return UNQUOTED_SECRET.matcher(head).find()
                || (UNQUOTED_URL
                                .matcher(head.substring(head.lastIndexOf('@') + 1))
                                .find()
                        && REST_OF_LOGIN.matcher(line.substring(hash)).lookingAt());
    }

    /** Returns whether a line has bytes that could not be decoded, other than in its comment. */
    private static boolean isUndecodable(String line) {
        int undecodable = line.indexOf('\ufffd');
        return undecodable >= 0
                && !COMMENT.matcher(line.substring(0, undecodable)).find();
    }

    /**
     * Returns the file's settings as a mutable map to which command-line options can be added; empty if {@code file} is
     * null.
     *
     * @throws ConfigurationException as {@link #read} does
     */
    public static Map<String, Object> document(@Nullable Path file) {
        Map<String, Object> document = new LinkedHashMap<>();
        if (file != null) {
            read(file).forEach((key, value) -> document.put(String.valueOf(key), value));
        }
        return document;
    }

    /**
     * Parses YAML text.
     *
     * @param file the name of the text in error messages
     */
    static Map<?, ?> read(Path file, String text) {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        options.setAllowRecursiveKeys(false);
        options.setMaxAliasesForCollections(0);
        options.setNestingDepthLimit(MAX_DEPTH);
        options.setCodePointLimit(MAX_BYTES);
        DumperOptions unused = new DumperOptions();
        Object root;
        try {
            Yaml yaml = new Yaml(
                    new TrimmingConstructor(options),
                    new Representer(unused),
                    unused,
                    options,
                    new StringOnlyResolver());
            if (StreamSupport.stream(yaml.parse(new StringReader(text)).spliterator(), false)
                            .limit(MAX_VALUES + 1)
                            .count()
                    > MAX_VALUES) {
                throw problem(
                        file,
                        "has more than " + MAX_VALUES + " values",
                        "Check that this is the right file. " + MemoryShortage.advice());
            }
            root = yaml.load(text);
        } catch (MarkedYAMLException e) {
            throw syntaxError(file, text, e);
        } catch (YAMLException e) { // The cause is a character that YAML does not allow, or one of the limits above.
            throw !(e instanceof ReaderException) && ALIAS.matcher(text).find()
                    ? problem(
                            file,
                            "uses a YAML alias (*) for a section or list",
                            "Repeat that section in full where it is needed")
                    : problem(file, "is not valid YAML", "Fix it: " + e.getMessage());
        } catch (IllegalArgumentException | ClassCastException e) {
            // The exception's message is not used, because it may contain the value.
            throw problem(
                    file, "is not valid YAML", "Fix the value that does not match its !!tag. " + SPECIAL_CHARS_HINT);
        }
        if (root == null) {
            return Map.of();
        }
        if (!(root instanceof Map<?, ?> map)) {
            throw problem(file, "is " + Section.describeType(root), "Write lines of the form key: value");
        }
        return map;
    }

    private static ConfigurationException syntaxError(Path file, String text, MarkedYAMLException e) {
        Mark mark = e.getProblemMark();
        int end = text.offsetByCodePoints(0, mark.getIndex());
        Mark start = e instanceof ScannerException && e.getContextMark() != null ? e.getContextMark() : mark;
        String token = text.substring(text.offsetByCodePoints(0, start.getIndex()), end);
        // A missing colon or quote is only detected on a later line, so show where the token starts.
        Mark shown =
                start.getLine() < mark.getLine() || MISSING_KEY.matcher(token).lookingAt() ? start : mark;
        String advice = advice(e, token, end < text.length() ? text.charAt(end) : ' ');
        return problem(
                file,
                "is not valid YAML in line " + (shown.getLine() + 1) + ", column " + (shown.getColumn() + 1),
                "To fix it: " + advice);
    }

    /**
     * Returns the advice for a syntax error. It uses the parser's message unless that would show a value, which may be
     * a password.
     *
     * @param token the part of the token that was read
     * @param next the character at which the parser stopped
     */
    private static String advice(MarkedYAMLException e, String token, char next) {
        if (e instanceof CurlyQuotes || e instanceof DuplicateKeyException) {
            return e.getProblem();
        }
        if (MISSING_KEY.matcher(token).lookingAt()) {
            return "write key: value, with a space after the colon";
        }
        if (BAD_ESCAPE.matcher(token).matches()) {
            return "use 'single quotes': in double quotes a backslash starts an escape sequence";
        }
        if (OPEN_QUOTE.matcher(token).matches()) {
            return "close the quote that begins there, or put the whole text in 'single quotes'";
        }
        if (token.matches("(?s)[*&!|>].*") || "*&!".indexOf(next) >= 0) {
            return SPECIAL_CHARS_HINT;
        }
        if (next == '\t') {
            return "indent with spaces, not with tabs";
        }
        return e.getProblem() + ". "
                + ("@`%|>".indexOf(next) >= 0
                        ? SPECIAL_CHARS_HINT
                        : "Put a value that contains ': ' or ' #' in 'single quotes', and indent all keys of a "
                                + "section equally");
    }

    private static String readText(Path file) {
        try {
            if (Files.isDirectory(file)) {
                throw problem(
                        file,
                        "is a directory",
                        "Give the path of the settings file itself, such as pool.yaml in that directory");
            }
            String text = SavedText.decode(BoundedFile.readConfig(file));
            if (text.indexOf('\0') >= 0) {
                throw problem(file, "is not UTF-8 text", "Save it as UTF-8");
            }
            OptionalInt undecodable = lineNumbers(text, YamlFile::isUndecodable).findFirst();
            if (undecodable.isPresent()) {
                throw problem(
                        file,
                        "has characters in line " + undecodable.getAsInt() + " that are not UTF-8",
                        "Save it as UTF-8");
            }
            String lines = TRAILING_JUNK.matcher(text).replaceAll("");
            return BEFORE_VALUE.matcher(lines).replaceAll(head -> normalizeWhitespace(head.group()));
        } catch (NoSuchFileException e) {
            throw problem(file, "does not exist", "Name an existing file");
        } catch (AccessDeniedException e) {
            throw problem(file, "cannot be read by this user", "Give the pool's user read permission");
        } catch (IOException e) {
            throw problem(file, "cannot be read (" + e.getClass().getSimpleName() + ")", "Check its permissions");
        }
    }

    private static String normalizeWhitespace(String head) {
        if (head.chars().allMatch(c -> c >= ' ' && c <= '~')) {
            return head;
        }
        return UNUSUAL_SPACE
                .matcher(ZERO_WIDTH.matcher(head).replaceAll(""))
                .replaceAll(" ")
                .replaceFirst(":\\h*\t\\h*$", ": ");
    }

    static ConfigurationException problem(Path file, String problem, String remedy) {
        return new ConfigurationException(file.toString(), problem, remedy);
    }

    /** Resolves every scalar as a string, never as a number, boolean or date. Only an empty value is null. */
    private static final class StringOnlyResolver extends Resolver {
        @Override
        protected void addImplicitResolvers() {
            addImplicitResolver(Tag.MERGE, MERGE, "<");
            addImplicitResolver(Tag.NULL, Pattern.compile("null|Null|NULL"), "nN");
            addImplicitResolver(Tag.NULL, EMPTY, null);
        }
    }

    /** Trims every kind of white space from unquoted values. */
    private static final class TrimmingConstructor extends SafeConstructor {
        private static final Pattern EDGES =
                Pattern.compile("^[\\h\u200b\ufeff]+|(?<![\\h\u200b\ufeff])[\\h\u200b\ufeff]++$");
        private static final String CURLY = "\u201c\u201d\u201e\u2018\u2019\u201a";

        TrimmingConstructor(LoaderOptions options) {
            super(options);
        }

        @Override
        protected String constructScalar(ScalarNode node) {
            if (!node.isPlain()) {
                return node.getValue();
            }
            String text = EDGES.matcher(node.getValue()).replaceAll("");
            if (!text.isEmpty() && CURLY.indexOf(text.charAt(0)) >= 0) {
                throw new CurlyQuotes(node);
            }
            return text;
        }
    }

    /** Thrown for typographic quotes from a word processor, which would otherwise become part of the value. */
    private static final class CurlyQuotes extends MarkedYAMLException {
        private static final long serialVersionUID = 1L;

        CurlyQuotes(ScalarNode node) {
            super(null, null, "it has curly quotes; write \" or '", node.getStartMark());
        }
    }
}
