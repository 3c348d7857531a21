package io.otedama.security;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The addresses on other chains that one login names, as miners write them for any pool: {@code DOGE=ADDRESS}, {@code DOGE:ADDRESS} or
 * the address alone, in the password or behind the own address in the user name. What was probably meant so and is not understood is
 * told.
 */
final class MergedAddresses {
    /** No address is shorter. */
    private static final int MIN_CHARS = 25;

    /** Behind the first part of a user name: a key with what belongs to it, or a text that is long enough for an address. */
    private static final Pattern BEHIND_NAME =
            Pattern.compile("[^A-Za-z0-9](?:([A-Za-z][A-Za-z0-9-]*)[=:]([A-Za-z0-9]*)" + "|([A-Za-z0-9]{" + MIN_CHARS
                    + ",}))(?![A-Za-z0-9])");

    private final Map<String, Network> chains;
    private final boolean secret;
    private final Map<String, String> named = new HashMap<>();
    private final TreeSet<String> unknown = new TreeSet<>();
    private final Set<String> twice = new TreeSet<>();
    private String ambiguous = "";

    /**
     * @param chains by ticker
     * @param secret whether the password may be one: then nothing in it is shown, and nothing guessed
     */
    MergedAddresses(Map<String, Network> chains, boolean secret) {
        this.chains = chains;
        this.secret = secret;
    }

    /** Takes the addresses out of a user name; returns what is left of it. */
    String readName(String user) {
        Matcher parts = BEHIND_NAME.matcher(user);
        StringBuilder rest = new StringBuilder();
        while (parts.find()) {
            String alone = parts.group(3);
            boolean taken = alone == null ? take(parts.group(1), parts.group(2), MIN_CHARS) : take(alone, true);
            parts.appendReplacement(rest, taken ? "" : Matcher.quoteReplacement(parts.group()));
        }
        return parts.appendTail(rest).toString();
    }

    /** The password's word comes before that of the user name. */
    void readPassword(String password) {
        PasswordList.words(password).forEach(word -> take(word, !secret));
        PasswordList.read(password).forEach(option -> take(option.getKey(), option.getValue(), 1));
    }

    /**
     * @param wishChars length from which the value of an unknown key is a wish
     */
    private boolean take(String key, String value, int wishChars) {
        String ticker = ticker(key);
        if (ticker != null) {
            name(ticker, value);
        } else if (value.length() >= wishChars && PasswordList.isOtherWish(key, value)) {
            unknown.add(key + "=");
        }
        return ticker != null;
    }

    /** An address without a key belongs to the one chain where it is valid; else to the one that it was probably meant for. */
    private boolean take(String word, boolean guess) {
        if (word.length() < MIN_CHARS) {
            return false;
        }
        List<String> fitting = tickers(word, Address::isValid);
        if (fitting.isEmpty() && guess) {
            fitting = tickers(word, Address::isMeantFor);
        }
        if (fitting.size() > 1) {
            ambiguous = word + " can be an address on several chains: write "
                    + fitting.stream().map(ticker -> ticker + "=" + word).collect(Collectors.joining(" or "));
        } else if (fitting.size() == 1) {
            name(fitting.get(0), word);
        } else if (Address.fault(word).isEmpty()) {
            unknown.add(word);
        }
        return !fitting.isEmpty();
    }

    private void name(String ticker, String address) {
        String before = named.put(ticker, address);
        if (before != null && !before.isEmpty() && !before.equalsIgnoreCase(address)) {
            twice.add(ticker);
        }
    }

    /** Whether the address for a chain has taken the place of another one. */
    boolean hasSeveral(String ticker) {
        return twice.contains(ticker);
    }

    private List<String> tickers(String word, BiPredicate<String, Network> test) {
        return chains.entrySet().stream()
                .filter(chain -> test.test(word, chain.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Of the chain that a miner calls by its ticker or its name, in letters of any case; null when it is none. */
    private @Nullable String ticker(String name) {
        for (Map.Entry<String, Network> chain : chains.entrySet()) {
            if (name.equalsIgnoreCase(chain.getKey())
                    || name.equalsIgnoreCase(chain.getValue().name())) {
                return chain.getKey();
            }
        }
        return null;
    }

    /** What was named for a chain; empty: nothing. */
    String address(String ticker) {
        return named.getOrDefault(ticker, "");
    }

    /** Why nobody can tell which chain an address is for; empty when all are clear. */
    String ambiguity() {
        return ambiguous;
    }

    /** What was not understood, and what can be written; empty when all was. */
    String remark() {
        return PasswordList.remark(unknown, chains.keySet());
    }
}
