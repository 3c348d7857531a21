package io.otedama.host;

import io.otedama.ledger.AccountTable;
import io.otedama.spi.Admission;
import io.otedama.spi.Admission.Admitted;
import io.otedama.spi.MinerAuthenticator;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps the names of the pool's own accounts from miners, on its own chain and on any that is mined along, now or later. */
public record OwnAccounts(MinerAuthenticator host) implements MinerAuthenticator {
    /** As {@link io.otedama.spi.MergedName} has accounts in the name of a worker. */
    private static final Pattern MERGED_ACCOUNT = Pattern.compile("\\.[^.=]+=([^.]*)");

    @Override
    public Admission admit(String user, String password) {
        Admission answer = host.admit(user, password);
        if (!(answer instanceof Admitted admitted)) {
            return answer;
        }
        Stream<String> merged = MERGED_ACCOUNT
                .matcher(Objects.requireNonNullElse(admitted.worker(), user))
                .results()
                .map(found -> found.group(1));
        return Stream.concat(Stream.of(admitted.owner().account()), merged)
                .filter(AccountTable::isOwn)
                .findFirst()
                .<Admission>map(name ->
                        Admission.refused("'" + name + "' is an account of the pool itself: choose another name"))
                .orElse(answer);
    }

    @Override
    public int maxNameChars() {
        return host.maxNameChars();
    }
}
