package io.otedama.gateway.route;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.account.Schedule;
import io.otedama.error.StaleVersionException;
import io.otedama.gateway.http.BodyShape;
import io.otedama.gateway.http.ProblemException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The body of a PUT to an account. Whatever it omits keeps its value. A setting that JSON's null resets to the pool's own is bound
 * as a node, so that this differs from omitting it.
 */
record AccountPatch(
        long version,
        @Nullable JsonNode feeBasisPoints,
        @Nullable Schedule schedule,
        @Nullable Boolean held,
        @Nullable Boolean closed,
        @Nullable Map<String, PayoutPatch> payouts,
        boolean adopt,
        boolean dryRun) {
    static final String FEE = "feeBasisPoints";

    private static final Pattern TICKER = Pattern.compile("[A-Za-z0-9]{1,32}");

    record PayoutPatch(
            @Nullable List<Payout.Part> payTo, @Nullable JsonNode threshold) {
        Payout applyTo(Payout stored) {
            List<Payout.Part> parts = payTo == null ? stored.payTo() : payTo;
            return threshold == null
                    ? new Payout(parts, stored.threshold())
                    : new Payout(parts, threshold.isNull() ? null : threshold.longValue());
        }
    }

    /** Returns the changed settings at this patch's version, which the pool has yet to validate. */
    Account applyTo(Account stored) {
        require(version >= 0, "version", "must be the version that you read, or 0 to create the account");
        Account account = stored.withVersion(version);
        if (feeBasisPoints != null) {
            require(feeBasisPoints.isNull() || feeBasisPoints.canConvertToInt(), FEE, "is out of range");
            account = feeBasisPoints.isNull() ? account.withPoolFee() : account.withFee(feeBasisPoints.intValue());
        }
        account = schedule == null ? account : account.withSchedule(schedule);
        account = held == null ? account : account.withHeld(held);
        account = closed == null ? account : account.withClosed(closed);
        account = payouts == null ? account : withPayouts(account, payouts);
        // The omitted settings were taken from the stored version, so the change must not replace a later one.
        if (version > stored.version()) {
            throw AccountRoutes.stale(new StaleVersionException(stored.name(), version, stored.version()));
        }
        return account;
    }

    private static Account withPayouts(Account stored, Map<String, PayoutPatch> payouts) {
        Account account = stored;
        Set<String> seen = new HashSet<>();
        for (Map.Entry<String, PayoutPatch> coin : payouts.entrySet()) {
            String ticker = coin.getKey();
            String path = BodyShape.child("payouts", ticker);
            require(TICKER.matcher(ticker).matches(), path, "is not a ticker");
            require(seen.add(ticker.toUpperCase(Locale.ROOT)), path, "is listed twice");
            account = account.withPayout(ticker, coin.getValue().applyTo(stored.payout(ticker)));
        }
        return account;
    }

    private static void require(boolean isValid, String path, String problem) {
        if (!isValid) {
            throw ProblemException.ofField(path, problem);
        }
    }
}
