package io.otedama.pool.settings;

import io.otedama.chain.Network;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.Log;
import io.otedama.node.CoreNode;
import io.otedama.node.CoreNodeBuilder;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code nodes} and {@code zmq}. A node is a URL with user and password, or a section with {@code url} and either
 * {@code user} and {@code password} or {@code cookie}.
 */
public final class NodeReader {
    private static final String NODES = "nodes";
    private static final String URL = "url";
    private static final String COOKIE = "cookie";

    /** Distinguishes a chain definition from an unrelated text file of the same name. */
    private static final Pattern DATED = Pattern.compile("(?m)^\\h*checked:");

    private static final Log LOG = Log.of(NodeReader.class);

    private NodeReader() {}

    /**
     * Reads one entry of {@code nodes} exactly as it would be read from a settings file.
     *
     * @param variables the values for <code>${NAME}</code>
     * @throws ConfigurationException listing every error
     */
    public static NodeEndpoint endpoint(Map<String, String> entry, Map<String, String> variables) {
        Problems problems = new Problems(key -> key);
        NodeEndpoint node = fromSection(new Section("", entry, problems, new EnvironmentText(variables::get)));
        problems.throwIfAny();
        return Objects.requireNonNull(node);
    }

    static List<NodeEndpoint> nodes(Section root) {
        List<?> elements = root.elements(NODES, URL);
        if (elements.isEmpty()) {
            root.addProblem(NODES, "is missing", "Name at least one node as http://user:password@127.0.0.1:8332");
        }
        return IntStream.range(0, elements.size())
                .mapToObj(i -> node(root, i, elements.get(i)))
                .filter(Objects::nonNull)
                .toList();
    }

    private static @Nullable NodeEndpoint node(Section root, int index, @Nullable Object element) {
        if (element instanceof Map<?, ?> map) {
            Section section = root.element(NODES, index, map);
            NodeEndpoint node = fromSection(section);
            section.end();
            return node;
        }
        String key = NODES + '[' + index + ']';
        if (element == null || element instanceof List) {
            root.addProblem(key, "is not a node", "Write a URL, or a section with url, user and password");
            return null;
        }
        // Wrap the URL in a section so that environment references are expanded here too.
        Section section = root.element(NODES, index, Map.of(URL, element));
        String url = section.exact(URL);
        boolean hasCredentials = hasLogin(section) || section.has(COOKIE);
        if (hasCredentials && url != null && url.indexOf('@') < 0) {
            return fromSection(section); // The credentials come from the environment.
        }
        return url == null ? null : root.attempt(key, () -> NodeEndpoint.parse(EnvironmentText.unquoted(url)));
    }

    static @Nullable NodeEndpoint fromSection(Section section) {
        section.require(URL, "Write it as http://127.0.0.1:8332");
        String rawUrl = section.exact(URL);
        String url = rawUrl == null ? null : EnvironmentText.unquoted(rawUrl);
        Path cookie = section.path(COOKIE);
        boolean login = hasLogin(section);
        String user = section.exact("user");
        String password = section.exact("password");
        if (section.has(COOKIE) && login) {
            section.addProblem(COOKIE, "cannot be combined with user or password", "Give one of the two");
            return null;
        }
        if (login && (user == null || password == null)) {
            String remedy =
                    "Give both user and password, or a cookie file; a password that begins with # goes in 'single"
                            + " quotes'";
            section.require("user", remedy);
            section.require("password", remedy);
            return null;
        }
        if (url == null || (section.has(COOKIE) && cookie == null)) {
            return null;
        }
        if (login && url.indexOf('@') >= 0) {
            section.addProblem(
                    URL, "contains credentials, which conflicts with " + section.key("user"), "Give one of the two");
            return null;
        }
        if (cookie != null) {
            return section.attempt(URL, () -> NodeEndpoint.cookie(url, cookie));
        }
        String fullUrl = user == null || password == null ? url : withLogin(url, user, password);
        return section.attempt(URL, () -> NodeEndpoint.parse(fullUrl));
    }

    private static boolean hasLogin(Section section) {
        boolean hasUser = section.has("user");
        // Query both keys, because a key that is never queried is reported as misspelled.
        return section.has("password") || hasUser;
    }

    private static String withLogin(String url, String user, String password) {
        int scheme = url.indexOf("://");
        int host = scheme < 0 ? 0 : scheme + "://".length();
        return url.substring(0, host) + escape(user) + ':' + escape(password) + '@' + url.substring(host);
    }

    private static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Reads {@code zmq}, and validates the nodes and ZMQ endpoints as a whole. */
    static List<String> zmq(Section root, List<NodeEndpoint> nodes) {
        List<String> zmq = root.texts("zmq").stream()
                .map(address -> address.contains("://") ? address : "tcp://" + address)
                .toList();
        try {
            builder(nodes, zmq).build().close();
        } catch (ConfigurationException e) {
            for (ConfigProblem problem : e.problems()) {
                boolean isZmqProblem = problem.key().equals("zmq");
                if (isZmqProblem || !nodes.isEmpty()) { // An empty node list has already been reported.
                    root.addProblem(isZmqProblem ? "zmq" : NODES, problem.problem(), problem.remedy());
                }
            }
        }
        return zmq;
    }

    public static CoreNodeBuilder builder(List<NodeEndpoint> nodes, List<String> zmq) {
        CoreNodeBuilder builder = CoreNode.builder();
        nodes.forEach(builder::endpoint);
        zmq.forEach(builder::zmqBlocks);
        return builder;
    }

    /** Loads the chain definitions that the {@code chains} key names. */
    static void loadNamedChains(Section root) {
        Path file = root.inputFile("chains");
        if (file != null) {
            root.problems()
                    .attempt(
                            fileAndLine -> fileAndLine, () -> CoreNode.builder().chains(file));
        }
    }

    /**
     * Loads each known chain's {@code NAME.txt} next to the settings file. A definition that is older than the built-in
     * one has no effect.
     */
    static void loadNewerChains(Path settings, Problems problems) {
        for (Path file : chainFilesBeside(settings)) {
            problems.attempt(
                    fileAndLine -> fileAndLine, () -> CoreNode.builder().chains(file));
        }
    }

    /** Returns the chain definition files next to a settings file, which are loaded without being named in it. */
    public static List<Path> chainFilesBeside(Path settings) {
        return Network.known().stream()
                .map(network -> settings.resolveSibling(network.name() + ".txt"))
                .filter(file -> Files.isRegularFile(file) && isDated(file))
                .toList();
    }

    private static boolean isDated(Path file) {
        try {
            return DATED.matcher(SavedText.decode(BoundedFile.readConfig(file))).find();
        } catch (IOException | ConfigurationException e) {
            LOG.warn(
                    "Ignoring chain file {}, which cannot be read: {}",
                    file,
                    e instanceof ConfigurationException tooLarge
                            ? tooLarge.problems().get(0).problem()
                            : e.toString());
            return false;
        }
    }
}
