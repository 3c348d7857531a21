package io.otedama;

import io.otedama.account.Account;
import io.otedama.account.AccountDirectory;
import io.otedama.account.AccountPolicy;
import io.otedama.account.AddressChange;
import io.otedama.account.RegisteredAccount;
import io.otedama.account.Settlement;
import io.otedama.annotation.Internal;
import io.otedama.engine.PoolAccounts;
import io.otedama.error.StaleVersionException;
import io.otedama.internal.ConfigChecks;
import io.otedama.operator.ApproveAddressAction;
import io.otedama.operator.LinkKind;
import io.otedama.operator.LinkRequest;
import io.otedama.operator.LinksAction;
import io.otedama.operator.OwnerChangeAction;
import io.otedama.operator.PutAccountsAction;
import io.otedama.operator.ResumeTransfersAction;
import io.otedama.operator.SettlementAction;
import io.otedama.operator.WatcherAction;
import io.otedama.spi.SharedCredentials;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;

/**
 * The customer accounts of a running pool. Thread-safe.
 *
 * <pre>{@code
 * Account alice = pool.accounts().update("alice", account -> account
 *         .withFeePercent(3)
 *         .withPayout("BTC", Payout.to(hers, 9000).and(hosts, 1000)));
 * }</pre>
 *
 * <p>Reads are served from memory. Changes are applied in the order of the calls, and their futures complete once the
 * change is durable and in effect. Each completes on a thread of its own, so a dependent stage may wait for another
 * change, and the stages of different changes may run concurrently. A future fails with a {@link io.otedama.error.ConfigurationException} for invalid input, with a
 * {@link io.otedama.error.StaleVersionException} for an outdated version, and otherwise with a {@link
 * io.otedama.error.PoolException} that gives the reason and the remedy.
 *
 * <p>With a continuous backup, a change or a settlement succeeds only once the backup has it, which takes three round
 * trips to the target. {@link #putAll} and concurrent calls use one upload together. A hold on the account does not
 * prevent a settlement, but one that the pool has put on all its payouts does.
 *
 * <p>A transfer to a payout address counts as unpaid in the name's balance until a payment includes it, and as paid
 * once that payment is final, including any transaction fee that the payee bears. Lists of all balances show that money
 * only at the address.
 *
 * <p>Event listeners miss the changes that a command makes while the pool is stopped, and events that are still queued
 * when the process is killed.
 */
public final class Accounts {
    private final PoolAccounts accounts;

    Accounts(PoolAccounts accounts) {
        this.accounts = accounts;
    }

    /** Returns the pool's settings for accounts, such as whether miners may log in with their names. */
    public AccountPolicy policy() {
        return accounts.policy();
    }

    /** Returns the account with this name or canonical address; empty if it is not registered. */
    public Optional<Account> find(String name) {
        return registered(name).map(RegisteredAccount::settings);
    }

    /**
     * Returns a page of accounts in name order.
     *
     * @param after the last name of the previous page; empty for the first page
     */
    public List<Account> list(String after, int limit) {
        ConfigChecks.require(limit >= 0, "limit must not be negative");
        return accounts.customers().page(after, limit).stream()
                .map(RegisteredAccount::settings)
                .toList();
    }

    /** Returns the number of registered accounts. */
    public int count() {
        return accounts.customers().size();
    }

    /**
     * Returns the address changes that currently delay the account's payouts, by ticker. One whose warning has yet to reach the account's
     * {@linkplain io.otedama.account.Contacts contacts} stays here after its delay has ended.
     */
    public Map<String, AddressChange> addressChanges(String name) {
        return registered(name)
                .map(account -> account.pendingChanges(accounts.clock().epochMillis()))
                .orElse(Map.of());
    }

    /**
     * Changes an account, or creates it, and blocks until that is durable. An interrupt does not end the wait, and stays set.
     * If the account already has these settings, nothing is written, so a program can make this call at every start.
     *
     * @param change gets the stored account, or {@link Account#named} if there is none. It runs on the caller's thread, and
     *     again if someone else has changed the account meanwhile
     * @return the stored account
     * @throws IllegalArgumentException if the change returns an account with another name
     * @throws io.otedama.error.PoolException for the reasons for which {@link #put} fails, except an outdated version
     */
    public Account update(String name, UnaryOperator<Account> change) {
        Account current = find(name).orElseGet(() -> Account.named(name));
        while (true) {
            Account changed = change.apply(current);
            if (!changed.name().equals(current.name())) {
                throw new IllegalArgumentException("the change of " + name + " returned the account " + changed.name());
            }
            try {
                return put(changed.withVersion(current.version())).join();
            } catch (CompletionException e) {
                Account newer = find(name).orElse(current);
                if (!(e.getCause() instanceof StaleVersionException) || newer.version() == current.version()) {
                    throw e.getCause() instanceof RuntimeException cause ? cause : e;
                }
                current = newer;
            }
        }
    }

    /**
     * Creates an account, or replaces the version that it names. If the stored account already has these settings,
     * nothing is written, so a call whose outcome is unknown can be repeated.
     *
     * @return the stored account, with its new version
     */
    public CompletableFuture<Account> put(Account account) {
        return store(List.of(account), false).thenApply(stored -> stored.get(0));
    }

    /**
     * Like {@link #put} for up to 10,000 accounts, and much faster than one call each. If one is rejected, none is
     * written. A crash can leave only the first ones written; repeat the call then.
     */
    public CompletableFuture<List<Account>> putAll(List<Account> all) {
        return store(all, false);
    }

    /**
     * Like {@link #put}, but the new account may take over a name that the ledger already knows, with its balance. Its
     * payout addresses then take effect after the address delay.
     */
    public CompletableFuture<Account> adopt(Account account) {
        return store(List.of(account), true).thenApply(stored -> stored.get(0));
    }

    private CompletableFuture<List<Account>> store(List<Account> all, boolean adopt) {
        List<Account> copy = List.copyOf(all);
        return accounts.apply(() -> new PutAccountsAction(copy, adopt))
                .thenApply(report -> report.accounts().stream()
                        .map(result -> result.account().settings())
                        .toList());
    }

    /**
     * Records that your application has credited the customer in its own ledger. The difference from the previous total
     * moves from payable to paid, so repeated and reordered calls are harmless. It is rejected beyond the payable
     * balance, for a coin with payout addresses, and during an address delay.
     *
     * @param total the total ever settled for this account and coin, in base units
     */
    public CompletableFuture<Settlement> settle(String name, String ticker, long total) {
        return accounts.apply(ticker, () -> new SettlementAction(name, total));
    }

    /**
     * Creates the secret of a watcher link, {@code /#/watch/SECRET}, which shows one account on the dashboard. It
     * revokes the previous link and increments the account's version. The pool stores only a hash of the secret.
     */
    public CompletableFuture<String> newWatcherSecret(String name) {
        String secret = WatcherAction.newSecret();
        return accounts.apply(() -> new WatcherAction(name, WatcherAction.hash(secret)))
                .thenApply(stored -> secret);
    }

    /** Revokes the account's watcher link, if it has one. */
    public CompletableFuture<Account> revokeWatcher(String name) {
        return accounts.apply(() -> new WatcherAction(name, "")).thenApply(RegisteredAccount::settings);
    }

    /** Returns the account that a watcher secret may read; empty if the secret is unknown or revoked. */
    public Optional<Account> watchedBy(String secret) {
        return Optional.ofNullable(accounts.customers().findByWatcher(WatcherAction.hash(secret)))
                .map(RegisteredAccount::settings);
    }

    /**
     * Creates an owner's link, {@code /#/owner/SECRET}, for each of these accounts that has none. It needs {@link
     * AccountPolicy#selfService()}. The pool stores only hashes of the secrets, so if a repeated call omits an account whose
     * secret you never received, call {@link #revokeOwner} first.
     *
     * @return the new secrets by account
     */
    public CompletableFuture<Map<String, String>> newOwnerSecrets(List<String> names) {
        LinkRequest links = new LinkRequest(LinkKind.OWNER, false, false);
        LinksAction action = links.forNames(names);
        return accounts.apply(() -> action).thenApply(links::issued);
    }

    /** Revokes the account's owner's link, if it has one, and cancels the address requests that are pending. */
    public CompletableFuture<Account> revokeOwner(String name) {
        return accounts.apply(() -> LinksAction.revoking(LinkKind.OWNER, List.of(name)))
                .thenApply(report -> find(name).orElseThrow());
    }

    /** Returns the account of an owner's secret; empty if the secret is unknown or revoked. */
    public Optional<Account> ownedBy(String secret) {
        return Optional.ofNullable(accounts.customers().findByOwner(WatcherAction.hash(secret)))
                .map(RegisteredAccount::settings);
    }

    /**
     * Like {@link #put}, with the rights of an owner's link: a threshold and a schedule within the {@linkplain #policy()
     * policy's} bounds, and one payout address for each coin. That address waits for the address delay or {@link
     * #approveAddress}, and storing the previous address cancels it. A link can make 20 changes a day.
     */
    public CompletableFuture<Account> putAsOwner(String secret, Account account) {
        return accounts.applyAsOwner(new OwnerChangeAction(WatcherAction.hash(secret), account))
                .thenApply(outcome -> outcome.account().settings());
    }

    /** Ends the delay of the owner's request for exactly this address. Verify it with the customer first. */
    public CompletableFuture<Account> approveAddress(String name, String ticker, String address) {
        return accounts.apply(() -> new ApproveAddressAction(name, ticker, address))
                .thenApply(outcome -> outcome.account().settings());
    }

    /**
     * Lets the pool pay named accounts again after a restore. First repeat the account changes that the backup lacks: it
     * may list an address that has since been replaced. This revokes all owner's links, and cancels the address requests that
     * were pending in the backup.
     *
     * @return whether their payouts were suspended
     */
    public CompletableFuture<Boolean> resumeTransfers() {
        return accounts.apply(() -> new ResumeTransfersAction());
    }

    /** Returns a live view of the accounts as the journal stores them. */
    @Internal
    public AccountDirectory customers() {
        return accounts.customers();
    }

    /** Returns the API credentials that the journal stores. */
    @Internal
    public SharedCredentials credentials() {
        return accounts.credentials();
    }

    /**
     * Records that all contacts of these accounts have been warned of the address changes in these versions. A late warning
     * restarts the address delay. Blocks until that is durable.
     */
    @Internal
    public void recordWarnings(List<RegisteredAccount> described) {
        accounts.recordWarnings(described);
    }

    /** Returns an account as the journal stores it. */
    @Internal
    public Optional<RegisteredAccount> registered(String name) {
        return Optional.ofNullable(accounts.customers().find(name));
    }
}
