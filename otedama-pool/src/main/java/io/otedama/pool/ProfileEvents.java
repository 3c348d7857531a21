package io.otedama.pool;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Selects the Flight Recorder events of the {@code profile} command. */
final class ProfileEvents {
    /** The JDK's predefined configuration that {@link #adjust} starts from. */
    static final String CONFIGURATION = "profile";

    /** The pool's own events, which are disabled by default. */
    private static final List<String> POOL_EVENTS =
            List.of("PipelineStage", "JournalFlush", "JobBroadcast", "BlockSubmission");

    /** Events that would reveal environment variables, command lines or miners' addresses. */
    private static final List<String> SENSITIVE_EVENTS = List.of(
            "InitialEnvironmentVariable",
            "InitialSystemProperty",
            "JVMInformation",
            "SystemProcess",
            "SocketRead",
            "SocketWrite");

    private ProfileEvents() {}

    static Map<String, String> adjust(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        SENSITIVE_EVENTS.forEach(event -> all.put("jdk." + event + "#enabled", "false"));
        POOL_EVENTS.forEach(event -> all.put("io.otedama." + event + "#enabled", "true"));
        return all;
    }
}
