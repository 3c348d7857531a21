package io.otedama.operator;

import io.otedama.account.Account;
import io.otedama.account.AddressChange;
import io.otedama.account.Ownership;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.Customers;
import io.otedama.activity.ActivityLog;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.error.StaleVersionException;
import io.otedama.event.PoolEvent;
import io.otedama.internal.DelayTime;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.SharedCredentials;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rules for every change of an account's settings: computes the next version of each account, and writes it. */
final class AccountChanges {
    /** How many accounts the ledger's thread looks up or stores at a time, so that shares never wait behind more. */
    private static final int BATCH = 1_000;

    private final AccountScope scope;
    private final AccountValidation validation;
    private final Customers customers;
    private final Set<String> knownNames = new HashSet<>();
    private final long nowMillis;
    private final DelayTime delayTime;
    private final boolean isRestored;
    private final boolean tracksHolds;
    private final boolean tracksEqualVersions;

    /** The journal's lists of contacts; none while a cluster node could not read the wait for a warning. */
    private final Map<String, SharedCredentials.Entry> contacts;

    /** @param names those of all accounts that will be planned */
    AccountChanges(CoinLedger ledger, List<String> names) {
        this.customers = ledger.customers();
        this.scope = ledger.accountScope();
        this.validation = new AccountValidation(scope);
        this.nowMillis = ledger.clock().epochMillis();
        this.delayTime = ledger.delayTime();
        this.isRestored = scope.isSuspendedAfterRestore();
        this.tracksHolds = ledger.gate().ask(Accounting::tracksAccess);
        this.tracksEqualVersions = ledger.gate().ask(Accounting::supportsHosting);
        this.contacts = ledger.gate()
                .ask(accounting -> accounting.tracksBlockValues()
                        ? accounting.registry().credentials().entries()
                        : Map.of());
        for (List<String> batch : batches(
                names.stream().filter(name -> customers.find(name) == null).toList())) {
            scope.coins().forEach(coin -> knownNames.addAll(coin.gate().ask(accounting -> knownTo(accounting, batch))));
        }
    }

    private static List<String> knownTo(Accounting accounting, List<String> names) {
        return names.stream()
                .filter(name -> accounting.accounts().find(name) >= 0)
                .toList();
    }

    /** Returns the stored account of a name or of an address in any spelling; a blank one at version 0 if there is none. */
    RegisteredAccount stored(String requestedName) {
        Optional<String> address = validation.asAddress(requestedName);
        String name = address.orElse(requestedName);
        RegisteredAccount existing = customers.find(name);
        return existing != null
                ? existing
                : new RegisteredAccount(Account.named(name), address.isPresent(), Map.of(), "");
    }

    /** Returns whether creating this {@link #stored} account would take over a name that the ledger already knows. */
    boolean needsAdoption(RegisteredAccount stored) {
        return stored.version() == 0 && !stored.isAddress() && knownNames.contains(stored.name());
    }

    /**
     * Returns the account as it would be stored.
     *
     * @param operatorSetsHold see {@link PutAccountsAction}
     */
    AccountOutcome plan(Account requested, boolean adopt, boolean operatorSetsHold) {
        return plan(stored(requested.name()), requested, adopt, operatorSetsHold);
    }

    /** Like {@link #plan(Account, boolean, boolean)}, for a caller that has looked up the {@link #stored} account. */
    AccountOutcome plan(RegisteredAccount stored, Account requested, boolean adopt, boolean operatorSetsHold) {
        boolean exists = stored.version() > 0;
        Account next = validation.validate(requested, stored.settings(), stored.isAddress());
        boolean wasHeld = stored.settings().held();
        boolean isSignUpHold = next.held() && !operatorSetsHold && (wasHeld ? stored.isSignUpHold() : tracksHolds);
        boolean hasSameSettings = exists && next.withVersion(stored.version()).equals(stored.settings());
        if (hasSameSettings && isSignUpHold == stored.isSignUpHold()) {
            return new AccountOutcome(stored, false, List.of());
        }
        if (!hasSameSettings && !stored.hasSettingsOf(next.version())) {
            throw new StaleVersionException(stored.name(), next.version(), stored.version());
        }
        if (wasHeld && !next.held() && !stored.isSignUpHold() && !operatorSetsHold) {
            throw new OperatorHoldException(stored.name());
        }
        boolean adopts = needsAdoption(stored);
        if (adopts && !adopt) {
            throw new ConfigurationException(
                    "name",
                    "is already in the ledger, and may have a balance",
                    "Choose another name. If this customer owns those earnings, adopt the name instead");
        }
        boolean hasHistory = exists || adopts;
        Map<String, AddressChange> changes =
                hasHistory ? AddressDelays.after(stored, next, delayTime, scope.addressDelay(), isRestored) : Map.of();
        List<String> changedPayTo = hasHistory ? AddressDelays.changedCoins(stored.settings(), next) : List.of();
        return new AccountOutcome(
                new RegisteredAccount(
                        next.withVersion(stored.version() + 1),
                        stored.isAddress(),
                        changes,
                        stored.watcherHash(),
                        isSignUpHold,
                        stored.owner().withoutRequests(changedPayTo),
                        0,
                        unwarned(stored, next, changes)),
                true,
                changedPayTo);
    }

    private Set<String> unwarned(RegisteredAccount stored, Account next, Map<String, AddressChange> pending) {
        SharedCredentials.Entry list = contacts.get(SharedCredentials.CONTACTS_PREFIX + stored.name());
        return AddressDelays.unwarned(
                stored,
                next,
                pending.keySet(),
                list != null && !list.contactIds().isEmpty());
    }

    /** Returns the next version of an account whose settings stay. It does not outdate an export, or an open form. */
    RegisteredAccount withSameSettings(
            RegisteredAccount stored, String watcherHash, Map<String, AddressChange> changes) {
        return new RegisteredAccount(
                stored.settings().withVersion(stored.version() + 1),
                stored.isAddress(),
                changes,
                watcherHash,
                stored.isSignUpHold(),
                stored.owner(),
                tracksEqualVersions ? stored.earlierEqualVersions() + 1 : 0,
                unwarned(stored, stored.settings(), changes));
    }

    /** Returns the next version of an account whose changes in these coins no longer wait for a warning. */
    RegisteredAccount warned(RegisteredAccount stored, List<String> tickers) {
        return withSameSettings(stored, stored.watcherHash(), stored.addressChanges())
                .warned(tickers);
    }

    /** Like {@link #warned}, for warnings that have been delivered. A delay that restarts is announced again, with its new end. */
    AccountOutcome afterDelivery(RegisteredAccount stored, List<String> tickers) {
        Map<String, AddressChange> changes = new HashMap<>(stored.addressChanges());
        Map<String, AddressChange> requests = new HashMap<>(stored.owner().requests());
        List<String> restarted = new ArrayList<>();
        for (String ticker : tickers) {
            AddressChange change = Objects.requireNonNull(changes.get(ticker));
            AddressChange next = AddressDelays.afterWarning(change, delayTime, scope.addressDelay(), isRestored);
            if (!next.equals(change)) {
                changes.put(ticker, next);
                requests.replace(ticker, next);
                restarted.add(ticker);
            }
        }
        Ownership owner = stored.owner();
        RegisteredAccount account = withSameSettings(stored, stored.watcherHash(), changes)
                .warned(tickers)
                .withOwner(new Ownership(owner.linkHash(), requests, owner.epochDay(), owner.changesThatDay()));
        return new AccountOutcome(account, true, restarted);
    }

    /**
     * Returns the next version of an account with another owner's link. The old link may have been stolen, so the requests
     * that were pending at the given time are cancelled. Their previous addresses are not validated again, because nothing
     * must prevent a revocation.
     */
    AccountOutcome withOwnerLink(RegisteredAccount stored, String linkHash, long pendingAtMillis) {
        return cancelRequests(stored, linkHash, pendingAtMillis, delayTime);
    }

    /**
     * Like {@link #withOwnerLink} with the same link, at a start. A delay that has ended since the pool stopped has had no effect,
     * so the previous addresses need none.
     */
    AccountOutcome withoutRequests(RegisteredAccount stored, long stoppedMillis) {
        return cancelRequests(
                stored, stored.owner().linkHash(), stoppedMillis, isRestored ? delayTime : DelayTime.of(stoppedMillis));
    }

    private AccountOutcome cancelRequests(
            RegisteredAccount stored, String linkHash, long pendingAtMillis, DelayTime changeTime) {
        Account next = stored.settings();
        for (String ticker : stored.owner().requests().keySet()) {
            next = stored.cancelRequest(next, ticker, pendingAtMillis);
        }
        List<String> cancelled = AddressDelays.changedCoins(stored.settings(), next);
        Map<String, AddressChange> changes =
                AddressDelays.after(stored, next, changeTime, scope.addressDelay(), isRestored);
        RegisteredAccount account = new RegisteredAccount(
                next.withVersion(stored.version() + 1),
                false,
                changes,
                stored.watcherHash(),
                stored.isSignUpHold(),
                Ownership.ofLink(linkHash),
                cancelled.isEmpty() ? stored.earlierEqualVersions() + 1 : 0,
                unwarned(stored, next, changes));
        return new AccountOutcome(account, true, cancelled);
    }

    /** Returns the time at which all changes are planned. */
    long nowMillis() {
        return nowMillis;
    }

    /** Writes the changed accounts and publishes their events. A failure can leave only the first ones written. */
    static void write(CoinLedger ledger, List<AccountOutcome> results) {
        List<AccountOutcome> changed =
                results.stream().filter(AccountOutcome::isChanged).toList();
        AccountHistory history = new AccountHistory(ledger);
        // The request that creates an account already shows its settings.
        String effect = changed.size() == 1 && changed.get(0).account().version() > 1
                ? history.describe(changed.get(0).account())
                : "";
        try {
            batches(changed).forEach(batch -> writeBatch(ledger, history, batch));
            ActivityLog.current().ifPresent(recording -> recording.noteEffect(effect));
        } catch (PoolException e) {
            throw changed.size() == 1
                    ? e
                    : new PoolException(
                            "the journal did not confirm all " + changed.size()
                                    + " accounts, but some of them may be stored. Check the pool's health, then repeat the request, which skips those",
                            e);
        }
    }

    private static void writeBatch(CoinLedger ledger, AccountHistory history, List<AccountOutcome> batch) {
        long now = ledger.clock().epochMillis();
        ledger.writeAll(batch.stream()
                .map(result -> AccountRecord.of(
                        now, result.account(), result.changedPayTo(), history.originOf(result.account())))
                .toList());
        batch.stream()
                .flatMap(result -> eventsOf(result, now))
                .forEach(ledger.accountScope().events());
    }

    private static Stream<PoolEvent> eventsOf(AccountOutcome result, long nowMillis) {
        RegisteredAccount account = result.account();
        return result.changedPayTo().stream()
                .map(ticker -> new PoolEvent.PayoutAddressChanged(
                        nowMillis,
                        account.name(),
                        ticker,
                        account.settings().payout(ticker).payTo().stream()
                                .map(Payout.Part::address)
                                .toList(),
                        account.pendingChange(ticker, nowMillis)
                                .map(AddressChange::effectiveMillis)
                                .orElse(nowMillis)));
    }

    static <T> List<List<T>> batches(List<T> all) {
        return IntStream.iterate(0, first -> first < all.size(), first -> first + BATCH)
                .mapToObj(first -> all.subList(first, Math.min(first + BATCH, all.size())))
                .toList();
    }
}
