package io.otedama.gateway.notify;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.otedama.gateway.notify.News.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * News of one kind that become one message, however many they are.
 *
 * @param newest the last few of them, oldest first
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record Digest(Kind kind, long count, List<News> newest) {
    Digest {
        newest = List.copyOf(newest);
    }

    static Digest of(News news) {
        return new Digest(news.kind(), 1, List.of(news));
    }

    Digest with(News news) {
        List<News> all = new ArrayList<>(newest);
        all.add(news);
        return new Digest(kind, count + 1, all.subList(Math.max(0, all.size() - kind.shown()), all.size()));
    }

    /** What has come since another state of the same digest; its count is 0 when nothing has. */
    Digest since(Digest earlier) {
        long more = count - earlier.count;
        return new Digest(kind, more, newest.subList((int) Math.max(0, newest.size() - more), newest.size()));
    }

    String title() {
        return kind.title(count);
    }

    /** A line for each that is told in full. */
    String text() {
        String lines = newest.stream().map(News::text).collect(Collectors.joining("\n"));
        return count > newest.size() ? "the latest:\n" + lines : lines;
    }
}
