package io.otedama.account;

import io.otedama.annotation.Internal;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A directory of registered accounts that can also list them, for the HTTP API and the commands. Thread-safe. */
@Internal
public interface AccountRegistry extends AccountDirectory {
    /** Returns the account whose watcher secret has this hash; null if there is none. */
    @Nullable
    RegisteredAccount findByWatcher(String watcherHash);

    /** Returns a live view of all accounts, in name order. */
    Collection<RegisteredAccount> all();

    /** Returns up to {@code limit} accounts whose names follow {@code after}, in name order. */
    List<RegisteredAccount> page(String after, int limit);
}
