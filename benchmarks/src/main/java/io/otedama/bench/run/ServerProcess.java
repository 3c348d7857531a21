package io.otedama.bench.run;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Processor time and memory of the processes of a server and of all that they have started, from Linux's {@code /proc}. Processor time is in ticks of 10 ms:
 * measure for seconds.
 */
public record ServerProcess(List<Long> pids) {
    static final long NS_PER_TICK = 10_000_000;

    /** Of the fields behind the name: time in user and system mode, its own and that of children that have ended. */
    private static final int FIRST_TIME = 11;

    private static final int LAST_TIME = 14;

    /** Whether its processor time can be read. */
    public static boolean exists(long pid) {
        return Files.isReadable(Path.of("/proc", Long.toString(pid), "stat"));
    }

    /** @param wrong hears of a process that cannot be read */
    public static void check(long pid, Consumer<String> wrong) {
        if (!exists(pid)) {
            wrong.accept("--pid: there is no process " + pid + ", or this is no Linux");
        }
    }

    /** Whether there is anything to read. */
    public boolean isKnown() {
        return !pids.isEmpty();
    }

    /**
     * Processor time that the processes have used, in user and system mode.
     *
     * @throws IllegalStateException when one that was named is gone
     */
    public long cpuNs() {
        long ticks = 0;
        for (long pid : family()) {
            String stat = stat(pid);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
            for (int i = FIRST_TIME; i <= LAST_TIME && i < fields.length; i++) {
                ticks += Long.parseLong(fields[i]);
            }
        }
        return ticks * NS_PER_TICK;
    }

    /** Resident memory of the processes, in bytes. */
    public long residentBytes() {
        return family().stream().mapToLong(Machine::residentBytes).sum();
    }

    /**
     * @throws IllegalStateException when the port certainly belongs to another process, here or on another machine
     */
    public void requirePort(InetSocketAddress server) {
        if (!isKnown()) {
            return;
        }
        String named = pids.stream().map(String::valueOf).collect(Collectors.joining(","));
        Set<Long> family = family();
        long self = ProcessHandle.current().pid();
        if (family.contains(self) && !pids.contains(self)) {
            throw new IllegalStateException("--pid: " + named + " has started this load generator, too."
                    + " Name the server's own process, on this machine");
        }
        if (PortOwner.isElsewhere(server.getAddress(), family)) {
            throw new IllegalStateException("--pid: " + server.getAddress().getHostAddress()
                    + " is not this machine, where process " + named + " is. Leave --pid out");
        }
        if (server.getAddress().isLoopbackAddress() && PortOwner.isSomebodyElse(server.getPort(), family)) {
            throw new IllegalStateException(
                    "--pid: port " + server.getPort() + " belongs to another process than " + named);
        }
    }

    /** Those that were named and all that they have started. */
    Set<Long> family() {
        Set<Long> all = new LinkedHashSet<>(pids);
        for (long pid : pids) {
            ProcessHandle.of(pid).ifPresent(named -> named.descendants().forEach(child -> all.add(child.pid())));
        }
        return all;
    }

    /** Empty of one that has ended and was not named. */
    private String stat(long pid) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
        } catch (IOException e) {
            if (pids.contains(pid)) {
                throw new IllegalStateException(
                        "process " + pid + " of the server cannot be read: " + e.getMessage(), e);
            }
            return "";
        }
    }
}
