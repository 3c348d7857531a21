package io.otedama.kafka.testkit;

import java.io.PrintStream;

/** The child process of {@link KafkaBroker}. It formats the storage and runs the broker in one JVM, to save a start. */
final class BrokerMain {
    private BrokerMain() {}

    /** Takes the properties file and the cluster id. */
    public static void main(String[] args) throws ReflectiveOperationException {
        ProcessHandle.current().parent().ifPresent(test -> {
            var unused = test.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        });
        // By reflection, to keep the Scala classes away from the compiler and its checks.
        String[] format = {"format", "--ignore-formatted", "--config", args[0], "--cluster-id=" + args[1]};
        Class.forName("kafka.tools.StorageTool")
                .getMethod("execute", String[].class, PrintStream.class)
                .invoke(null, format, System.out);
        Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, (Object) new String[] {args[0]});
    }
}
