package io.otedama.pool;

import io.otedama.annotation.Internal;
import io.otedama.pool.launch.Relaunch;
import java.lang.instrument.Instrumentation;
import java.net.URISyntaxException;

/** The launcher agent of the runnable jar. It runs before {@code main}, and only under {@code java -jar}. */
@Internal
public final class JarAgent {
    private JarAgent() {}

    /** Called by the JVM. */
    public static void agentmain(String options, Instrumentation jvm) throws URISyntaxException {
        Relaunch.withPoolOptions();
        PluginFolder.agentmain(options, jvm);
    }
}
