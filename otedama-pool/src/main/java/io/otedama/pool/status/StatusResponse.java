package io.otedama.pool.status;

import java.util.List;

/**
 * A status in the forms in which the command prints it. The pool formats it, so that the command starts quickly, and works with
 * a pool of another version.
 *
 * @param json one line
 */
record StatusResponse(int exitCode, String json, List<String> screen) {
    String encode() {
        return exitCode + "\n" + json + "\n" + String.join("\n", screen);
    }

    static StatusResponse decode(String text) {
        List<String> lines = text.lines().toList();
        return new StatusResponse(Integer.parseInt(lines.get(0)), lines.get(1), lines.subList(2, lines.size()));
    }
}
