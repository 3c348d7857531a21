package io.otedama.gateway.route;

import io.otedama.gateway.http.Reply;
import io.otedama.gateway.view.PoolPicture;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Builds a response that reads many workers once for each snapshot, however often visitors request it. The responses are only
 * weakly reachable, so they hold no memory that the pool could need. Thread-safe.
 */
final class SharedReplies {
    private record OfPicture(PoolPicture picture, Map<String, Reply> replies) {}

    private WeakReference<OfPicture> latest = new WeakReference<>(null);

    /** @param build must give the same response to every client that may request it */
    Reply get(PoolPicture picture, String key, Supplier<Reply> build) {
        return repliesOf(picture).computeIfAbsent(key, absent -> build.get());
    }

    private synchronized Map<String, Reply> repliesOf(PoolPicture picture) {
        OfPicture current = latest.get();
        if (current == null || !current.picture.equals(picture)) {
            current = new OfPicture(picture, new ConcurrentHashMap<>());
            latest = new WeakReference<>(current);
        }
        return current.replies;
    }
}
