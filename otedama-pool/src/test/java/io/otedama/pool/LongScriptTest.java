package io.otedama.pool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code .ci/long} in a checkout with two parts, whose Maven is a script that evaluates the variable {@code BUILD}. */
@Tag(Tags.PROCESS)
class LongScriptTest {
    private static final Path SCRIPTS = SourceTree.ofRepository().root().resolve(".ci");
    private static final String COMMIT =
            "git add . && git -c user.name=test -c user.email=test@example.invalid commit -qm test --allow-empty";

    @TempDir
    Path checkout;

    @BeforeEach
    void createCheckout() throws Exception {
        Files.writeString(checkout.resolve("mvnw"), """
                #!/usr/bin/env bash
                report() {
                  mkdir -p module/target/failsafe-reports
                  printf '<testcase name="%s" classname="AnIT">\\n%s\\n</testcase>\\n' "$1" "$2" \\
                    >"module/target/failsafe-reports/TEST-$1.xml"
                }
                pass() { report passes; }
                fail() { report fails '<failure message="wrong"/>'; }
                skip() { report skips '<skipped type="Aborted"><![CDATA[Aborted: no daemon'; }
                mutate() {
                  mkdir -p module/target/pit-reports
                  printf 'A.java,A,Math,add,1,%s,none\\n' "$@" >module/target/pit-reports/mutations.csv
                }
                # Every process of this build holds the lock for as long as it lives.
                hang() {
                  exec 8>target/alive && flock 8
                  setsid sleep 600 &
                  "$@" sleep 600 &
                  echo >target/started
                  wait
                }
                eval "${BUILD:-pass}"
                """);
        shell(0, """
                mkdir -p .ci target module/src/test/java && mkfifo target/started && chmod +x mvnw
                cp "$SCRIPTS"/{long,long-parts,leaves-nothing} .ci
                echo 'parts=(other monero)' >>.ci/long-parts
                echo 'need "${PROGRAM:-bash}" "install it"' >.ci/prepare
                echo ': ${OTEDAMA_BITCOIND=true} ${OTEDAMA_WEED=true} ${OTEDAMA_XMRIG=true}' >>.ci/prepare
                echo '@Tag(Tags.LONG)' | tee module/src/test/java/{An,Monero}IT.java
                echo target >.gitignore
                git init -q
                """ + COMMIT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BUILD="pass; skip"   | 0 | passed .* 1 +0 +1 (?s).*other: skipped AnIT#skips no daemon
            BUILD="pass; fail"   | 1 | failed .* 1 +1 +0 (?s).*other: failed AnIT#fails
            BUILD="pass; exit 1" | 1 | failed
            BUILD=skip           | 1 | no-tests
            ./mvnw; BUILD=true   | 1 | no-tests
            PROGRAM=absent       | 1 | missing
            OTEDAMA_BITCOIND=    | 1 | missing
            OTEDAMA_WEED=false   | 1 | missing
            OTEDAMA_XMRIG=absent | 1 | missing
            """)
    void partPassesOnlyIfItsOwnTestsRanAndPassed(String prefix, int exitCode, String row) throws Exception {
        assertThat(shell(exitCode, prefix + " .ci/long other")).containsPattern("other +\\p{XDigit}{12} " + row);
    }

    @Test
    void mutationPassesOnlyIfItsTestsRan() throws Exception {
        assertThat(shell(1, """
                echo 'parts=(mutations)' >>.ci/long-parts
                BUILD='mutate KILLED TIMED_OUT RUN_ERROR NON_VIABLE' .ci/long mutations
                """)).containsPattern("mutations .* failed .* 2 +1 +1 ");
    }

    @Test
    void passCountsOnlyForItsSourcesAndOptions() throws Exception {
        shell(0, ".ci/long other && .ci/long monero -Dit.test=OneIT");
        assertThat(shell(0, ".ci/long --all")).contains("other/1/log", "monero/2/log");
        assertThat(shell(1, "touch New.java; .ci/long --status")).contains("other/1/log, from another commit");
        assertThat(shell(0, COMMIT + "; .ci/long --rest")).contains("other/1/log, from another commit");
        assertThat(shell(0, ".ci/long --all"))
                .contains("other/2/log", "monero/3/log")
                .doesNotContain("another commit");
    }

    @Test
    void interruptionEndsEveryProcess() throws Exception {
        assertThat(shell(130, "BUILD='hang env -i' .ci/long --all & read <target/started; kill $!; wait $!"))
                .containsPattern("other .* interrupted .*\nmonero .* not-run");
        shell(0, "flock -w 60 target/alive true");
    }

    @Test
    void nextRunEndsTheProcessesOfAKilledOne() throws Exception {
        assertThat(shell(137, "BUILD=hang .ci/long --all & read <target/started; .ci/long other; kill -9 $!; wait $!"))
                .contains("Another .ci/long is running");
        assertThat(shell(0, ".ci/long --all && flock -w 60 target/alive true")).contains("other/2/log", "monero/1/log");
    }

    private String shell(int exitCode, String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", script)
                .directory(checkout.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> !name.equals("PATH"));
        builder.environment().put("HOME", checkout.toString());
        builder.environment().put("SCRIPTS", SCRIPTS.toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
