package io.otedama.pool.settings;

import static io.otedama.internal.OptionalLibrary.FEDERATION;
import static io.otedama.internal.OptionalLibrary.HTTP_SERVER;
import static io.otedama.internal.OptionalLibrary.KAFKA;
import static io.otedama.internal.OptionalLibrary.MAIL;
import static io.otedama.internal.OptionalLibrary.MONERO;
import static io.otedama.internal.OptionalLibrary.POSTGRESQL;
import static io.otedama.internal.OptionalLibrary.RAFT;
import static io.otedama.internal.OptionalLibrary.S3;
import static io.otedama.internal.OptionalLibrary.SIGNER_TLS;
import static io.otedama.internal.OptionalLibrary.SQLITE;
import static io.otedama.internal.OptionalLibrary.STRATUM_V2;
import static io.otedama.internal.OptionalLibrary.YAML;
import static io.otedama.internal.OptionalLibrary.ZMQ;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.internal.ChronicleRequirements;
import io.otedama.internal.Libraries;
import io.otedama.internal.Log;
import io.otedama.internal.MinimumVersion;
import io.otedama.internal.OptionalLibrary;
import io.otedama.internal.VertxLibraries;
import io.otedama.pool.input.Section;
import io.otedama.storage.chronicle.ChronicleSessionStore;
import io.otedama.stratum.upstream.StratumUpstream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which setting needs which {@link OptionalLibrary}. It looks at the settings as they are written, because validating
 * them already uses the libraries. Two defaults follow the class path instead of failing: without their libraries there
 * is no dashboard and no SQLite query store. Not thread-safe.
 */
public final class RequiredLibraries {
    private static final Log LOG = Log.of(RequiredLibraries.class);
    private static final Class<?> CALLER = RequiredLibraries.class;

    private final Section root;
    private final CustomParts custom;
    private final @Nullable Path data;
    private final List<ConfigProblem> missing = new ArrayList<>();

    /** @param root its problems are ignored, since {@link SettingsReader} reports them */
    RequiredLibraries(Section root, CustomParts custom) {
        this.root = root;
        this.custom = custom;
        this.data = SettingsReader.data(root, DataDirectory.DEFAULT_PATH);
    }

    /** Returns whether the libraries of the default query store are on the class path. */
    public static boolean hasSqlite() {
        return SQLITE.isPresent(CALLER);
    }

    /**
     * Checks that the class path has every library that the settings need, in a version that works.
     *
     * @param unreadFile a settings file that could not be read without a YAML parser
     * @param keyNames maps a key to the form in which the user wrote it
     * @throws ConfigurationException listing each of those settings with the coordinates to add
     */
    void require(@Nullable Path unreadFile, UnaryOperator<String> keyNames) {
        checkVersions();
        if (unreadFile != null) {
            need(YAML, unreadFile.toString());
        }
        needIf(root.text("sv2") != null, STRATUM_V2, "sv2");
        needIf(root.text("templateProvider") != null, STRATUM_V2, "templateProvider");
        for (Section upstream : root.sections("upstreams", "name", "")) {
            needIf(StratumUpstream.isV2(text(upstream, "url")), STRATUM_V2, upstream.key("url"));
        }
        needIf(!root.elements("zmq").isEmpty(), ZMQ, "zmq");
        needIf(isMonero(), MONERO, FamilySettings.KEY);
        needIf(root.isSection("federation"), FEDERATION, "federation");
        needIf(root.isSection("replica"), RAFT, "replica");
        for (String side : List.of(RegionSettings.KEY, MainPoolSettings.KEY)) {
            needIf(RegionKeys.isSet(root, side) && custom.regionTransport() == null, KAFKA, side + ".kafka");
        }
        needIf(BackupSettings.isS3(text(root.section("backup"), "to")), S3, "backup.to");
        if (text(root, "sessionStore").equalsIgnoreCase("chronicle")) {
            ChronicleRequirements.prepare(ChronicleSessionStore.class).ifPresent(missing::add);
        }
        needIf(root.text("store") != null, POSTGRESQL, "store");
        checkSigner(root);
        root.sections("merged", "chain", "").forEach(this::checkSigner);
        checkMail();
        checkHistory();
        HttpPort.firstKeySet(root).ifPresent(key -> forDashboard().forEach(library -> need(library, key)));
        // Reading the keys above has also tried to parse those whose text is inline YAML.
        root.problems().list().stream()
                .filter(problem -> YAML.problem(CALLER, problem.key()).equals(Optional.of(problem)))
                .forEach(missing::add);

        if (!missing.isEmpty()) {
            throw new ConfigurationException(missing.stream()
                    .distinct()
                    .map(p -> new ConfigProblem(keyNames.apply(p.key()), p.problem(), p.remedy()))
                    .toList());
        }
        logDefaults();
    }

    /** Checks the libraries that a pool uses without a setting that asks for them. */
    private void checkVersions() {
        missing.addAll(MinimumVersion.problems(CALLER, MinimumVersion.ENGINE));
        missing.addAll(MinimumVersion.problems(CALLER, MinimumVersion.JSON));
        if (root.has("nodes") || root.has("wallet") || root.has("merged")) {
            missing.addAll(MinimumVersion.problems(CALLER, MinimumVersion.RPC));
        }
        if (usesSqlite() && hasSqlite()) {
            missing.addAll(SQLITE.outdated(CALLER));
        }
        Optional<ConfigProblem> netty = Libraries.nettyProblem(CALLER);
        netty.ifPresent(missing::add);
        boolean isHttpOff = root.isOff("http") || text(root, "http").equalsIgnoreCase("off");
        if (!isHttpOff && (HttpPort.firstKeySet(root).isPresent() || hasDashboard())) {
            missing.addAll(HTTP_SERVER.outdated(CALLER));
            VertxLibraries.problem(CALLER)
                    .filter(problem -> netty.isEmpty() || !netty.get().key().equals(problem.key()))
                    .ifPresent(missing::add);
        }
    }

    private boolean isMonero() {
        PluginChoice.Spec family = root.has(FamilySettings.KEY) ? PluginChoice.single(root, FamilySettings.KEY) : null;
        return family != null && family.name().strip().equalsIgnoreCase("monero");
    }

    private void checkSigner(Section coin) {
        needIf(SignerUrl.isSigner(coin.exact("wallet")), SIGNER_TLS, coin.key("wallet"));
    }

    private void checkMail() {
        List<?> targets = root.elements("notify", "to");
        for (int i = 0; i < targets.size(); i++) {
            NotifyTarget typed = Section.typedValue(targets.get(i), NotifyTarget.class);
            Section written = root.element("notify", i, targets.get(i) instanceof Map<?, ?> map ? map : Map.of());
            String form = typed == null ? text(written, "form") : typed.form().name();
            needIf(form.equalsIgnoreCase(NotifyTarget.Form.EMAIL.name()), MAIL, written.key("form"));
        }
    }

    /**
     * Once old journal records are deleted, the query store has the only copy of the history. So a pool that deletes
     * them needs a store, and an existing store must not fall behind or be missing from the backup.
     */
    private void checkHistory() {
        if (data == null || hasSqlite()) {
            return;
        }
        if (usesSqlite()) {
            needIf(root.section("journal").integer("days", 0) > 0, SQLITE, "journal.days");
            needIf(custom.stores().isPruned(), SQLITE, "journal");
            needIf(RegionSettings.isSet(root), SQLITE, RegionSettings.KEY);
        }
        if (usesSqlite() || root.section("backup").has("to")) {
            storeFile(data)
                    .ifPresent(file -> SQLITE.problem(CALLER, "data")
                            .ifPresent(problem -> missing.add(new ConfigProblem(
                                    problem.key(),
                                    "has the query store " + file + " and so " + problem.problem(),
                                    problem.remedy()
                                            + ". To run without that history, move the store*.db files elsewhere"))));
        }
    }

    private static Optional<Path> storeFile(Path data) {
        try (DirectoryStream<Path> stores = Files.newDirectoryStream(data, DataDirectory.STORE_FILES)) {
            for (Path store : stores) {
                return Optional.of(store);
            }
        } catch (IOException e) {
            LOG.debug("{} has no query store that could be listed: {}", data, e.toString());
        }
        return Optional.empty();
    }

    private boolean usesSqlite() {
        return data != null && custom.store() == null && root.text("store") == null;
    }

    /** The dashboard reads balances, blocks and payments from the query store. */
    private Stream<OptionalLibrary> forDashboard() {
        return usesSqlite() ? Stream.of(HTTP_SERVER, SQLITE) : Stream.of(HTTP_SERVER);
    }

    /** Returns whether the dashboard can be served, so that it is on by default. */
    boolean hasDashboard() {
        return forDashboard().allMatch(library -> library.isPresent(CALLER));
    }

    private void logDefaults() {
        if (usesSqlite() && !hasSqlite()) {
            LOG.info("Running without a query store. To use query(), add {}", SQLITE.missing(CALLER));
        }
        if (!root.has("http") && !hasDashboard()) {
            List<ConfigProblem> outdated = HTTP_SERVER.outdated(CALLER);
            if (!outdated.isEmpty() && Libraries.hasClass(CALLER, "io.vertx.ext.web.Route")) {
                outdated.forEach(problem -> LOG.warn("Running without the dashboard because of {}", problem));
                return;
            }
            LOG.info(
                    "Running without the dashboard. To serve it, add {}",
                    forDashboard()
                            .map(library -> library.missing(CALLER))
                            .filter(coordinates -> !coordinates.isEmpty())
                            .collect(Collectors.joining(", ")));
        }
    }

    private static String text(Section section, String name) {
        return Objects.requireNonNullElse(section.text(name), "");
    }

    private void needIf(boolean isSet, OptionalLibrary library, String key) {
        if (isSet) {
            need(library, key);
        }
    }

    private void need(OptionalLibrary library, String key) {
        missing.addAll(library.problems(CALLER, key));
    }
}
