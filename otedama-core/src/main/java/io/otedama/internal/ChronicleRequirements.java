package io.otedama.internal;

import io.otedama.error.ConfigProblem;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks everything that Chronicle Map needs at once: its jars, a JDK and access to JDK internals. Thread-safe. */
public final class ChronicleRequirements {
    private static final Log LOG = Log.of(ChronicleRequirements.class);
    private static final String KEY = "sessionStore";
    private static final String COMPILER = "jdk.compiler";

    /** Without it the map works, but logs a warning. */
    private static final Access CLEANERS = new Access("java.base", "jdk.internal.ref", false);

    private static final List<Access> ACCESSES = List.of(
            new Access("java.base", "java.lang", true),
            new Access("java.base", "java.lang.reflect", true),
            new Access("java.base", "sun.nio.ch", true),
            CLEANERS,
            new Access(COMPILER, "com.sun.tools.javac.file", false));

    private ChronicleRequirements() {}

    private record Access(String moduleName, String packageName, boolean isReflective) {
        Optional<Module> module() {
            return ModuleLayer.boot().findModule(moduleName);
        }

        boolean isGrantedTo(Module user) {
            return module().filter(owner ->
                            isReflective ? owner.isOpen(packageName, user) : owner.isExported(packageName, user))
                    .isPresent();
        }

        String flag() {
            return (isReflective ? "--add-opens=" : "--add-exports=") + moduleName + "/" + packageName + "=ALL-UNNAMED";
        }
    }

    /**
     * Obtains the access where this JVM allows that, and returns one problem with all that is still missing.
     *
     * @param caller selects the class loader
     */
    public static Optional<ConfigProblem> prepare(Class<?> caller) {
        List<String> problems = new ArrayList<>();
        List<String> remedies = new ArrayList<>();
        OptionalLibrary.CHRONICLE.problem(caller, KEY).ifPresent(jars -> {
            problems.add(jars.problem());
            remedies.add(jars.remedy());
        });
        if (ModuleLayer.boot().findModule(COMPILER).isEmpty()) {
            problems.add("is chronicle, which compiles classes at startup, but this Java runtime has no compiler");
            remedies.add("Run the pool on a JDK");
        }
        List<Access> missing = grantAccess() ? List.of() : missingAccess(caller);
        if (!missing.stream().allMatch(CLEANERS::equals)) {
            problems.add("needs JVM flags for Chronicle Map");
            remedies.add("Add " + missing.stream().map(Access::flag).collect(Collectors.joining(" "))
                    + " to the java command");
        }
        return problems.isEmpty()
                ? Optional.empty()
                : Optional.of(new ConfigProblem(KEY, String.join(", and ", problems), String.join(". ", remedies)));
    }

    private static List<Access> missingAccess(Class<?> caller) {
        Module classPath = caller.getClassLoader().getUnnamedModule();
        return ACCESSES.stream()
                .filter(access -> !access.isGrantedTo(classPath) && !access.isGrantedTo(caller.getModule()))
                .toList();
    }

    /**
     * Has the effect of the JVM flags. The runnable jar and the image may do this because they export {@code
     * jdk.internal.module}. Flags in their manifest and entry point would open these packages for every pool, and would
     * print a warning on a JRE.
     *
     * @return false in an embedding application
     */
    private static boolean grantAccess() {
        try {
            Method open = Class.forName("jdk.internal.module.Modules")
                    .getMethod("addOpensToAllUnnamed", Module.class, String.class);
            for (Access access : ACCESSES) {
                Optional<Module> module = access.module();
                if (module.isPresent()) {
                    open.invoke(null, module.get(), access.packageName());
                }
            }
            return true;
        } catch (ReflectiveOperationException e) {
            LOG.debug("Cannot open JDK packages for Chronicle Map: {}", e.toString());
            return false;
        }
    }
}
