package io.otedama.pool.request;

import io.otedama.internal.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/** The names that one request has in the course of its life. */
record RequestFiles(Path directory, String id) {
    private static final String REQUEST = ".request";

    static RequestFiles create(Path directory) {
        return new RequestFiles(directory, UUID.randomUUID().toString());
    }

    static boolean isRequest(String fileName) {
        return fileName.endsWith(REQUEST);
    }

    static List<RequestFiles> unclaimed(Path directory) throws IOException {
        String[] names = directory.toFile().list();
        if (names == null && Files.isDirectory(directory)) {
            throw new IOException("the directory cannot be listed");
        }
        if (names == null || names.length == 0) {
            return List.of();
        }
        return Arrays.stream(names)
                .filter(RequestFiles::isRequest)
                .map(name -> new RequestFiles(directory, name.substring(0, name.length() - REQUEST.length())))
                .toList();
    }

    /** Claims the request, and writes the response to the claimed file's content. */
    void serve(Function<Path, String> responder) throws IOException {
        if (claim()) {
            respond(() -> responder.apply(claimed()));
        }
    }

    /** Returns false if the sender has withdrawn the request. */
    boolean claim() throws IOException {
        try {
            Files.move(request(), claimed(), StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Writes the response to a claimed request, and ends the claim even if there is none. */
    void respond(Supplier<String> responder) throws IOException {
        try {
            WholeFile.writeUnforced(response(), responder.get());
        } finally {
            Files.deleteIfExists(claimed());
        }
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
