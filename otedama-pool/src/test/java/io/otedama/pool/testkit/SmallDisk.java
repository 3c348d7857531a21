package io.otedama.pool.testkit;

import io.otedama.testkit.MissingTool;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The disk of one process, which can fill up or hang. Requires Linux and a C compiler. Where user namespaces are
 * allowed it is a small private file system; elsewhere a preloaded C library reports that it is full.
 */
public final class SmallDisk {
    private static final int MIB = 1 << 20;

    /** The preloaded library. While the marker file exists, syncing a file blocks, as on a stalled network volume. */
    private static final String LIBRARY = """
            #define _GNU_SOURCE
            #include <dlfcn.h>
            #include <sys/statvfs.h>
            #include <sys/syscall.h>
            #include <unistd.h>
            static int force(long call, int file) {
                while (access(DATA ".stalled", F_OK) == 0) usleep(20000);
                return syscall(call, file);
            }
            int fsync(int file) { return force(SYS_fsync, file); }
            int fdatasync(int file) { return force(SYS_fdatasync, file); }
            int statvfs64(const char *path, struct statvfs64 *disk) {
                int (*ask)(const char *, struct statvfs64 *) = dlsym(RTLD_NEXT, "statvfs64");
                int result = ask(path, disk);
                if (result == 0 && access(DATA ".full", F_OK) == 0) disk->f_bavail = (1000 << 20) / disk->f_frsize;
                return result;
            }
            """;

    private final Path data;
    private final Path stallMarker;
    private final Path library;
    private final boolean hasPrivateFileSystem;

    /**
     * Creates the disk. Without a C compiler the calling test is skipped, or fails if the environment has
     * {@code CI=true}.
     *
     * @param data an existing directory; the disk replaces it and keeps its contents
     */
    public SmallDisk(Path data) throws IOException, InterruptedException {
        this.data = data;
        this.stallMarker = Path.of(data + ".stalled");
        this.library = Path.of(data + ".so");
        Path source = Files.writeString(Path.of(data + ".c"), "#define DATA \"" + data + "\"\n" + LIBRARY);
        if (!succeeds("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl")) {
            MissingTool.skipOrFail("no C compiler works as cc (Debian: apt-get install gcc libc6-dev)");
        }
        this.hasPrivateFileSystem = succeeds("unshare", "-rm", "mount", "-t", "tmpfs", "t", data.toString());
    }

    private static boolean succeeds(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command).start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Starts a program whose data directory is this disk. */
    public PoolProcess start(Class<?> program, String... args) {
        String mount = "cp -a \"$0\" \"$0.before\" && mount -t tmpfs -o size=1250m,mode=700 t \"$0\""
                + " && cp -a \"$0.before/.\" \"$0\" && exec \"$@\"";
        List<String> command = new ArrayList<>(
                hasPrivateFileSystem ? List.of("unshare", "-rm", "sh", "-c", mount, data.toString()) : List.of());
        command.addAll(List.of("env", "LD_PRELOAD=" + library));
        command.addAll(PoolProcess.java());
        command.add(program.getName());
        command.addAll(List.of(args));
        return PoolProcess.startProgram(command);
    }

    /** Fills the disk until less than one GiB is free. */
    public void fill(PoolProcess owner, long freeBytes) throws IOException {
        if (!hasPrivateFileSystem) {
            Files.createFile(Path.of(data + ".full"));
            return;
        }
        try (OutputStream out = Files.newOutputStream(Path.of("/proc/" + owner.pid() + "/root" + data, "filling"))) {
            byte[] zeros = new byte[MIB];
            for (long left = freeBytes; left > 1_000L * MIB; left -= MIB) {
                out.write(zeros);
            }
        }
    }

    public void hang() throws IOException {
        Files.createFile(stallMarker);
    }

    public void resume() throws IOException {
        Files.delete(stallMarker);
    }
}
