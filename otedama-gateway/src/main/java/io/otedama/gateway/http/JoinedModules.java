package io.otedama.gateway.http;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A script with all that it imports as one file: over a slow line each further request costs more than its bytes. Each module keeps a
 * scope of its own. Only the two forms that the dashboard uses are known: named imports, and exported declarations.
 */
final class JoinedModules {
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (\\{[\\w, ]+}) from \"\\./(\\w+)\\.js\";$");
    private static final Pattern EXPORT = Pattern.compile("(?m)^export ((?:async )?(?:function|class|const) (\\w+))");

    private final UnaryOperator<String> source;
    private final Set<String> begun = new HashSet<>();
    private final Map<String, String> done = new LinkedHashMap<>();

    private JoinedModules(UnaryOperator<String> source) {
        this.source = source;
    }

    /**
     * @param module without {@code .js}
     * @param source gives the text of a module by such a name
     * @throws IllegalStateException when modules import each other
     */
    static String of(String module, UnaryOperator<String> source) {
        JoinedModules all = new JoinedModules(source);
        all.add(module);
        return String.join("", all.done.values());
    }

    private void add(String module) {
        if (done.containsKey(module)) {
            return;
        }
        if (!begun.add(module)) {
            throw new IllegalStateException(module + ".js imports what imports it");
        }
        String text = source.apply(module);
        IMPORT.matcher(text).results().forEach(needed -> add(needed.group(2)));
        Matcher exports = EXPORT.matcher(IMPORT.matcher(text).replaceAll("const $1 = $2Module;"));
        String names = exports.results().map(export -> export.group(2)).collect(Collectors.joining(", "));
        done.put(
                module,
                "const " + module + "Module = (() => {\n" + exports.replaceAll("$1") + "return { " + names
                        + " };\n})();\n");
    }
}
