package io.otedama.pool.settings;

import io.otedama.event.PoolListener;
import io.otedama.plugin.ListenerPlugin;
import io.otedama.plugin.LoginPlugin;
import io.otedama.plugin.MetricsPlugin;
import io.otedama.pool.input.Section;
import io.otedama.security.MinerPassword;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MinerAuthenticator;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The login, listener and metrics plug-ins that the settings select.
 *
 * @param login null to use the pool's built-in authenticator, or the application's
 * @param minerPassword the password of a private pool, checked before {@code login}; null for a public pool
 */
public record PluginSettings(
        @Nullable PluginChoice<LoginPlugin.Opener> login,
        List<PluginChoice<Callable<PoolListener>>> listeners,
        List<PluginChoice<Callable<MetricsSink>>> metrics,
        HostObjects host,
        @Nullable MinerPassword minerPassword) {
    static final PluginSettings NONE = new PluginSettings(null, List.of(), List.of(), HostObjects.NONE, null);

    private static final String PASSWORD = "minerPassword";

    /**
     * The objects that the embedding application supplies in code rather than as plug-ins. The application owns them,
     * and they may outlive a pool.
     */
    public record HostObjects(
            @Nullable MinerAuthenticator login, List<PoolListener> listeners, List<MetricsSink> metrics) {
        static final HostObjects NONE = new HostObjects(null, List.of(), List.of());
    }

    /** Returns whether a plug-in or the application decides who may log in. */
    public boolean hasCustomLogin() {
        return login != null || host.login() != null;
    }

    PluginSettings withMinerPassword(@Nullable MinerPassword password) {
        return new PluginSettings(login, listeners, metrics, host, password);
    }

    /**
     * Reads the plug-in settings.
     *
     * @param host null for a command that runs no pool, and so needs neither the plug-ins' jars nor their variables
     */
    static PluginSettings read(Section root, @Nullable HostObjects host) {
        if (host == null) {
            root.skip("login", "listeners", "metrics", PASSWORD);
            return NONE;
        }
        List<PluginChoice<LoginPlugin.Opener>> logins = PluginChoice.read(root, "login", LoginPlugin.class);
        if (logins.size() > 1) {
            root.addProblem("login", "names " + logins.size() + " plug-ins", "Name one");
        } else if (!logins.isEmpty() && host.login() != null) {
            root.addProblem("login", "conflicts with the application's own MinerAuthenticator", "Use one of the two");
        }
        String password = root.exact(PASSWORD);
        return new PluginSettings(
                logins.isEmpty() ? null : logins.get(0),
                PluginChoice.read(root, "listeners", ListenerPlugin.class),
                PluginChoice.read(root, "metrics", MetricsPlugin.class),
                host,
                password == null ? null : root.attempt(PASSWORD, () -> MinerPassword.of(password)));
    }
}
