package io.otedama.security;

import io.otedama.annotation.Internal;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.AddressException;
import io.otedama.spi.Admission;
import io.otedama.spi.Admission.Admitted;
import io.otedama.spi.MergedName;
import io.otedama.spi.MinerAuthenticator;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
 * An authenticator wrapper that lets miners give payout addresses for merge-mined coins, as {@code DOGE=ADDRESS} in the
 * password or the user name. The addresses become part of the worker name, so another miner using the same user name
 * can neither inherit nor change them. Thread-safe.
 */
@Internal
public final class MergedAuthenticator implements MinerAuthenticator {
    private final MinerAuthenticator own;
    private final Map<String, Network> chains;
    private final boolean wishesOnly;

    /**
     * @param own who decides about the pool's own chain
     * @param chains by ticker
     */
    public MergedAuthenticator(MinerAuthenticator own, Map<String, Network> chains) {
        this(own, chains, false);
    }

    /**
     * @param own the authenticator for the primary chain
     * @param chains by ticker; may be empty
     * @param wishesOnly whether passwords hold only options and no secrets for {@code own}; if so, miners are warned
     *     about options that are not understood
     */
    public MergedAuthenticator(MinerAuthenticator own, Map<String, Network> chains, boolean wishesOnly) {
        this.own = own;
        this.chains = new LinkedHashMap<>(chains);
        this.wishesOnly = wishesOnly;
    }

    /** Addresses on other chains come on top. */
    @Override
    public int maxNameChars() {
        return chains.isEmpty() ? own.maxNameChars() : MergedName.MAX_CHARS;
    }

    @Override
    public Admission admit(String user, String password) {
        MergedAddresses wishes = new MergedAddresses();
        String name = wishes.readName(user);
        if (name.length() > own.maxNameChars()) {
            return Admission.refused("user name, not counting merged-mining addresses, must have at most "
                    + own.maxNameChars() + " characters");
        }
        for (String ticker : chains.keySet()) {
            if (name.contains("." + ticker + "=")) {
                return Admission.refused("user name has " + ticker + "= in a form that is not understood: write "
                        + ticker + "=ADDRESS once");
            }
        }
        Admission answer = own.admit(name, password);
        if (!(answer instanceof Admitted admitted)) {
            return answer;
        }
        wishes.readPassword(password);
        return withAddresses(admitted, admitted.worker() == null ? name : admitted.worker(), wishes);
    }

    private Admission withAddresses(Admitted admitted, String name, MergedAddresses wishes) {
        if (!wishes.ambiguous.isEmpty()) {
            return Admission.refused(wishes.ambiguous);
        }
        Map<String, String> accounts = new LinkedHashMap<>();
        for (Map.Entry<String, Network> chain : chains.entrySet()) {
            String text = wishes.named.getOrDefault(chain.getKey(), "");
            try {
                if (!text.isEmpty()) {
                    accounts.put(
                            chain.getKey(),
                            Address.parse(text, chain.getValue()).canonical());
                }
            } catch (AddressException e) {
                return Admission.refused(chain.getKey() + "=" + text + ": " + e.getMessage());
            }
        }
        String worker = MergedName.of(name, accounts);
        if (worker.length() > MergedName.MAX_CHARS) {
            return Admission.refused("user name and merged-mining addresses together take more than "
                    + MergedName.MAX_CHARS + " characters: use a shorter worker name");
        }
        String unclear = wishesOnly ? PasswordList.remark(wishes.unknown, chains.keySet()) : admitted.remark();
        if (chains.isEmpty()) {
            return Admission.admitted(admitted.owner(), worker, unclear);
        }
        String remark = PasswordList.join(unclear, several(wishes, worker));
        return Admission.admitted(admitted.owner(), worker, PasswordList.join(remark, unpaid(worker)));
    }

    /** Which address is paid where several were named; empty when there is no such coin. */
    private String several(MergedAddresses wishes, String worker) {
        return chains.keySet().stream()
                .filter(ticker -> wishes.twice.contains(ticker)
                        && !MergedName.account(worker, ticker).isEmpty())
                .map(ticker -> "you name several addresses for " + ticker + ": only "
                        + MergedName.account(worker, ticker) + " is paid")
                .reduce("", PasswordList::join);
    }

    /** Which coins a worker's shares do not earn, and how they would; empty when they earn all. */
    private String unpaid(String worker) {
        List<String> tickers = chains.keySet().stream()
                .filter(ticker -> MergedName.account(worker, ticker).isEmpty())
                .toList();
        return tickers.isEmpty()
                ? ""
                : "you have no address for " + String.join(", ", tickers)
                        + " and earn no merged-mining rewards there: write " + tickers.get(0)
                        + "=ADDRESS into the password or the user name";
    }

    /**
     * Parses the merged-mining addresses of one login. It accepts {@code DOGE=ADDRESS}, {@code DOGE:ADDRESS} or a bare
     * address, in the password or after the primary address in the user name, and collects what looks like one but is
     * not understood.
     */
    private final class MergedAddresses {
        /** No address is shorter. */
        private static final int MIN_CHARS = 25;

        /** Behind the first part of a user name: a key with what belongs to it, or a text that is long enough for an address. */
        private static final Pattern BEHIND_NAME =
                Pattern.compile("[^A-Za-z0-9](?:([A-Za-z][A-Za-z0-9-]*)[=:]([A-Za-z0-9]*)" + "|([A-Za-z0-9]{"
                        + MIN_CHARS + ",}))(?![A-Za-z0-9])");

        /** By ticker. */
        private final Map<String, String> named = new HashMap<>();

        /** What was not understood. */
        private final TreeSet<String> unknown = new TreeSet<>();

        /** Chains for which an address has taken the place of another one. */
        private final Set<String> twice = new TreeSet<>();

        /** Why nobody can tell which chain an address is for; empty when all are clear. */
        private String ambiguous = "";

        /** Takes the addresses out of a user name; returns what is left of it. */
        String readName(String user) {
            Matcher parts = BEHIND_NAME.matcher(user).region(WorkerNames.accountEnd(user), user.length());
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
            PasswordList.words(password).forEach(word -> take(word, wishesOnly)); // nothing is guessed in a secret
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
    }
}
