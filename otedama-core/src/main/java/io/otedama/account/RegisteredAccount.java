package io.otedama.account;

import io.otedama.annotation.Internal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * An account as the journal stores it: its settings, and the state that the pool derives for it. Immutable.
 *
 * @param isAddress whether the account's name is an address of a mined chain
 * @param addressChanges by upper-case ticker. An entry may outlive its delay
 * @param watcherHash the hash of the watcher link's secret; empty if there is no link
 * @param isSignUpHold whether a sign-up service has placed its hold, and so may lift it. A hold whose origin the journal lacks
 *     counts as the operator's
 * @param earlierEqualVersions how many versions just before this one have the same settings. A new link, for example, makes a
 *     version without changing them
 */
@Internal
public record RegisteredAccount(
        Account settings,
        boolean isAddress,
        Map<String, AddressChange> addressChanges,
        String watcherHash,
        boolean isSignUpHold,
        Ownership owner,
        int earlierEqualVersions) {

    /** Creates an account whose hold, if it has one, is the operator's. */
    public RegisteredAccount(
            Account settings, boolean isAddress, Map<String, AddressChange> addressChanges, String watcherHash) {
        this(settings, isAddress, addressChanges, watcherHash, false, Ownership.NONE, 0);
    }

    /** Copies the map. */
    public RegisteredAccount {
        addressChanges = Map.copyOf(addressChanges);
        owner = Objects.requireNonNullElse(owner, Ownership.NONE); // An older pool's report to a gateway has none.
    }

    /** Returns whether a change that is derived from the given version would overwrite no newer setting. */
    public boolean hasSettingsOf(long otherVersion) {
        return otherVersion <= version() && otherVersion >= version() - earlierEqualVersions;
    }

    /** Returns this version with another state of its owner's link. */
    public RegisteredAccount withOwner(Ownership newOwner) {
        return new RegisteredAccount(
                settings, isAddress, addressChanges, watcherHash, isSignUpHold, newOwner, earlierEqualVersions);
    }

    public String name() {
        return settings.name();
    }

    public long version() {
        return settings.version();
    }

    /** Returns the change that delays payouts in this coin at the given time, if there is one. */
    public Optional<AddressChange> pendingChange(String ticker, long nowMillis) {
        return Optional.ofNullable(addressChanges.get(ticker.toUpperCase(Locale.ROOT)))
                .filter(change -> change.isPending(nowMillis));
    }

    /** Returns the changes that delay payouts at the given time, by ticker. */
    public Map<String, AddressChange> pendingChanges(long nowMillis) {
        Map<String, AddressChange> pending = new HashMap<>(addressChanges);
        pending.values().removeIf(change -> !change.isPending(nowMillis));
        return Map.copyOf(pending);
    }
}
