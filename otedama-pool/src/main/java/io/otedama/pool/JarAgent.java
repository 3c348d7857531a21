package io.otedama.pool;

import io.otedama.annotation.Internal;
import io.otedama.pool.launch.Relaunch;
import java.lang.instrument.Instrumentation;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Set;

/** The launcher agent of the runnable jar. It runs before {@code main}, and only under {@code java -jar}. */
@Internal
public final class JarAgent {
    /** The first release that warns about native libraries unless native access is enabled. */
    private static final int WARNING_SINCE_JAVA = 24;

    private JarAgent() {}

    /** Called by the JVM. */
    public static void agentmain(String options, Instrumentation jvm) throws URISyntaxException {
        enableNativeAccess(jvm);
        Relaunch.withPoolOptions();
        PluginFolder.agentmain(options, jvm);
    }

    /** The manifest grants this too, but the launcher applies it only after the agent has run. */
    private static void enableNativeAccess(Instrumentation jvm) {
        if (Runtime.version().feature() < WARNING_SINCE_JAVA) {
            return;
        }
        try {
            Map<String, Set<Module>> exports = Map.of("jdk.internal.module", Set.of(JarAgent.class.getModule()));
            jvm.redefineModule(Object.class.getModule(), Set.of(), exports, Map.of(), Set.of(), Map.of());
            Class.forName("jdk.internal.module.Modules")
                    .getMethod("addEnableNativeAccessToAllUnnamed")
                    .invoke(null);
        } catch (ReflectiveOperationException | RuntimeException e) {
            return; // the JVM then prints its warning, and the pool starts all the same
        }
    }
}
