package io.otedama.pool;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A Markdown page, with just enough parsing to extract what can be tested.
 *
 * @param path relative to the repository
 * @param text the whole page
 */
record ManualPage(Path path, String text) {
    private static final Pattern SHELL = Pattern.compile("(bash|sh|shell|console)?");
    private static final Pattern FENCE = Pattern.compile("(?m)^ *```.*\\R(?s:.*?)^ *``` *$");
    private static final Pattern CODE = Pattern.compile("`([^`\\n]+)`");
    private static final Pattern LINK = Pattern.compile("]\\(([^()\\s]+)\\)|(?m)^\\[[^]]+]: *(\\S+)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.*?) *#* *$");

    /**
     * A fenced block.
     *
     * @param line the page line of its first line, counted from 1
     * @param language the language given after the fence; may be empty
     */
    record Block(int line, String language, String text) {}

    List<Block> blocks() {
        List<Block> blocks = new ArrayList<>();
        List<String> lines = text.lines().toList();
        int start = -1;
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).strip().startsWith("```")) {
                continue;
            }
            if (start < 0) {
                start = i + 1;
            } else {
                String language = lines.get(start - 1).strip().substring(3).strip();
                blocks.add(new Block(start + 1, language, String.join("\n", lines.subList(start, i))));
                start = -1;
            }
        }
        return blocks;
    }

    /** Returns the lines of the shell blocks, without the prompt. */
    List<String> commands() {
        return blocks().stream()
                .filter(block -> SHELL.matcher(block.language()).matches())
                .flatMap(block -> block.text().lines())
                .map(line -> line.strip().replaceFirst("^\\$ ", ""))
                .toList();
    }

    /** Returns the inline code spans of the prose. */
    List<String> code() {
        return CODE.matcher(prose()).results().map(found -> found.group(1)).toList();
    }

    /** Returns the targets of links and images, as written. */
    List<String> links() {
        return LINK.matcher(CODE.matcher(prose()).replaceAll("code"))
                .results()
                .map(ManualPage::target)
                .toList();
    }

    private static String target(MatchResult link) {
        return link.group(1) == null ? link.group(2) : link.group(1);
    }

    /**
     * Returns the anchors that may follow a {@code #}: headings in lower case, with spaces turned into hyphens and
     * everything but letters, digits, hyphens and underscores removed. The second heading with the same name gets the
     * suffix {@code -1}.
     */
    Set<String> anchors() {
        Set<String> anchors = new TreeSet<>();
        Map<String, Integer> seen = new HashMap<>();
        HEADING.matcher(prose()).results().forEach(found -> {
            String words = found.group(1).replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1");
            String anchor = words.toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            int before = seen.merge(anchor, 1, Integer::sum) - 1;
            anchors.add(before == 0 ? anchor : anchor + "-" + before);
        });
        return anchors;
    }

    private String prose() {
        return FENCE.matcher(text).replaceAll("");
    }
}
