package io.otedama.pool.init;

import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.check.UpstreamCheck;
import io.otedama.pool.init.Dialogue.Question;
import io.otedama.stratum.upstream.StratumUpstream;
import io.otedama.upstream.WorkSources;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options and questions of {@code init} that concern upstream pools; a picocli mixin. */
final class UpstreamQuestions {
    private static final String NONE = "none";

    /** A placeholder that lets a URL be validated before the user name is known. */
    private static final String PLACEHOLDER_USER = "nobody";

    @Option(
            names = "--upstream",
            paramLabel = "URL",
            description = "Mine at this pool instead of a node: stratum+tcp://HOST:PORT, stratum+ssl://HOST:PORT, or"
                    + " HOST:PORT/KEY for Stratum V2.")
    private @Nullable String upstream;

    @Option(names = "--user", paramLabel = "NAME", description = "Your account or address at the --upstream pool.")
    private @Nullable String user;

    @Option(
            names = "--backup",
            paramLabel = "URL",
            description = "A pool to mine at while the --upstream pool, or the node of --mode own, is down.")
    private @Nullable String backup;

    @Option(
            names = "--backup-user",
            paramLabel = "NAME",
            description = "Your account or address at the --backup pool. Default: --user, or else --address.")
    private @Nullable String backupUser;

    /** Returns whether the new pool mines at another pool instead of a node. */
    boolean replacesNode() {
        return upstream != null;
    }

    boolean hasBackup() {
        return backup != null && !NONE.equalsIgnoreCase(backup.strip());
    }

    void rejectContradictions() {
        if (user != null && upstream == null) {
            throw new ConfigurationException(
                    "--user", "has no effect without --upstream", "Add --upstream, or use --backup-user for --backup");
        }
        if (backupUser != null && !hasBackup()) {
            throw new ConfigurationException("--backup-user", "has no effect without --backup", "Add --backup URL");
        }
    }

    /**
     * Asks for the values that the options do not give, then logs in to each pool to learn its extranonce size.
     *
     * @param address the address that the pool's own blocks pay; null without a node
     */
    UpstreamPlan ask(Dialogue dialogue, Network chain, @Nullable String address) {
        StratumUpstream primary = upstream == null
                ? null
                : askForLogin(
                        dialogue,
                        parseUrl("--upstream", upstream),
                        new Question("--user", "Your account or address at that pool", null),
                        user);
        String source = primary == null ? "the node" : "that pool";
        Question backupUrl = new Question("--backup", "URL of a backup pool, used while " + source + " is down", NONE);
        Question backupLogin = new Question(
                "--backup-user",
                "Your account or address at the backup pool",
                primary == null ? address : primary.user());
        StratumUpstream backupPool = dialogue.ask(backupUrl, backup, UpstreamQuestions::parseBackup)
                .map(url -> askForLogin(dialogue, url, backupLogin, backupUser))
                .orElse(null);
        int extranonceBytes = Stream.of(primary, backupPool)
                .filter(Objects::nonNull)
                .mapToInt(pool -> UpstreamCheck.extranonceBytes(pool, chain))
                .min()
                .orElse(WorkSources.DEFAULT_EXTRANONCE_BYTES);
        return new UpstreamPlan(primary, backupPool, extranonceBytes);
    }

    private static Optional<String> parseBackup(String text) {
        return NONE.equalsIgnoreCase(text) ? Optional.empty() : Optional.of(parseUrl("--backup", text));
    }

    private static String parseUrl(String option, String text) {
        return InitCommand.asOption(option, () -> StratumUpstream.of(text, PLACEHOLDER_USER))
                .url();
    }

    /**
     * Asks for the user name and password at an upstream pool. The password has no option, because other users of the
     * host can read a command line.
     */
    private static StratumUpstream askForLogin(
            Dialogue dialogue, String url, Question userQuestion, @Nullable String givenUser) {
        StratumUpstream login = dialogue.ask(
                userQuestion,
                givenUser,
                name -> InitCommand.asOption(userQuestion.option(), () -> StratumUpstream.of(url, name)));
        return dialogue.askSecret("Its password, if it needs one")
                .map(login::withPassword)
                .orElse(login);
    }
}
