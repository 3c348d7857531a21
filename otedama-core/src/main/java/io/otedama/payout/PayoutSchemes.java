package io.otedama.payout;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.Providers;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds payout schemes by name, among the built-in ones and the plug-ins on the class path or module path.
 * Thread-safe.
 */
public final class PayoutSchemes {
    /** The setting that a message about a scheme names. */
    private static final String KEY = "payout";

    private static final List<PayoutScheme> BUILT_IN =
            List.of(new SoloScheme(), new PropScheme(), new PplnsScheme(), new TidesScheme(), new PpsScheme());

    private PayoutSchemes() {}

    /** Returns the names of the built-in schemes. */
    public static List<String> builtIn() {
        return BUILT_IN.stream().map(PayoutScheme::name).toList();
    }

    /**
     * @throws ConfigurationException when there is none of that name, which lists those there are, or more than one
     */
    public static PayoutScheme byName(String name) {
        return byName(name, everyone());
    }

    static PayoutScheme byName(String name, List<PayoutScheme> everyone) {
        return Providers.named(
                KEY,
                name,
                everyone,
                PayoutScheme::name,
                known -> new ConfigurationException(
                        KEY,
                        "there is no payout scheme \"" + name + "\"",
                        "Give one of " + known + "; if it is a plug-in, perhaps for earlier shares in the journal, "
                                + Providers.REMEDY));
    }

    /**
     * Returns all available schemes by name.
     *
     * @throws ConfigurationException when a plug-in cannot be loaded
     */
    public static SortedMap<String, PayoutScheme> all() {
        TreeMap<String, PayoutScheme> all = new TreeMap<>();
        everyone().forEach(one -> all.putIfAbsent(one.name(), one));
        return all;
    }

    /** The built-in ones first. */
    private static List<PayoutScheme> everyone() {
        List<PayoutScheme> all = new ArrayList<>(BUILT_IN);
        all.addAll(Providers.load(PayoutScheme.class, PayoutScheme.class.getClassLoader(), KEY));
        return all;
    }
}
