package io.otedama.watch.fleet;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;

/** Shares and the time that they took, weighted so that old ones can fade. Not thread-safe. */
final class ShareWindow {
    private double millis;
    private double hashes;
    private double squaredHashes;

    void add(double addedMillis, double addedHashes, double addedSquares) {
        millis += addedMillis;
        hashes += addedHashes;
        squaredHashes += addedSquares;
    }

    void moveTo(ShareWindow other) {
        other.add(millis, hashes, squaredHashes);
        clear();
    }

    void clear() {
        scale(0);
    }

    /** Fades the content as far as it can while keeping both this many shares and this much time. */
    void fadeTo(double keptShares, long keptMillis) {
        if (shares() > keptShares && millis >= keptMillis) {
            scale(Math.max(keptShares / shares(), keptMillis / Math.max(millis, 1)));
        }
    }

    private void scale(double factor) {
        millis *= factor;
        hashes *= factor;
        squaredHashes *= factor;
    }

    void write(StateWriter out) {
        putDoubles(out, millis, hashes, squaredHashes);
    }

    void read(StateReader in) {
        add(getDouble(in), getDouble(in), getDouble(in));
    }

    void save(long[] words, int at) {
        words[at] = Double.doubleToRawLongBits(millis);
        words[at + 1] = Double.doubleToRawLongBits(hashes);
        words[at + 2] = Double.doubleToRawLongBits(squaredHashes);
    }

    void load(long[] words, int at) {
        millis = Double.longBitsToDouble(words[at]);
        hashes = Double.longBitsToDouble(words[at + 1]);
        squaredHashes = Double.longBitsToDouble(words[at + 2]);
    }

    static void putDoubles(StateWriter out, double... values) {
        for (double value : values) {
            out.putLong(Double.doubleToLongBits(value));
        }
    }

    static double getDouble(StateReader in) {
        return Double.longBitsToDouble(in.getLong());
    }

    double millis() {
        return millis;
    }

    double hashesPerMilli() {
        return millis > 0 ? hashes / millis : 0;
    }

    /** Returns the work per share, weighted by work: under mixed difficulties, the large shares decide the variance. */
    double shareHashes() {
        return hashes > 0 ? squaredHashes / hashes : 0;
    }

    /** Returns how many equal shares would measure the hashrate as precisely. */
    double shares() {
        return squaredHashes > 0 ? hashes * hashes / squaredHashes : 0;
    }
}
