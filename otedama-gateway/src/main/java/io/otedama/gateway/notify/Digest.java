package io.otedama.gateway.notify;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.otedama.gateway.notify.Notification.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Any number of notifications of one kind, combined into a single message.
 *
 * @param newest the latest few of them, oldest first
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record Digest(Kind kind, long count, List<Notification> newest) {
    Digest {
        newest = List.copyOf(newest);
    }

    static Digest of(Notification notification) {
        return new Digest(notification.kind(), 1, List.of(notification));
    }

    Digest with(Notification notification) {
        List<Notification> all = new ArrayList<>(newest);
        all.add(notification);
        return new Digest(kind, count + 1, all.subList(Math.max(0, all.size() - kind.maxListed()), all.size()));
    }

    /** Returns the notifications added since an earlier state of this digest. The count is 0 if there are none. */
    Digest since(Digest earlier) {
        long added = count - earlier.count;
        return new Digest(kind, added, newest.subList((int) Math.max(0, newest.size() - added), newest.size()));
    }

    String title() {
        return kind.title(count);
    }

    /** Returns one line for each notification that is kept in full. */
    String text() {
        String lines = newest.stream().map(Notification::text).collect(Collectors.joining("\n"));
        return count > newest.size() ? "the latest:\n" + lines : lines;
    }
}
