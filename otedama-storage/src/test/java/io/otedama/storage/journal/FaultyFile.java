package io.otedama.storage.journal;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A file of a {@link FaultyDisk}. Holds the content that readers see, the content that is durable, and every version in
 * between.
 */
final class FaultyFile {
    private static final int SECTOR = 512;

    private byte[] visible = new byte[0];
    private byte[] durable = new byte[0];

    /** Versions of each sector since the last force, oldest first. */
    private final Map<Integer, List<byte[]>> sectors = new TreeMap<>();

    private final List<Integer> sizes = new ArrayList<>();

    int size() {
        return visible.length;
    }

    byte[] content() {
        return visible.clone();
    }

    void flip(int offset, int mask) {
        visible[offset] ^= (byte) mask;
        forced();
    }

    void write(byte[] bytes, int position) {
        if (position + bytes.length > visible.length) {
            visible = Arrays.copyOf(visible, position + bytes.length);
            sizes.add(visible.length);
        }
        System.arraycopy(bytes, 0, visible, position, bytes.length);
        recordSectorVersions(position, position + bytes.length);
    }

    void truncate(int size) {
        if (size >= visible.length) {
            return;
        }
        int before = visible.length;
        visible = Arrays.copyOf(visible, size);
        sizes.add(size);
        recordSectorVersions(size, before);
    }

    private void recordSectorVersions(int from, int to) {
        for (int sector = from / SECTOR; sector * SECTOR < to; sector++) {
            byte[] version = sector * SECTOR < visible.length
                    ? Arrays.copyOfRange(visible, sector * SECTOR, (sector + 1) * SECTOR)
                    : new byte[SECTOR];
            sectors.computeIfAbsent(sector, s -> new ArrayList<>()).add(version);
        }
    }

    int read(ByteBuffer target, int position) {
        int length = Math.max(0, Math.min(target.remaining(), visible.length - position));
        target.put(visible, Math.min(position, visible.length), length);
        return length;
    }

    void forced() {
        // Only sectors changed since the last fsync are written, not those that an earlier failed fsync dropped.
        byte[] next = Arrays.copyOf(durable, visible.length);
        sectors.keySet().forEach(sector -> copySector(visible, next, sector));
        durable = next;
        sectors.clear();
        sizes.clear();
    }

    /** Simulates a failed fsync: each dirty sector may or may not have been written, and all count as clean. */
    void forceFailed(Random random) {
        durable = randomSurvivingContent(random);
        sectors.clear();
        sizes.clear();
    }

    void powerLoss(Random random) {
        visible = randomSurvivingContent(random);
        durable = visible.clone();
        sectors.clear();
        sizes.clear();
    }

    private byte[] randomSurvivingContent(Random random) {
        int choice = random.nextInt(sizes.size() + 1);
        byte[] surviving = Arrays.copyOf(durable, choice == 0 ? durable.length : sizes.get(choice - 1));
        sectors.forEach((sector, versions) -> {
            int version = random.nextInt(versions.size() + 1);
            if (version > 0 && sector * SECTOR < surviving.length) {
                byte[] bytes = versions.get(version - 1);
                System.arraycopy(
                        bytes, 0, surviving, sector * SECTOR, Math.min(SECTOR, surviving.length - sector * SECTOR));
            }
        });
        return surviving;
    }

    private static void copySector(byte[] from, byte[] to, int sector) {
        int start = sector * SECTOR;
        int length = Math.min(SECTOR, Math.min(from.length, to.length) - start);
        if (length > 0) {
            System.arraycopy(from, start, to, start, length);
        }
    }
}
