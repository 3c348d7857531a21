package io.otedama.gateway.remote;

import io.otedama.account.AccountDirectory;
import io.otedama.account.Logins;
import io.otedama.account.RegisteredAccount;
import io.otedama.gateway.view.KnownAccounts;
import io.otedama.spi.QueryStore;
import io.otedama.spi.ReportStore;
import io.otedama.spi.StoredAccount;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The accounts that a pool on another host has published through {@link AccountReports}. Immutable. */
final class ReportedAccounts implements KnownAccounts, AccountDirectory {
    private final QueryStore store;
    private final String run;
    private final Logins logins;
    private final List<Part> parts;

    private record Part(
            long revision,
            Map<String, RegisteredAccount> byName,
            Map<String, RegisteredAccount> byWatcher,
            Map<String, RegisteredAccount> byOwner) {
        static final Part EMPTY = new Part(0, Map.of(), Map.of(), Map.of());

        static Part of(long revision, List<RegisteredAccount> accounts) {
            return new Part(
                    revision,
                    index(accounts, RegisteredAccount::name),
                    index(accounts, RegisteredAccount::watcherHash),
                    index(accounts, account -> account.owner().linkHash()));
        }

        private static Map<String, RegisteredAccount> index(
                List<RegisteredAccount> accounts, Function<RegisteredAccount, String> key) {
            return accounts.stream()
                    .filter(account -> !key.apply(account).isEmpty())
                    .collect(Collectors.toMap(key, account -> account));
        }
    }

    /** Creates a directory without accounts. */
    ReportedAccounts(QueryStore store) {
        this(store, "", Logins.ADDRESSES, Collections.nCopies(AccountReports.PARTS, Part.EMPTY));
    }

    private ReportedAccounts(QueryStore store, String run, Logins logins, List<Part> parts) {
        this.store = store;
        this.run = run;
        this.logins = logins;
        this.parts = parts;
    }

    /**
     * Returns the accounts as of an index, reading only the parts that have changed.
     *
     * @throws IOException if a part is missing or unreadable
     */
    ReportedAccounts updatedTo(AccountReports.Index index, ReportStore reports) throws IOException {

        List<Part> updated = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            long revision = index.revisions().get(i);
            boolean isCurrent =
                    revision == parts.get(i).revision() && index.run().equals(run);
            updated.add(isCurrent ? parts.get(i) : read(reports, i, revision));
        }
        return new ReportedAccounts(store, index.run(), index.logins(), updated);
    }

    private static Part read(ReportStore reports, int part, long revision) throws IOException {
        if (revision == 0) {
            return Part.EMPTY;
        }
        String name = AccountReports.reportName(part);
        byte[] content = reports.newest(name, 0)
                .orElseThrow(() -> new IOException("the report " + name + " is missing; restart the pool"))
                .content();
        return Part.of(
                revision, ReportFormat.read(content, AccountReports.Part.class).accounts());
    }

    @Override
    public @Nullable RegisteredAccount find(String name) {
        return parts.get(AccountReports.partOf(name)).byName().get(name);
    }

    @Override
    public @Nullable RegisteredAccount findByWatcher(String watcherHash) {
        return findByLink(Part::byWatcher, watcherHash);
    }

    @Override
    public @Nullable RegisteredAccount findByOwner(String ownerHash) {
        return findByLink(Part::byOwner, ownerHash);
    }

    private @Nullable RegisteredAccount findByLink(Function<Part, Map<String, RegisteredAccount>> index, String hash) {
        return parts.stream()
                .map(part -> index.apply(part).get(hash))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    @Override
    public Collection<RegisteredAccount> all() {
        return parts.stream()
                .flatMap(part -> part.byName().values().stream())
                .sorted(Comparator.comparing(RegisteredAccount::name))
                .toList();
    }

    @Override
    public long revision() {
        return parts.stream().mapToLong(Part::revision).sum();
    }

    @Override
    public AccountDirectory directory() {
        return this;
    }

    @Override
    public Logins logins() {
        return logins;
    }

    /** Also asks the store, whose rows can be newer than the pool's last report. */
    @Override
    public Set<String> privateAmong(Collection<String> accounts) {
        Set<String> names = new HashSet<>(KnownAccounts.super.privateAmong(accounts));
        names.addAll(
                accounts.size() == 1
                        ? registeredInCache(accounts)
                        : store.query().registeredNames(accounts));
        return names;
    }

    /** Uses the cached row that the account's page reads anyway, so that a visitor causes no further query. */
    private List<String> registeredInCache(Collection<String> accounts) {
        return accounts.stream()
                .filter(name -> store.query()
                        .account(name)
                        .filter(StoredAccount::registered)
                        .isPresent())
                .toList();
    }
}
