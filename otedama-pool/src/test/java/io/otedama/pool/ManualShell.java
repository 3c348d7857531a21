package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.QuickDemo;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs commands of the manual as they stand there, but in this process, so that a page of them takes a second.
 *
 * <pre>
 *   ./mvnw …                                       has been done: it is the build that runs this
 *   java -jar examples/target/otedama-pool.jar …   PoolMain; folders below a directory of the test, ports free ones
 *   curl …                                         at the pool that listens, instead of 127.0.0.1:8080
 *   ADDRESS                                        one of the regtest
 *   … | grep WORD                                  the answer has it
 *   cp …                                           the system's, in the directory of the test
 * </pre>
 */
final class ManualShell {
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|[^\\s'\"])+");
    private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");
    private static final String JAR = "examples/target/otedama-pool.jar";
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String LISTENS = "http://127.0.0.1:8080";

    private final HttpClient client = HttpClient.newHttpClient();
    private final Path directory;
    private final String pool;
    private final String key;

    /**
     * @param directory for everything that commands write
     * @param pool that listens, {@code http://HOST:PORT}
     * @param key the operator's, {@code $KEY} in commands
     */
    ManualShell(Path directory, String pool, String key) {
        this.directory = directory;
        this.pool = pool;
        this.key = key;
    }

    /** Runs a line, and fails as it fails. */
    void run(String line) throws Exception {
        for (String command : line.split(" && ", -1)) {
            String[] stages = command.split(" \\| ", -1);
            String answer = stage(words(stages[0]));
            for (int i = 1; i < stages.length; i++) {
                List<String> filter = words(stages[i]);
                assertThat(filter).as(line).hasSize(2).startsWith("grep");
                assertThat(answer).as(line).contains(filter.get(1));
            }
        }
    }

    private List<String> words(String command) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(command);
        while (word.find() && !word.group().startsWith("#")) {
            words.add(QUOTED.matcher(word.group().replace("$KEY", key).replace("ADDRESS", ADDRESS))
                    .replaceAll(
                            part -> Matcher.quoteReplacement(part.group(1) == null ? part.group(2) : part.group(1))));
        }
        return words;
    }

    private String stage(List<String> words) throws Exception {
        return switch (words.get(0)) {
            case "./mvnw" -> "";
            case "java" -> java(words);
            case "curl" -> curl(words);
            case "cp" -> system(words);
            default -> throw new AssertionError("no test can run " + words + ": do not mark its block with sh");
        };
    }

    private String java(List<String> words) {
        assertThat(words).startsWith("java", "-jar", JAR);
        List<String> args = new ArrayList<>(words.subList(3, words.size()));
        int data = args.indexOf("--data") + 1;
        if (data > 0) {
            args.set(data, directory.resolve(args.get(data)).toString());
        }
        if (args.get(0).matches("backup|restore")) {
            args.set(1, directory.resolve(args.get(1)).toString());
        }
        if (args.get(0).equals("demo")) {
            makeQuick(args);
        }
        CommandRun run = CommandRun.of(args.toArray(String[]::new));
        assertThat(run.exitCode()).as("%s: %s", words, run.err()).isZero();
        return String.join("\n", run.out());
    }

    /** The same demo on free ports and on a chain with easy blocks. */
    private void makeQuick(List<String> args) {
        if (!args.contains("--data")) {
            args.addAll(List.of("--data", directory.resolve("unnamed").toString()));
        }
        Path data = Path.of(args.get(args.indexOf("--data") + 1));
        QuickDemo.makeChain(data, args);
        args.addAll(List.of("--listen", "127.0.0.1:0", "--http", "127.0.0.1:0"));
    }

    private String curl(List<String> words) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder().timeout(Duration.ofSeconds(60));
        String method = "GET";
        String body = "";
        for (int i = 1; i < words.size(); i++) {
            switch (words.get(i)) {
                case "-s" -> {}
                case "-H" -> {
                    String[] header = words.get(++i).split(": ", 2);
                    request.header(header[0], header[1]);
                }
                case "-X" -> method = words.get(++i);
                case "-d" -> {
                    body = words.get(++i);
                    method = "POST";
                }
                default -> {
                    assertThat(words.get(i)).startsWith(LISTENS);
                    request.uri(URI.create(words.get(i).replace(LISTENS, pool)));
                }
            }
        }
        HttpResponse<String> answer = client.send(
                request.method(method, BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
        assertThat(answer.statusCode()).as("%s: %s", words, answer.body()).isBetween(200, 299);
        return answer.body();
    }

    private String system(List<String> words) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String answer = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", words, answer).isZero();
        return answer;
    }
}
