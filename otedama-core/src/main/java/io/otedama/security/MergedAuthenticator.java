package io.otedama.security;

import io.otedama.account.AccountDirectory;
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
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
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
    private final MinerAuthenticator primary;
    private final Map<String, Network> chains;
    private final boolean optionsOnly;
    private final AccountDirectory registered;

    /**
     * Creates a wrapper for passwords that may hold secrets.
     *
     * @param primary the authenticator for the primary chain
     * @param chains the merge-mined chains by ticker
     */
    public MergedAuthenticator(MinerAuthenticator primary, Map<String, Network> chains) {
        this(primary, chains, false);
    }

    /**
     * Creates a wrapper.
     *
     * @param primary the authenticator for the primary chain
     * @param chains the merge-mined chains by ticker; may be empty
     * @param optionsOnly whether passwords hold only options and no secrets for the primary authenticator; if so, miners
     *     are warned about options that are not understood
     */
    public MergedAuthenticator(MinerAuthenticator primary, Map<String, Network> chains, boolean optionsOnly) {
        this(primary, chains, optionsOnly, AccountDirectory.EMPTY);
    }

    /**
     * Creates a wrapper for a pool with customer accounts.
     *
     * @param registered the accounts that earn every coin under their names. Their logins cannot give addresses, or
     *     whoever configures a customer's ASIC could take its merged coins
     */
    public MergedAuthenticator(
            MinerAuthenticator primary, Map<String, Network> chains, boolean optionsOnly, AccountDirectory registered) {
        this.registered = registered;
        this.primary = primary;
        this.chains = new LinkedHashMap<>(chains);
        this.optionsOnly = optionsOnly;
    }

    /**
     * Returns the maximum length of a user name, which leaves room for merged-mining addresses if there are merge-mined
     * chains.
     */
    @Override
    public int maxNameChars() {
        return chains.isEmpty() ? primary.maxNameChars() : MergedName.MAX_CHARS;
    }

    @Override
    public Admission admit(String user, String password) {
        MergedAddresses addresses = new MergedAddresses();
        String name = addresses.readName(user);
        if (name.length() > primary.maxNameChars()) {
            return Admission.refused("user name, not counting merged-mining addresses, must have at most "
                    + primary.maxNameChars() + " characters");
        }
        for (String ticker : chains.keySet()) {
            if (name.contains("." + ticker + "=")) {
                return Admission.refused("user name has " + ticker + "= in a form that is not understood: write "
                        + ticker + "=ADDRESS once");
            }
        }
        Admission admission = primary.admit(name, password);
        if (!(admission instanceof Admitted admitted)) {
            return admission;
        }
        addresses.readPassword(password);
        String worker = admitted.worker() == null ? name : admitted.worker();
        return registered.isRegisteredName(admitted.owner().account())
                ? withoutAddresses(admitted, worker, addresses)
                : withAddresses(admitted, worker, addresses);
    }

    private Admission withoutAddresses(Admitted admitted, String worker, MergedAddresses addresses) {
        String ignoredWarning = addresses.byTicker.isEmpty() && addresses.ambiguityError.isEmpty()
                ? ""
                : "merged-mining addresses are ignored: your account earns every coin";
        String unrecognisedWarning =
                optionsOnly ? PasswordList.remark(addresses.unknown, List.of()) : admitted.remark();
        return Admission.admitted(admitted.owner(), worker, PasswordList.join(unrecognisedWarning, ignoredWarning));
    }

    /** Returns the index at which a user name's account ends. A registered name may have parts that resemble addresses. */
    private int accountEnd(String user) {
        String account = MinerAuthenticator.accountOf(user);
        return registered.isOpenName(account.strip().toLowerCase(Locale.ROOT))
                ? account.length()
                : WorkerNames.accountEnd(user);
    }

    private Admission withAddresses(Admitted admitted, String name, MergedAddresses addresses) {
        if (!addresses.ambiguityError.isEmpty()) {
            return Admission.refused(addresses.ambiguityError);
        }
        Map<String, String> accounts = new LinkedHashMap<>();
        for (Map.Entry<String, Network> chain : chains.entrySet()) {
            String text = addresses.byTicker.getOrDefault(chain.getKey(), "");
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
        String unrecognisedWarning =
                optionsOnly ? PasswordList.remark(addresses.unknown, chains.keySet()) : admitted.remark();
        if (chains.isEmpty()) {
            return Admission.admitted(admitted.owner(), worker, unrecognisedWarning);
        }
        String remark = PasswordList.join(unrecognisedWarning, duplicateAddressWarning(addresses, worker));
        return Admission.admitted(admitted.owner(), worker, PasswordList.join(remark, missingAddressWarning(worker)));
    }

    /**
     * Returns a warning that states which address is paid for each coin that was given several; empty if there is no
     * such coin.
     */
    private String duplicateAddressWarning(MergedAddresses addresses, String worker) {
        return chains.keySet().stream()
                .filter(ticker -> addresses.duplicateTickers.contains(ticker)
                        && !MergedName.account(worker, ticker).isEmpty())
                .map(ticker -> "you name several addresses for " + ticker + ": only "
                        + MergedName.account(worker, ticker) + " is paid")
                .reduce("", PasswordList::join);
    }

    /**
     * Returns a warning that lists the coins for which the worker has no address, and how to add one; empty if it has
     * an address for all.
     */
    private String missingAddressWarning(String worker) {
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
        /** The minimum length of an address. */
        private static final int MIN_CHARS = 25;

        /**
         * Matches what may follow the account in a user name: a key with its value, or a word that is long enough to be
         * an address.
         */
        private static final Pattern NAME_SUFFIX =
                Pattern.compile("[^A-Za-z0-9](?:([A-Za-z][A-Za-z0-9-]*)[=:]([A-Za-z0-9]*)" + "|([A-Za-z0-9]{"
                        + MIN_CHARS + ",}))(?![A-Za-z0-9])");

        /** The addresses found, by ticker. */
        private final Map<String, String> byTicker = new HashMap<>();

        /** The keys and addresses that were not recognised. */
        private final TreeSet<String> unknown = new TreeSet<>();

        /** The tickers for which a later address replaced a different one. */
        private final Set<String> duplicateTickers = new TreeSet<>();

        /** The error for an address that could belong to several chains; empty if there is none. */
        private String ambiguityError = "";

        /** Extracts the addresses from a user name, and returns the rest of the name. */
        String readName(String user) {
            Matcher parts = NAME_SUFFIX.matcher(user).region(accountEnd(user), user.length());
            StringBuilder rest = new StringBuilder();
            while (parts.find()) {
                String bareAddress = parts.group(3);
                boolean consumed = bareAddress == null
                        ? consume(parts.group(1), parts.group(2), MIN_CHARS)
                        : consume(bareAddress, true);
                parts.appendReplacement(rest, consumed ? "" : Matcher.quoteReplacement(parts.group()));
            }
            return parts.appendTail(rest).toString();
        }

        /** Extracts the addresses from a password. They override those in the user name. */
        void readPassword(String password) {
            String searched = PasswordList.searched(password).text();
            // Do not guess at addresses if the password may be a secret.
            PasswordList.words(searched).forEach(word -> consume(word, optionsOnly));
            PasswordList.read(searched).forEach(option -> consume(option.getKey(), option.getValue(), 1));
        }

        /**
         * Records a {@code key=value} option, and returns whether its key names a merge-mined chain.
         *
         * @param minValueChars the minimum length of a value for which an unknown key is reported as an unrecognised option
         */
        private boolean consume(String key, String value, int minValueChars) {
            String ticker = resolveTicker(key);
            if (ticker != null) {
                putAddress(ticker, value);
            } else if (value.length() >= minValueChars && PasswordList.isOtherWish(key, value)) {
                unknown.add(key + "=");
            }
            return ticker != null;
        }

        /**
         * Assigns a bare address to the one chain on which it is valid or, if {@code guess} is set, to the chain that
         * it was probably meant for. Returns whether any chain matched.
         */
        private boolean consume(String word, boolean guess) {
            if (word.length() < MIN_CHARS) {
                return false;
            }
            Predicate<Network> isValid = Address.validityOf(word);
            List<String> candidates = matchingTickers(isValid);
            if (candidates.isEmpty() && guess) {
                candidates = matchingTickers(chain -> Address.isMeantFor(word, chain));
            }
            if (candidates.size() > 1) {
                ambiguityError = word + " can be an address on several chains: write "
                        + candidates.stream().map(ticker -> ticker + "=" + word).collect(Collectors.joining(" or "));
            } else if (candidates.size() == 1) {
                putAddress(candidates.get(0), word);
            } else if (optionsOnly && Network.known().stream().anyMatch(isValid)) {
                unknown.add(word);
            }
            return !candidates.isEmpty();
        }

        private void putAddress(String ticker, String address) {
            String previous = byTicker.put(ticker, address);
            if (previous != null && !previous.isEmpty() && !previous.equalsIgnoreCase(address)) {
                duplicateTickers.add(ticker);
            }
        }

        private List<String> matchingTickers(Predicate<Network> test) {
            return chains.entrySet().stream()
                    .filter(chain -> test.test(chain.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
        }

        /** Returns the ticker of the chain with the given ticker or name, ignoring case, or null if there is none. */
        private @Nullable String resolveTicker(String name) {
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
