package io.otedama.release;

import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;

/** Deploys {@link Application} twice, as an application server does, and prints whether the first class loader is freed. */
public final class Container {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private Container() {}

    /** @param args the application's arguments */
    public static void main(String[] args) throws Exception {
        WeakReference<ClassLoader> deployed = deploy(args);
        // Java 17 caches the last class loader whose records were compared, so a second deployment displaces the first.
        deploy(args);
        long start = System.nanoTime();
        while (!deployed.refersTo(null) && System.nanoTime() - start < TIMEOUT.toNanos()) {
            // This has to poll, because nothing signals when garbage becomes collectable.
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            System.gc();
        }
        System.out.println("freed: " + deployed.refersTo(null));
        Thread.getAllStackTraces().keySet().forEach(thread -> System.out.println("thread " + thread.getName()));
    }

    private static WeakReference<ClassLoader> deploy(String[] args) throws Exception {
        List<URL> jars = new ArrayList<>();
        for (String jar : System.getProperty("java.class.path").split(":", -1)) {
            jars.add(Path.of(jar).toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            FutureTask<Object> run = new FutureTask<>(() -> loader.loadClass(Application.class.getName())
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) args));
            Thread thread = new Thread(run, "deployment");
            thread.setContextClassLoader(loader);
            thread.start();
            run.get();
            return new WeakReference<>(loader);
        }
    }
}
