package io.otedama.pool.settings;

import io.otedama.PoolConfig;
import io.otedama.chain.Address;
import io.otedama.error.ConfigurationException;
import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.internal.RecordCopy;
import io.otedama.node.CoreNode;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.input.ListenAddress;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.settings.PoolSettings.ShareDifficulty;
import io.otedama.stratum.template.TemplateProviderConfig;
import io.otedama.stratum.v2.Sv2Settings;
import java.lang.reflect.RecordComponent;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the root of the settings. Every mistake is noted; what is wrong or missing has its default meanwhile.
 *
 * @param unnamed where payouts are kept when no directory is named; null: nowhere
 */
public record SettingsReader(
        Section root, Problems problems, @Nullable Path unnamed) {
    private static final String ADDRESS_REMEDY = "Copy it again from your wallet, the address alone."
            + " The chain of a coin that is not built in is described with chains";

    private static final String SV2_REMEDY = "Say with sv2 where Stratum V2 is spoken";

    /** Where the file has other names than the engine. */
    private static final Map<String, String> NAMES = Map.of("workerShares", "worker.shares");

    /** What a file cannot say. */
    private static final Set<String> OF_HOSTS =
            Set.of("name", "strictAlgorithm", "maturity", "versionMask", "maxWorkers");

    /** A longer time was probably written in milliseconds. */
    private static final int MAX_SECONDS = 86_400;

    /**
     * @throws io.otedama.error.ConfigurationException with every mistake
     */
    public PoolSettings read() {
        return read(PluginSettings.OfHost.NONE);
    }

    PoolSettings read(PluginSettings.@Nullable OfHost host) {
        chains(); // first: addresses may be of one
        Map<String, @Nullable Object> read = new HashMap<>();
        List<NodeEndpoint> nodes = NodeReader.nodes(root);
        read.put("nodes", nodes);
        read.put("zmq", NodeReader.zmq(root, nodes));
        read.put("templateProvider", templateProvider());
        read.put("engine", engine());
        read.put("wallet", PayingWallet.read(root, PaymentPolicy.defaults(), false));
        read.put("merged", MergedSettings.read(root));

        readPlaces(read);
        read.put("plugins", PluginSettings.read(root, host));
        PoolSettings written = root.part(PoolSettings.defaults(), Map.of(), read);
        root.end();
        PoolSettings settings = withPortsApart(written);
        problems.addFurther(settings.problemsAsWritten());
        problems.throwIfAny();
        return settings;
    }

    private void chains() {
        Path file = root.path("chains");
        if (file != null) {
            problems.attempt(
                    fileAndLine -> fileAndLine, () -> CoreNode.builder().chains(file));
        }
    }

    /** Where others connect, and where everything is kept. */
    private void readPlaces(Map<String, @Nullable Object> read) {
        Path data = !root.has("data") && root.has("payout") ? unnamed : root.path("data");
        if (data == null && !root.has("data")) {
            root.refuseWithout("a journal on disk", "Name its directory with data", "durability", "journal");
        }
        ShareDifficulty difficulty = ShareDifficulty.read(root);
        InetSocketAddress listen = root.has("listen")
                ? root.parsed("listen", ListenAddress::parse)
                : ListenAddress.parse(PoolSettings.DEFAULT_LISTEN);
        PortSettings ports = PortSettings.read(root, difficulty);
        Sv2Port sv2 = sv2(listen, data);
        HttpPort http = HttpPort.read(root, ports.tls());
        FederationSettings federation = FederationSettings.read(root, data);
        read.put("data", data);
        read.put("store", StoreServer.read(root, data));
        read.put("difficulty", difficulty);
        read.put("listen", listen);
        read.put("ports", ports);
        read.put("sv2", sv2);
        read.put("http", http);
        read.put("federation", federation);
        read.put("replica", ReplicaSettings.read(root, data));
        read.put("news", news(data != null));
    }

    private @Nullable TemplateProviderConfig templateProvider() {
        String text = root.text("templateProvider");
        try {
            return text == null ? null : TemplateProviderConfig.parse(text);
        } catch (ConfigurationException e) {
            if (text.indexOf('@') < 0) {
                problems.addAll(e, key -> "templateProvider");
            } else { // the message repeats what may be a password
                problems.add("templateProvider", "has a user, which no provider asks for", "Write HOST:PORT/KEY");
            }
            return null;
        }
    }

    private PoolConfig engine() {
        PoolConfig unset = PoolSettings.defaults().engine();
        Map<String, @Nullable Object> read = new HashMap<>();
        for (RecordComponent part : PoolConfig.class.getRecordComponents()) {
            if (OF_HOSTS.contains(part.getName())) {
                read.put(part.getName(), RecordCopy.value(part, unset));
            }
        }
        String address = root.text("address");
        if (address != null) {
            checkAddress("address", address);
        }
        read.put("payoutAddress", address);
        read.put("payout", payout());
        read.put("coinbaseTag", Objects.requireNonNullElse(root.exact("coinbaseTag"), unset.coinbaseTag()));
        PoolConfig engine = root.part(unset, NAMES, read);
        checkSeconds("startTimeout", engine.startTimeout());
        checkSeconds("workTimeout", engine.workTimeout());
        return engine;
    }

    private void checkSeconds(String key, Duration wait) {
        if (wait.toSeconds() > MAX_SECONDS) {
            problems.add(key, "is " + wait.toSeconds() + " seconds", "Use at most " + MAX_SECONDS);
        }
    }

    /** The chain is not known yet, but it is one of those that are described. */
    private void checkAddress(String key, String address) {
        Address.fault(address).ifPresent(fault -> problems.add(key, fault, ADDRESS_REMEDY));
    }

    private @Nullable Sv2Port sv2(@Nullable InetSocketAddress v1, @Nullable Path data) {
        String listen = root.text("sv2");
        Path key = root.path("authorityKey");
        int acknowledged = sv2Acknowledge();
        if (listen == null) {
            root.refuseWithout("sv2", SV2_REMEDY, "authorityKey");
            return null;
        }
        InetSocketAddress address = listen.equals(root.text("listen")) // whose mistake is told once
                ? v1
                : root.parsed("sv2", ListenAddress::parse);
        Path file = key == null && data != null ? data.resolve(Sv2Port.KEY_FILE) : key;
        return address == null ? null : new Sv2Port(address, file, acknowledged);
    }

    private int sv2Acknowledge() {
        int shares = root.integer("sv2Acknowledge", Sv2Settings.defaults().acknowledgedShares());
        if (shares < 1 || shares > Sv2Port.MAX_ACKNOWLEDGED_SHARES) {
            problems.add("sv2Acknowledge", "is " + shares + " shares", "Use 1 to " + Sv2Port.MAX_ACKNOWLEDGED_SHARES);
        } else if (!root.has("sv2")) {
            root.refuseWithout("sv2", SV2_REMEDY, "sv2Acknowledge");
        }
        return shares;
    }

    /**
     * @param hasData whether the pool keeps a journal on disk, which news are read from
     */
    private List<NotifyTarget> news(boolean hasData) {
        List<NotifyTarget> targets = new ArrayList<>();
        List<?> elements = root.elements("notify", "to");
        for (int i = 0; i < elements.size(); i++) {
            Map<?, ?> written = elements.get(i) instanceof Map<?, ?> map ? map : Map.of("to", elements.get(i));
            Section section = root.element("notify", i, written);
            section.require("to", "Say where news go");
            targets.add(section.record(NotifyTarget.webhook("http://localhost", "")));
        }
        if (!elements.isEmpty() && !hasData) {
            problems.add("notify", "needs a journal on disk, which news are read from", "Name its directory with data");
        }
        return targets;
    }

    private @Nullable PayoutTerms payout() {
        String text = root.text("payout");
        PayoutTerms terms = text == null ? null : problems.attempt(key -> key, () -> PayoutText.parse(text));
        if (terms != null && !terms.donationAccount().isEmpty()) {
            checkAddress(terms.donationKey(), terms.donationAccount());
        }
        return terms;
    }

    public SettingsReader(Section root, Problems problems) {
        this(root, problems, DataDirectory.UNNAMED);
    }

    /** Each port can be had once: an address that an earlier key has is a mistake, but HTTP gives way if nobody asked for its address. */
    private PoolSettings withPortsApart(PoolSettings settings) {
        Map<String, InetSocketAddress> taken = new LinkedHashMap<>();
        settings.places().forEach((key, address) -> take(key, address, taken));
        HttpPort http = settings.http();
        if (http != null && !http.chosen() && holder(http.listen(), taken).isPresent()) {
            return RecordCopy.with(settings, Map.of("http", http.onFreePort()));
        }
        return settings;
    }

    private void take(String key, @Nullable InetSocketAddress address, Map<String, InetSocketAddress> taken) {
        if (address == null) { // it has a mistake, which was noted
            return;
        }
        holder(address, taken)
                .ifPresent(other -> problems.add(
                        key,
                        ListenAddress.show(address) + " is taken by " + problems.written(other),
                        "Give one of the two another port"));
        taken.put(key, address);
    }

    private static Optional<String> holder(InetSocketAddress address, Map<String, InetSocketAddress> taken) {
        return taken.entrySet().stream()
                .filter(other -> other.getValue().getPort() == address.getPort() && address.getPort() != 0)
                .filter(other -> overlap(other.getValue().getAddress(), address.getAddress()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static boolean overlap(InetAddress a, InetAddress b) {
        return a.equals(b) || isAmong(a, b) || isAmong(b, a);
    }

    /** {@code [::]} is every address, {@code 0.0.0.0} every one of IPv4. */
    private static boolean isAmong(InetAddress one, InetAddress all) {
        return all.isAnyLocalAddress() && (all instanceof Inet6Address || one instanceof Inet4Address);
    }
}
