package io.otedama.operator;

import io.otedama.account.RegisteredAccount;
import io.otedama.spi.AccountRecord;
import java.util.List;

/**
 * An account as it is stored after a change.
 *
 * @param isChanged false if the stored account already had these settings, so that nothing is written
 * @param changedPayTo see {@link AccountRecord#changedPayTo()}
 */
public record AccountOutcome(RegisteredAccount account, boolean isChanged, List<String> changedPayTo) {}
