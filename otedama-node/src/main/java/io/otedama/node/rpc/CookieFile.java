package io.otedama.node.rpc;

import io.otedama.chain.SavedText;
import io.otedama.error.NodeException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Credentials from the {@code .cookie} file that a daemon rewrites at each start, with one line {@code
 * user:password}. The file is read on first use and again whenever the daemon rejects the credentials.
 */
final class CookieFile implements Credentials {
    /** A cookie is about 75 bytes, so a file above this limit is not one. */
    static final int MAX_BYTES = 4096;

    private static final String PATH_REMEDY = "Give the path of the .cookie file in the node's data directory";

    private final Path path;
    private volatile @Nullable String authorization;

    CookieFile(Path path) {
        this.path = path;
    }

    @Override
    public String authorization() {
        String cached = authorization;
        return cached != null ? cached : read();
    }

    @Override
    public boolean refresh(String rejected) {
        String cached = authorization;
        boolean alreadyRefreshed = cached != null && !cached.equals(rejected);
        return alreadyRefreshed || !read().equals(rejected);
    }

    private String read() {
        String line;
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new NodeException(
                        "the cookie file " + path + " is larger than " + MAX_BYTES + " bytes", PATH_REMEDY, null);
            }
            line = SavedText.decode(bytes).strip();
        } catch (NoSuchFileException e) {
            throw new NodeException(
                    "the cookie file " + path + " does not exist",
                    Outage.IS_IT_RUNNING,
                    "Start the node, which writes that file, or give the path of the .cookie file in its data"
                            + " directory",
                    e);
        } catch (IOException e) {
            throw new NodeException(
                    "the cookie file " + path + " cannot be read: "
                            + e.getClass().getSimpleName(),
                    e instanceof FileSystemException
                            ? "Give the pool's user read access (Bitcoin Core 28 or newer: rpccookieperms=group), or "
                                    + "use rpcauth"
                            : PATH_REMEDY,
                    e);
        }
        if (line.indexOf(':') < 1 || line.indexOf('\n') >= 0) {
            throw new NodeException(
                    "the cookie file " + path + " is not one line of the form user:password", PATH_REMEDY, null);
        }
        String value = UserPassword.basicAuthorization(line);
        authorization = value;
        return value;
    }

    @Override
    public String toString() {
        return "cookie file " + path;
    }
}
