package io.otedama.storage.backup;

import io.otedama.internal.Directories;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds out whether two directories depend on one disk. On Linux it follows partitions, logical volumes and image files
 * down to their disks. It cannot see through a hypervisor, a container's overlay or a network mount.
 *
 * @param sysfs where Linux describes its devices
 */
record Disks(Path sysfs) {
    static final Disks OF_HOST = new Disks(Path.of("/sys"));

    /** A path that does not exist yet counts as its closest ancestor. */
    boolean areShared(Path one, Path other) throws IOException {
        Set<String> first = new HashSet<>();
        Set<String> second = new HashSet<>();
        addFileSystem(one, first);
        addFileSystem(other, second);
        return !Collections.disjoint(first, second);
    }

    private void addFileSystem(Path path, Set<String> devices) throws IOException {
        Path existing = path.toAbsolutePath();
        while (existing.getParent() != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (!existing.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            devices.add(Files.getFileStore(existing).toString());
            return;
        }
        // Unlike a FileStore, the device number is the same in every bind mount.
        String number = majorAndMinor((Long) Files.getAttribute(existing, "unix:dev"));
        if (devices.add(number)) {
            addBlockDevice(sysfs.resolve("dev/block").resolve(number), devices);
            addMountSource(existing, devices);
        }
    }

    /** Each Btrfs subvolume and ZFS dataset has a device number of its own, which belongs to no block device. */
    private void addMountSource(Path path, Set<String> devices) throws IOException {
        FileStore store;
        try {
            store = Files.getFileStore(path);
        } catch (IOException e) {
            return; // A chroot has no entry in the mount table.
        }
        if (store.type().equals("zfs")) {
            devices.add("zfs " + store.name().replaceFirst("/.*", ""));
        } else if (store.name().startsWith("/dev/") && !store.name().equals("/dev/fuse")) {
            devices.add(store.name());
            Path source = Path.of(store.name());
            Path node = Files.exists(source) ? source.toRealPath() : source;
            addBlockDevice(sysfs.resolve("class/block/" + node.getFileName()), devices);
        }
    }

    private void addBlockDevice(Path link, Set<String> devices) throws IOException {
        if (!Files.isDirectory(link)) {
            return;
        }
        Path device = link.toRealPath();
        if (!devices.add(device.toString())) {
            return;
        }
        if (Files.exists(device.resolve("partition"))) {
            addBlockDevice(device.resolveSibling(""), devices);
        }
        for (Path below : Directories.list(device.resolve("slaves"), "*")) {
            addBlockDevice(below, devices);
        }
        Path backingFile = device.resolve("loop/backing_file");
        if (Files.isReadable(backingFile)) {
            Path image = Path.of(Files.readString(backingFile).strip());
            if (Files.exists(image)) { // A container may not see it.
                addFileSystem(image, devices);
            }
        }
    }

    /** Splits Linux's {@code dev_t}, whose hex digits are {@code MMMMMmmmmmmMMMmm}. */
    static String majorAndMinor(long device) {
        long major = ((device >>> 32) & 0xfffff000L) | ((device >>> 8) & 0xfff);
        long minor = ((device >>> 12) & 0xffffff00L) | (device & 0xff);
        return major + ":" + minor;
    }
}
