package io.otedama.gateway.route;

import static io.otedama.gateway.route.BodyFields.child;
import static io.otedama.gateway.route.BodyFields.invalid;
import static io.otedama.gateway.route.BodyFields.require;
import static io.otedama.gateway.route.BodyFields.requireObject;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.account.Schedule;
import io.otedama.gateway.http.ProblemException;
import io.otedama.internal.Calls;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Applies the body of a PUT to an account's settings. Whatever the body omits keeps its value, and an unknown field is
 * an error at every depth, so that no mistake clears a setting.
 */
final class AccountPatch {
    static final String FEE = "feeBasisPoints";

    /** The fields of the body that hold settings. */
    static final List<String> FIELDS = List.of(FEE, "payouts", "schedule", "held", "closed");

    private static final Pattern TICKER = Pattern.compile("[A-Za-z0-9]{1,32}");

    private AccountPatch() {}

    /**
     * Returns the changed settings, which the pool has yet to validate.
     *
     * @throws ProblemException naming the first field that is unknown or has the wrong type
     */
    static Account apply(JsonNode body, Account stored) {
        Account account = stored;
        if (body.has(FEE)) {
            JsonNode fee = body.get(FEE);
            account = fee.isNull() ? account.withPoolFee() : account.withFee(basisPoints(FEE, fee));
        }
        if (body.has("schedule")) {
            account = account.withSchedule(schedule(body.get("schedule")));
        }
        if (body.has("held")) {
            account = account.withHeld(flag("held", body.get("held")));
        }
        if (body.has("closed")) {
            account = account.withClosed(flag("closed", body.get("closed")));
        }
        return body.has("payouts") ? withPayouts(account, body.get("payouts")) : account;
    }

    private static Schedule schedule(JsonNode node) {
        return Calls.parsed(() -> Schedule.valueOf(node.asText()))
                .orElseThrow(() -> invalid("schedule", "must be one of " + List.of(Schedule.values())));
    }

    private static Account withPayouts(Account stored, JsonNode payouts) {
        require(payouts.isObject(), "payouts", "must be an object with a ticker for each key");
        Account account = stored;
        Set<String> seen = new HashSet<>();
        for (Map.Entry<String, JsonNode> coin : payouts.properties()) {
            String ticker = coin.getKey();
            String path = child("payouts", ticker);
            require(TICKER.matcher(ticker).matches(), path, "is not a ticker");
            require(seen.add(ticker.toUpperCase(Locale.ROOT)), path, "is listed twice");
            account = account.withPayout(ticker, payout(path, coin.getValue(), stored.payout(ticker)));
        }
        return account;
    }

    private static Payout payout(String path, JsonNode node, Payout stored) {
        requireObject(path, node, List.of("payTo", "threshold"));
        return new Payout(
                node.has("payTo") ? parts(path + ".payTo", node.get("payTo")) : stored.payTo(),
                node.has("threshold") ? threshold(path + ".threshold", node.get("threshold")) : stored.threshold());
    }

    private static @Nullable Long threshold(String path, JsonNode node) {
        if (node.isNull()) {
            return null;
        }
        require(
                node.isIntegralNumber() && node.canConvertToLong(),
                path,
                "must be a whole number of base units, or null for the pool's threshold");
        return node.longValue();
    }

    private static List<Payout.Part> parts(String path, JsonNode list) {
        require(list.isArray(), path, "must be a list. An empty one removes the addresses");
        List<Payout.Part> parts = new ArrayList<>();
        for (JsonNode part : list) {
            String partPath = path + "[" + parts.size() + "]";
            requireObject(partPath, part, List.of("address", "basisPoints"));

            parts.add(new Payout.Part(
                    BodyFields.text(partPath, part, "address"),
                    basisPoints(partPath + ".basisPoints", part.path("basisPoints"))));
        }
        return parts;
    }

    private static int basisPoints(String path, JsonNode node) {
        require(
                node.isIntegralNumber() && node.canConvertToInt(),
                path,
                "must be a whole number of basis points; 100 basis points are 1 %");
        return node.intValue();
    }

    private static boolean flag(String path, JsonNode node) {
        require(node.isBoolean(), path, "must be true or false");
        return node.booleanValue();
    }
}
