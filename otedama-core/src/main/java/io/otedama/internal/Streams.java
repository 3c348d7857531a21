package io.otedama.internal;

import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Streams the elements of a JSON array or another iterable. Jackson's own {@code valueStream} needs version 2.19. */
public final class Streams {
    private Streams() {}

    public static <T> Stream<T> of(Iterable<T> elements) {
        return StreamSupport.stream(elements.spliterator(), false);
    }
}
