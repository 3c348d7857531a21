package io.otedama.gateway.notify;

import io.otedama.gateway.notify.Notification.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The undelivered notifications of one recipient. Not thread-safe. */
interface Backlog {
    /** Creates the kind of backlog that the target needs, from what {@link #content} returned before a restart. */
    static Backlog of(NotifyTarget target, List<Digest> saved) {
        return target.form() == NotifyTarget.Form.EVENTS ? new EventBacklog(saved) : new DigestBacklog(saved);
    }

    void add(Notification notification);

    /** Returns the next message, provided that its kind may be sent now. */
    Optional<Digest> next(Predicate<Kind> isDue);

    /** Removes a message that {@link #next} returned. */
    void remove(Digest message);

    /** Returns the minimum time between two messages of this kind. */
    Duration interval(Kind kind);

    /** Returns how many notifications did not fit since the start. */
    long overflowed();

    List<Digest> content();
}
