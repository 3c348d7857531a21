package io.otedama.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Two real file systems, which a made-up sysfs places on various devices. */
@EnabledOnOs(OS.LINUX)
class DisksTest {
    private static final Path OTHER = Path.of("/proc");

    @TempDir
    private Path data;

    @TempDir
    private Path sysfs;

    private Path device(String name) throws IOException {
        Path device = Files.createDirectories(sysfs.resolve("devices/" + name));
        if (name.contains("/")) {
            Files.writeString(device.resolve("partition"), "1\n");
        }
        return device;
    }

    private static void link(Path link, Path device) throws IOException {
        Files.createDirectories(link.getParent());
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, device);
    }

    private void place(Path fileSystem, String name) throws IOException {
        String number = Disks.majorAndMinor((Long) Files.getAttribute(fileSystem, "unix:dev"));
        link(sysfs.resolve("dev/block/" + number), device(name));
    }

    private boolean isSharedOn(String device) throws IOException {
        place(data, "sda/sda1");
        place(OTHER, device);
        return new Disks(sysfs).areShared(OTHER, data);
    }

    @Test
    void followsSymbolicLinksAndAcceptsAMissingDirectory() throws IOException {
        link(data.resolve("link"), OTHER);

        assertThat(Disks.OF_HOST.areShared(data, data.resolve("not/yet"))).isTrue();
        assertThat(Disks.OF_HOST.areShared(data.resolve("link"), data)).isFalse();
        assertThat(Disks.OF_HOST.areShared(data.resolve("link"), OTHER)).isTrue();
    }

    @Test
    void followsPartitionsVolumesAndImagesToTheirDisk() throws IOException {
        link(device("dm-0").resolve("slaves/sda3"), device("sda/sda3"));
        link(device("dm-1").resolve("slaves/sdb2"), device("sdb/sdb2"));
        Path loop = Files.createDirectory(device("loop0").resolve("loop"));
        Files.writeString(loop.resolve("backing_file"), Files.createFile(data.resolve("image")) + "\n");

        assertThat(isSharedOn("sda/sda2")).isTrue();
        assertThat(isSharedOn("dm-0")).isTrue();
        assertThat(isSharedOn("loop0")).isTrue();
        assertThat(isSharedOn("sdb/sdb1")).isFalse();
        assertThat(isSharedOn("dm-1")).isFalse();
    }

    @Test
    void splitsLargeDeviceNumbers() {
        assertThat(Disks.majorAndMinor(0x11032c)).isEqualTo("259:300");
    }
}
