package io.otedama.pool.settings;

import io.otedama.OfflineCoin;
import io.otedama.account.AccountPolicy;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.family.CoinFamilies;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.offline.AccountSetup;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.EnvironmentSettings;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.input.YamlFile;
import io.otedama.spi.CoinNode;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/**
 * The {@code --config} and {@code --data} options of every command that works on a pool, and the settings that they
 * select. As for {@code run}, an option overrides an {@code OTEDAMA_*} variable, which overrides the file.
 *
 * <p>Only the keys that a command requests are read, so {@code ledger show} needs none of the secrets that the file
 * refers to. Every method throws {@link ConfigurationException} for a mistake in such a key. Not thread-safe.
 */
@Command(defaultValueProvider = PoolLocation.DataFromSettings.class)
public final class PoolLocation {
    /** The value of {@code --data} when it was left out. */
    private static final String FROM_SETTINGS = "(from the settings)";

    private static final String DATA = "data";

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "The pool's settings file. OTEDAMA_* variables and options override its values. "
                    + DefaultSettings.HELP
                    + ", unless you give a data directory that differs from the one in that file.")
    private @Nullable Path config;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            required = true,
            description = "The pool's data directory. Not needed with OTEDAMA_DATA or a settings file.")
    private @Nullable Path data;

    private final Map<String, String> variables;
    private final DefaultSettings defaultSettings;
    private @Nullable Map<String, Object> document;
    private @Nullable Path directory;

    public PoolLocation() {
        this(null, System.getenv());
    }

    PoolLocation(@Nullable Path config, Map<String, String> variables) {
        this(config, variables, DefaultSettings.find());
    }

    PoolLocation(@Nullable Path config, Map<String, String> variables, DefaultSettings defaultSettings) {
        this.defaultSettings = defaultSettings;
        this.config = config;
        this.variables = variables;
    }

    /** Returns the data directory. The first call also loads the chain definitions that the settings name. */
    public Path data() {
        if (directory == null) {
            directory = read(Map.of(), root -> {
                loadChains(root);
                return hasDataOption() ? data : DefaultSettings.dataOf(root);
            });
        }
        return Objects.requireNonNull(directory);
    }

    /** Like {@link #data}, for a command that creates files there. */
    public Path dataToChange() {
        ServiceUser.rejectRoot(data());
        return data();
    }

    /** Loads the chain definitions that the settings name, for a command that needs no data directory. */
    public void loadChains() {
        var unused = read(Map.of(), root -> {
            loadChains(root);
            return true;
        });
    }

    private void loadChains(Section root) {
        root.problems().attempt(key -> key, CoinFamilies::load);
        Path file = file();
        if (file != null) {
            NodeReader.loadNewerChains(file, root.problems());
        }
        NodeReader.loadNamedChains(root);
    }

    /**
     * Returns the PostgreSQL server of the query store, or null if the store is a file in the data directory.
     *
     * @param option the value of {@code --store}, if it was given
     */
    public @Nullable StoreServer store(@Nullable String option) {
        return read(option == null ? Map.of() : Map.of("store", option), StoreServer::read);
    }

    /** Returns the continuous backup of the running pool. */
    public BackupSettings backup() {
        Path dataDirectory = data();
        return read(Map.of(), root -> BackupSettings.read(root, dataDirectory));
    }

    /**
     * Returns the continuous backup to restore.
     *
     * @param to takes the place of {@code backup.to}; null to keep that
     * @param key takes the place of {@code backup.key}; null to keep that
     */
    public BackupSettings backupToRestore(@Nullable String to, @Nullable String key) {
        Map<Object, Object> values = new LinkedHashMap<>();
        if (YamlFile.document(file()).get("backup") instanceof Map<?, ?> written) {
            values.putAll(written);
        }
        Set<String> overridden = new HashSet<>();
        if (to != null) {
            values.put("to", to);
            overridden.add("backup.to");
            if (!BackupSettings.isS3(to)) { // The settings may be those of a bucket.
                BackupSettings.S3_KEYS.forEach(values::remove);
                BackupSettings.S3_KEYS.forEach(name -> overridden.add("backup." + name));
            }
        }
        if (key != null) {
            values.put("key", key);
            overridden.add("backup.key");
        }
        Section section = EnvironmentSettings.section("backup.", values, variables, overridden, name -> name);
        BackupSettings settings = BackupSettings.readTarget(section);
        section.problems().throwIfAny();
        return settings;
    }

    /** Returns the policy by which the running pool pays a coin. */
    public PaymentPolicy payments(OfflineCoin coin, Network chain) {
        PaymentPolicy defaults = coin.defaultPayments(chain);
        return readCoin(coin, section -> {
                    PaymentPolicy policy = PayingWallet.readPolicy(section, defaults);
                    section.amountsWithUnit()
                            .forEach((key, amount) ->
                                    section.problems().attempt(unused -> key, () -> amount.on(chain, key)));
                    return policy;
                })
                .orElse(defaults);
    }

    /**
     * Returns the wallet from which the running pool pays a coin; empty if neither an option nor the settings name one.
     * Take its policy from {@link #payments}.
     *
     * @param chain empty if the journal does not show it
     * @param url the value of {@code --wallet}, if it was given
     * @param passphrase null if the wallet is not encrypted, or will not have to sign
     */
    public Optional<WalletSettings> wallet(
            OfflineCoin coin, Optional<Network> chain, @Nullable String url, @Nullable String passphrase) {
        return chain.flatMap(CoinFamilies::of)
                .map(family -> familyWallet(family.name(), url))
                .orElseGet(() -> bitcoinWallet(coin, url, passphrase));
    }

    /** A plug-in's wallet may need its daemons, so the settings are required even with {@code --wallet}. */
    private Optional<WalletSettings> familyWallet(String family, @Nullable String url) {
        FamilySettings settings = read(
                        url == null ? Map.of() : Map.of("wallet", url),
                        root -> FamilySettings.readNamed(root, CustomParts.NONE).map(named -> named.readWallet(root)))
                .orElseThrow(() -> new ConfigurationException(
                        "--config",
                        "is needed to open a " + family + " wallet",
                        "Name the pool's settings, with family, nodes and wallet"));
        return Optional.ofNullable(settings.wallet());
    }

    private Optional<WalletSettings> bitcoinWallet(
            OfflineCoin coin, @Nullable String url, @Nullable String passphrase) {
        Optional<NodeEndpoint> found = url == null ? configuredEndpoint(coin) : Optional.of(endpointOption(coin, url));
        if (passphrase != null && found.filter(NodeEndpoint::isSigner).isPresent()) {
            throw new ConfigurationException(
                    passphrase(coin).isPresent() ? "walletPassphrase" : "--passphrase",
                    SignerUrl.HOLDS_PASSPHRASE,
                    SignerUrl.MOVE_PASSPHRASE);
        }
        return found.map(endpoint -> new PayingWallet(
                endpoint, PaymentPolicy.defaults(), passphrase == null ? null : passphrase::toCharArray));
    }

    private Optional<NodeEndpoint> configuredEndpoint(OfflineCoin coin) {
        return readCoin(coin, section -> {
            String url = section.exact("wallet");
            return url == null || !section.problems().isEmpty() ? null : PayingWallet.endpoint(section, url);
        });
    }

    private NodeEndpoint endpointOption(OfflineCoin coin, String url) {
        if (SignerUrl.isSigner(url)) {
            return readCoin(coin, section -> SignerUrl.endpoint(section, "--wallet", url))
                    .orElseThrow(() -> new ConfigurationException(
                            "--config",
                            "is needed to reach a signer",
                            "Name the settings that have this coin's walletKey"));
        }
        Problems problems = new Problems(key -> "--" + key);
        NodeEndpoint endpoint = PayingWallet.endpoint("wallet", url, problems);
        problems.throwIfAny();
        return Objects.requireNonNull(endpoint);
    }

    /**
     * Returns the settings against which the running pool checks a change to an account.
     *
     * @param chains the primary coin's chain, then those of the merge-mined coins that have a ledger
     */
    public AccountSetup accounts(List<Network> chains) {
        return read(Map.of(), root -> {
            AccountPolicy policy = root.section("accounts").record(AccountPolicy.defaults());
            root.problems().addForNewKeys(policy.problems());
            List<AccountSetup.Coin> coins = chains.stream()
                    .map(chain -> sectionOf(chain.equals(chains.get(0)) ? OfflineCoin.OWN : OfflineCoin.of(chain), root)
                            .map(section -> new AccountSetup.Coin(chain, section.has("wallet"), poolAddresses(section)))
                            .orElseGet(() -> AccountSetup.Coin.unconfigured(chain)))
                    .toList();
            return new AccountSetup(
                    coins, policy.addressDelay(), hasFile() && !policy.logins().acceptsNames(), policy.selfService());
        });
    }

    private static Set<String> poolAddresses(Section coin) {
        Stream<String> earningsAddresses =
                coin.sections("upstreams", "name", "Give each entry a name, indented").stream()
                        .flatMap(upstream -> Stream.ofNullable(upstream.text("paysTo")));
        return Stream.concat(Stream.ofNullable(coin.text("address")), earningsAddresses)
                .collect(Collectors.toSet());
    }

    /** Returns the file of the key with which this regional server or main pool signs its messages. */
    public Path regionKeyFile() {
        Path dataDirectory = data();
        return read(
                Map.of(),
                root -> Objects.requireNonNull(RegionKeys.keyFile(
                        root.section(
                                root.section(RegionSettings.KEY).has("keyFile")
                                        ? RegionSettings.KEY
                                        : MainPoolSettings.KEY),
                        dataDirectory)));
    }

    /** Returns whether a settings file is read, as opposed to only options and environment variables. */
    public boolean hasFile() {
        return file() != null;
    }

    /** Returns whether the settings have a wallet for a coin. */
    public boolean namesWallet(OfflineCoin coin) {
        return readCoin(coin, section -> section.exact("wallet")).isPresent();
    }

    /** Returns whether the settings have nodes for a coin. */
    public boolean namesNodes(OfflineCoin coin) {
        return readCoin(coin, section -> section.has("nodes")).orElse(false);
    }

    /** Creates the adapter for a coin's {@linkplain #namesNodes nodes}. It is not started, and the caller closes it. */
    public CoinNode node(OfflineCoin coin, Network chain) {
        if (CoinFamilies.of(chain).isPresent()) {
            return read(Map.of(), root -> FamilySettings.readNamed(root, CustomParts.NONE))
                    .orElseThrow(() -> new ConfigurationException(
                            FamilySettings.KEY, "is missing", "Name the pool's settings, with family and nodes"))
                    .openNode(readCoin(coin, section -> section.text("address")).orElse(""));
        }
        return NodeReader.builder(readCoin(coin, NodeReader::nodes).orElseThrow(), List.of())
                .network(chain)
                .build();
    }

    /** Returns the passphrase that the settings have for a coin's wallet. */
    public Optional<String> passphrase(OfflineCoin coin) {
        return readCoin(coin, section -> section.exact("walletPassphrase"));
    }

    private <T> Optional<T> readCoin(OfflineCoin coin, Function<Section, @Nullable T> reader) {
        return read(Map.of(), root -> sectionOf(coin, root).map(reader));
    }

    private static Optional<Section> sectionOf(OfflineCoin coin, Section root) {
        if (coin.isOwn()) {
            return Optional.of(root);
        }
        return root.sections("merged", "chain", "Write the coin's chain, nodes and address below it, indented").stream()
                .filter(section -> coin.isCalled(Objects.requireNonNullElse(section.word("chain"), "")))
                .findFirst();
    }

    private <T extends @Nullable Object> T read(Map<String, String> options, Function<Section, T> reader) {
        if (document == null) {
            document = YamlFile.document(file());
        }
        Map<String, Object> values = new LinkedHashMap<>(document);
        values.putAll(options);
        Section root = EnvironmentSettings.section(
                "", values, variables, options.keySet(), key -> options.containsKey(key) ? "--" + key : key);
        T result = reader.apply(root);
        root.problems().throwIfAny();
        return result;
    }

    /** Returns the settings file to read, or null. */
    public @Nullable Path file() {
        return config == null && defaultSettings.appliesTo(hasDataOption() ? data : null, variables)
                ? defaultSettings.file()
                : config;
    }

    private boolean hasDataOption() {
        return data != null && !data.toString().equals(FROM_SETTINGS);
    }

    private boolean hasDataVariable() {
        return DefaultSettings.section(Map.of(), variables).has(DATA);
    }

    /** A command that has a use without a data directory, and asks for one when it needs it. */
    public interface DataOnDemand {}

    /** Makes {@code --data} optional when there are settings to take it from. */
    static final class DataFromSettings implements IDefaultValueProvider {
        @Override
        public @Nullable String defaultValue(ArgSpec argument) throws Exception {
            boolean isData = argument instanceof OptionSpec option
                    && option.longestName().equals("--data");
            Object owner = isData ? argument.scope().get() : null;
            return owner instanceof PoolLocation pool
                            && (pool.file() != null
                                    || pool.hasDataVariable()
                                    || argument.command().userObject() instanceof DataOnDemand)
                    ? FROM_SETTINGS
                    : null;
        }
    }
}
