package io.otedama.host;

import io.otedama.ledger.AccountTable;
import io.otedama.spi.Admission;
import io.otedama.spi.Admission.Admitted;
import io.otedama.spi.MinerAuthenticator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An authenticator wrapper that rejects logins under the pool's reserved account names, such as {@code pool:fee}, for
 * the primary coin and any current or future merge-mined coin.
 */
public final class OwnAccounts implements MinerAuthenticator {
    /** Matches the accounts in a worker name, in the format of {@link io.otedama.spi.MergedName}. */
    private static final Pattern MERGED_ACCOUNT = Pattern.compile("\\.[^.=]+=([^.]*)");

    private final MinerAuthenticator delegate;
    private final List<String> earningsAccounts;

    public OwnAccounts(MinerAuthenticator delegate) {
        this(delegate, List.of());
    }

    /** @param earningsAccounts the addresses that upstream pools pay to, which are reserved as well */
    public OwnAccounts(MinerAuthenticator delegate, List<String> earningsAccounts) {
        this.delegate = delegate;
        this.earningsAccounts = List.copyOf(earningsAccounts);
    }

    @Override
    public Admission admit(String user, String password) {
        Admission admission = delegate.admit(user, password);
        if (!(admission instanceof Admitted admitted)) {
            return admission;
        }
        Stream<String> merged = MERGED_ACCOUNT
                .matcher(Objects.requireNonNullElse(admitted.worker(), user))
                .results()
                .map(match -> match.group(1));
        return Stream.concat(Stream.of(admitted.owner().account()), merged)
                .filter(name ->
                        AccountTable.isOwn(name) || earningsAccounts.stream().anyMatch(name::equalsIgnoreCase))
                .findFirst()
                .<Admission>map(name ->
                        Admission.refused("'" + name + "' is a reserved account of the pool: choose another name"))
                .orElse(admission);
    }

    @Override
    public int maxNameChars() {
        return delegate.maxNameChars();
    }
}
