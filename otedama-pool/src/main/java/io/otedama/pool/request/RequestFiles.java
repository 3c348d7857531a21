package io.otedama.pool.request;

import io.otedama.internal.Directories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** The names that one request has in the course of its life. */
record RequestFiles(Path directory, String id) {
    private static final String REQUEST = ".request";

    static RequestFiles create(Path directory) {
        return new RequestFiles(directory, UUID.randomUUID().toString());
    }

    static List<RequestFiles> unclaimed(Path directory) throws IOException {
        return Directories.list(directory, "*" + REQUEST).stream()
                .map(file -> file.getFileName().toString())
                .map(name -> new RequestFiles(directory, name.substring(0, name.length() - REQUEST.length())))
                .toList();
    }

    Path request() {
        return directory.resolve(id + REQUEST);
    }

    Path claimed() {
        return directory.resolve(id + ".claimed");
    }

    Path response() {
        return directory.resolve(id + ".response");
    }
}
