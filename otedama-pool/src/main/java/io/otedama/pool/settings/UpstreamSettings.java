package io.otedama.pool.settings;

import io.otedama.chain.Network;
import io.otedama.payout.EarningsRule;
import io.otedama.pool.input.Section;
import io.otedama.stratum.upstream.StratumUpstream;
import io.otedama.upstream.CoinbaseExpectation;
import io.otedama.upstream.WorkSource;
import io.otedama.upstream.WorkSources;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys {@code upstreams}, {@code upstreamExtranonce} and {@code upstreamChain}. Immutable; {@code toString} reveals
 * no password.
 *
 * @param entries the sources of work; empty for a pool that mines on its own nodes only
 * @param chain the chain that the upstreams mine; null if it is not set
 */
public record UpstreamSettings(
        List<Entry> entries, int extranonceBytes, @Nullable Network chain) {

    public static final UpstreamSettings NONE =
            new UpstreamSettings(List.of(), WorkSources.DEFAULT_EXTRANONCE_BYTES, null);

    private static final String KEY = "upstreams";
    private static final Pattern ROLE = Pattern.compile("(?i)primary|secondary|main|backup|failover|high|low");
    private static final Pattern FRACTION = Pattern.compile("[0-9]*[.,/:%][0-9 %]*|[0-9]+ %");

    /** Replaces an invalid login while the other keys are checked, so that every entry keeps its index. */
    private static final StratumUpstream PLACEHOLDER_LOGIN = StratumUpstream.of("localhost:1", "nobody");

    /**
     * One entry of {@code upstreams}.
     *
     * @param login null for {@code own}, the pool's own nodes
     * @param paysTo the wallet address that the upstream pays to; empty if its earnings are not shared
     * @param formerPaysTo an earlier such address, whose unsettled work is to follow; empty if there is none
     */
    public record Entry(
            String name,
            @Nullable StratumUpstream login,
            int priority,
            int weight,
            @Nullable CoinbaseExpectation expect,
            String paysTo,
            String formerPaysTo,
            EarningsRule pays) {

        WorkSource open() {
            return new WorkSource(name, login == null ? null : login.open(), priority, weight, expect, paysTo, pays);
        }
    }

    public UpstreamSettings {
        entries = List.copyOf(entries);
    }

    /** Returns new connections for one pool. They hold no resources until they are started. */
    public WorkSources open() {
        return new WorkSources(entries.stream().map(Entry::open).toList(), extranonceBytes);
    }

    /** Returns each {@link Entry#formerPaysTo} that is set, by upstream name. */
    public Map<String, String> formerPaysTo() {
        return entries.stream()
                .filter(entry -> !entry.formerPaysTo.isEmpty())
                .collect(Collectors.toMap(Entry::name, Entry::formerPaysTo));
    }

    /** Returns the chain to mine when there is no node to detect it. */
    public Network chainWithoutNodes() {
        return chain == null ? Network.BITCOIN : chain;
    }

    static UpstreamSettings read(Section root) {
        List<Section> sections = root.sections(KEY, "name", "Give each entry the keys name, url and user, indented");
        return new UpstreamSettings(
                IntStream.range(0, sections.size())
                        .mapToObj(i -> entry(sections.get(i), i))
                        .toList(),
                root.integer("upstreamExtranonce", WorkSources.DEFAULT_EXTRANONCE_BYTES),
                chain(root));
    }

    private static @Nullable Network chain(Section root) {
        String name = root.word("upstreamChain");
        Network chain = name == null ? null : Network.named(name).orElse(null);
        if (name != null && chain == null) {
            root.addProblem(
                    "upstreamChain",
                    "is not a known chain",
                    "Write a name from docs/reference/chains.md, such as litecoin");
        }
        return chain;
    }

    private static Entry entry(Section section, int index) {
        section.require("name", "Name the upstream, or write own for the pool's own nodes");
        String name = Objects.requireNonNullElse(section.text("name"), "unnamed" + index);
        boolean own = WorkSource.OWN.equalsIgnoreCase(name);
        StratumUpstream login = null;
        if (own) {
            Stream.of("url", "user", "password", "coinbaseBytes")
                    .filter(section::has)
                    .forEach(key -> section.addProblem(
                            key, "does not apply to own, the pool's own nodes", "Remove it, or choose another name"));
        } else {
            login = Objects.requireNonNullElse(login(section), PLACEHOLDER_LOGIN);
        }
        int priority =
                rank(section, "priority", ROLE, "Write a number, such as 1 for the first choice and 2 for a backup");
        int weight = rank(
                section,
                "weight",
                FRACTION,
                "Write digits alone. Weights are relative: 70 and 30 split the hashrate 70% to 30%");
        CoinbaseExpectation expect = section.parsed("expect", CoinbaseExpectation::parse);
        String paysTo = Objects.requireNonNullElse(section.text("paysTo"), "");
        String formerPaysTo = Objects.requireNonNullElse(section.text("formerPaysTo"), "");
        EarningsRule pays =
                Objects.requireNonNullElse(section.parsed("pays", EarningsRule::parse), EarningsRule.DEFAULT);
        section.end();
        return new Entry(own ? WorkSource.OWN : name, login, priority, weight, expect, paysTo, formerPaysTo, pays);
    }

    /** Reads a priority or a weight, with specific advice for its most likely mistake. */
    private static int rank(Section section, String name, Pattern mistake, String remedy) {
        String text = section.text(name);
        if (text == null) {
            return 1;
        }
        if (mistake.matcher(text).matches()) {
            section.addProblem(name, "is not a whole number", remedy);
            return 1;
        }
        return section.integer(name, 1);
    }

    private static @Nullable StratumUpstream login(Section section) {
        section.require("url", "Write it as stratum+tcp://HOST:PORT");
        section.require("user", "Give the account or address to mine for at that pool");
        String url = section.text("url");
        String user = section.text("user");
        String password = Objects.requireNonNullElse(section.exact("password"), "x");
        int coinbaseBytes = section.integer("coinbaseBytes", StratumUpstream.DEFAULT_COINBASE_BYTES);
        return url == null || user == null
                ? null
                : section.problems()
                        .attempt(section::key, () -> new StratumUpstream(url, user, password, coinbaseBytes, null));
    }

    /** Returns whether the settings name the chain, so that the upstreams can be mined before any node responds. */
    public boolean canStartWithoutNodes() {
        return !entries.isEmpty() && chain != null;
    }
}
