package io.otedama.gateway.route;

import io.otedama.activity.ActivityEntry;
import io.otedama.activity.ActivityEntry.Outcome;
import io.otedama.activity.ActivityLog;
import io.otedama.activity.Actor;
import io.otedama.activity.Position;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Parameter;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.view.Cursor;
import io.otedama.gateway.view.Page;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The admin route that lists the activity log. */
public final class ActivityRoutes {
    private final Supplier<ActivityLog> log;

    public ActivityRoutes(Supplier<ActivityLog> log) {
        this.log = log;
    }

    public List<ApiRoute> routes() {
        return List.of(ApiRoute.get("/api/v1/admin/activity", Permission.ADMIN_READ, this::list)
                .withSummary("Lists the administrative changes that were requested of this host.")
                .withParameters(
                        Parameter.text(
                                "search", "A case-insensitive part of the actor, credential, action, details or note."),
                        Parameter.text("source", "Only changes from this source.")
                                .oneOf("KEY", "TOKEN", "COMMAND", "JAVA"),
                        Parameter.text("outcome", "Only changes with this outcome.")
                                .oneOf("DONE", "STARTED", "FAILED", "UNKNOWN"),
                        Parameter.integer("from", "The earliest time, in milliseconds since 1970."),
                        Parameter.integer("to", "The end of the period, exclusive."))
                .paginated()
                .returning("Activity", "Changes, newest first.")
                .failingWith(404, 409));
    }

    /** The API view of an entry. */
    record Item(
            String id,
            long at,
            String source,
            String actor,
            String credential,
            String action,
            String details,
            String outcome,
            String note) {
        static Item of(ActivityEntry entry) {
            return new Item(
                    entry.position().toString(),
                    entry.epochMillis(),
                    entry.actor().kind().name(),
                    entry.actor().name(),
                    entry.actor().id(),
                    entry.change().action(),
                    entry.change().details(),
                    entry.outcome().name(),
                    entry.note());
        }
    }

    private Page<Item> list(ApiRequest request) {
        String cursor = request.cursor();
        Position before = cursor == null
                ? Position.END
                : ApiRequest.page(() -> Position.parse(Cursor.parts(cursor, 1).get(0)));
        int limit = request.limit();
        List<ActivityEntry> entries = log.get().list(before, filter(request), limit + 1);
        return Page.first(
                        entries.stream(),
                        limit,
                        entry -> Cursor.of(entry.position().toString()))
                .map(Item::of);
    }

    private static Predicate<ActivityEntry> filter(ApiRequest request) {
        String search = request.text("search").orElse("").strip().toLowerCase(Locale.ROOT);
        Optional<String> source = choice(request, "source", Actor.Kind.values());
        Optional<String> outcome = choice(request, "outcome", Outcome.values());
        long from = request.number("from").orElse(Long.MIN_VALUE);
        long to = request.number("to").orElse(Long.MAX_VALUE);
        return entry -> entry.epochMillis() >= from
                && entry.epochMillis() < to
                && source.stream().allMatch(entry.actor().kind().name()::equals)
                && outcome.stream().allMatch(entry.outcome().name()::equals)
                && textsOf(entry).anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(search));
    }

    private static Optional<String> choice(ApiRequest request, String name, Enum<?>[] values) {
        return request.text(name)
                .map(given ->
                        request.choice(name, Stream.of(values).map(Enum::name).toList()));
    }

    private static Stream<String> textsOf(ActivityEntry entry) {
        return Stream.of(
                entry.actor().name(),
                entry.actor().id(),
                entry.change().action(),
                entry.change().details(),
                entry.note());
    }
}
