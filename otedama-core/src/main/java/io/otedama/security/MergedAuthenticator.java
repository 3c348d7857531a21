package io.otedama.security;

import io.otedama.annotation.Internal;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.AddressException;
import io.otedama.spi.Admission;
import io.otedama.spi.Admission.Admitted;
import io.otedama.spi.MergedName;
import io.otedama.spi.MinerAuthenticator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets miners name addresses on chains that are mined along: {@code DOGE=ADDRESS} in the password, or as a part of the user name where
 * there is no password. They become part of the worker's name, so that nobody who mines under the same user name gets them, or gives
 * others. Any thread.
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
     * @param own who decides about the pool's own chain
     * @param chains by ticker; may be empty
     * @param wishesOnly whether passwords are no secrets and hold nothing for {@code own}: then miners are told what is not
     *     understood in them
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
        MergedAddresses wishes = new MergedAddresses(chains, !wishesOnly);
        String name = wishes.readName(user);
        if (name.length() > own.maxNameChars()) {
            return Admission.refused("user name without the addresses on other chains must have at most "
                    + own.maxNameChars() + " characters");
        }
        Optional<String> again = chains.keySet().stream()
                .filter(ticker -> name.contains("." + ticker + "="))
                .findFirst();
        if (again.isPresent()) {
            return Admission.refused("user name has " + again.get() + "= in a form that is not understood: write "
                    + again.get() + "=ADDRESS once");
        }
        Admission answer = own.admit(name, password);
        if (!(answer instanceof Admitted admitted)) {
            return answer;
        }
        wishes.readPassword(password);
        return withAddresses(admitted, admitted.worker() == null ? name : admitted.worker(), wishes);
    }

    private Admission withAddresses(Admitted admitted, String name, MergedAddresses wishes) {
        if (!wishes.ambiguity().isEmpty()) {
            return Admission.refused(wishes.ambiguity());
        }
        Map<String, String> accounts = new LinkedHashMap<>();
        for (Map.Entry<String, Network> chain : chains.entrySet()) {
            String text = wishes.address(chain.getKey());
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
            return Admission.refused("user name and the addresses on other chains take more than "
                    + MergedName.MAX_CHARS + " characters: use a shorter worker name");
        }
        String remark = PasswordList.join(wishesOnly ? wishes.remark() : admitted.remark(), several(wishes, worker));
        return Admission.admitted(admitted.owner(), worker, PasswordList.join(remark, unpaid(worker)));
    }

    /** Which address is paid where several were named; empty when there is no such coin. */
    private String several(MergedAddresses wishes, String worker) {
        return chains.keySet().stream()
                .filter(ticker -> wishes.hasSeveral(ticker)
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
                : "you have no address for " + String.join(", ", tickers) + " and are not paid any: write "
                        + tickers.get(0) + "=ADDRESS into the password or the user name";
    }
}
