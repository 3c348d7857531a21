package io.otedama.monero.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Recordings of a real daemon and wallet; the README beside them names their origin. */
public final class MoneroSamples {
    /** Three standard addresses, then subaddresses, then two integrated addresses. */
    public static final List<String> ADDRESSES = lines("addresses.txt");

    public static final String POOL = ADDRESSES.get(0);
    public static final String ALICE = ADDRESSES.get(1);
    public static final String SUBADDRESS = ADDRESSES.get(3);
    public static final String INTEGRATED = ADDRESSES.get(ADDRESSES.size() - 1);

    private MoneroSamples() {}

    public static List<String> lines(String file) {
        try (InputStream in = MoneroSamples.class.getResourceAsStream("/monero/" + file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
