package io.otedama.operator;

import io.otedama.account.AccountDirectory;
import io.otedama.account.RegisteredAccount;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The secrets for a {@link LinksAction}. They stay with the caller, so that only their hashes reach the pool. */
public final class NewLinks {
    private final LinkKind kind;
    private final Map<String, String> secrets = new TreeMap<>();

    public NewLinks(LinkKind kind, List<String> names) {
        this.kind = kind;
        names.forEach(name -> secrets.put(name, WatcherAction.newSecret()));
    }

    /** Returns the accounts that "all customers" stands for: the names that are not closed. */
    public static List<String> allCustomers(AccountDirectory accounts) {
        return accounts.all().stream().map(RegisteredAccount::name).filter(accounts::isOpenName).toList();
    }

    /** @param replace see {@link LinksAction} */
    public LinksAction action(boolean replace) {
        Map<String, String> hashes = new TreeMap<>(secrets);
        hashes.replaceAll((name, secret) -> WatcherAction.hash(secret));
        return new LinksAction(kind, hashes, replace);
    }

    /** Returns the secrets that the action has put into effect, in name order. */
    public Map<String, String> issued(LinksAction.Report report) {
        Map<String, String> issued = new TreeMap<>(secrets);
        issued.keySet().retainAll(new HashSet<>(report.changed()));
        return issued;
    }
}
