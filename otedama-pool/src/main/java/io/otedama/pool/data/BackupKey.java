package io.otedama.pool.data;

import io.otedama.chain.Hex;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ByteArrays;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.input.EnvironmentSettings;
import io.otedama.pool.input.Section;
import io.otedama.pool.settings.BackupSettings;
import io.otedama.security.SecretFile;
import io.otedama.storage.backup.EncryptedDisk;
import io.otedama.storage.backup.KeySource;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --key} option: the encryption key of a backup, from a file or from the environment. */
final class BackupKey {
    static final String OPTION = "--key";
    private static final String FILE_DESCRIPTION = "backup key file";
    private static final int MAX_FILE_BYTES = 256;

    @Option(
            names = OPTION,
            paramLabel = "FILE",
            description = "Key file of an encrypted backup. 'backup' creates it, readable only by its owner, if it"
                    + " does not exist. Default: OTEDAMA_BACKUP_KEY or OTEDAMA_BACKUP_KEY_FILE, and backup.key"
                    + " for a continuous backup; without a key the backup is not encrypted.")
    private @Nullable Path file;

    /** Opens a directory, with encryption if a key is configured. */
    NioDisk disk(Path directory) throws IOException {
        String text = file == null ? keyFromEnvironment(System.getenv()) : read(file);
        return text == null ? new NioDisk(directory) : new EncryptedDisk(directory, () -> Hex.decode(text));
    }

    /** Returns the key in the option's file; null without the option. */
    @Nullable
    String fromOption() throws IOException {
        return file == null ? null : read(file);
    }

    private static String read(Path file) throws IOException {
        try {
            String text = SavedText.decode(SecretFile.read(file, FILE_DESCRIPTION, MAX_FILE_BYTES))
                    .strip();
            if (!BackupSettings.KEY.matcher(text).matches()) {
                throw invalidKey(OPTION, file + " holds no key");
            }
            return text;
        } catch (NoSuchFileException e) {
            throw new ConfigurationException(
                    OPTION, file + " does not exist", "Use the key that the backup was encrypted with");
        } catch (FileSystemException e) {
            throw inaccessible(file + " cannot be read", e);
        }
    }

    private static ConfigurationException inaccessible(String problem, FileSystemException failure) {
        String reason = failure instanceof NoSuchFileException
                ? "its directory does not exist"
                : Objects.requireNonNullElse(failure.getReason(), "permission denied");
        return new ConfigurationException(
                OPTION,
                problem + ": " + reason,
                "Name a file in a directory where the user " + System.getProperty("user.name")
                        + " may read and write it");
    }

    private static ConfigurationException invalidKey(String source, String problem) {
        return new ConfigurationException(
                source,
                problem,
                "A key has " + 2 * KeySource.KEY_BYTES + " hex digits. If " + OPTION
                        + " names a file that does not exist, backup generates a key there");
    }

    /** Returns the key from the environment, or null if there is none. */
    static @Nullable String keyFromEnvironment(Map<String, String> environment) {
        Section backup = EnvironmentSettings.section("backup.", Map.of(), environment, Set.of(), key -> key);
        String text = backup.text("key");
        backup.problems().throwIfAny();
        if (text != null && !BackupSettings.KEY.matcher(text).matches()) {
            throw invalidKey(backup.problems().displayKey("backup.key"), "is not a valid key");
        }
        return text;
    }

    boolean needsKeyFile() {
        return file != null && Files.notExists(file);
    }

    /**
     * Creates the key file. It must be outside the data and backup directories, or it would be lost with the pool or
     * exposed with the backup.
     */
    void createKeyFile(Path data, Path backups, CommandOutput output) throws IOException {
        Path key = Objects.requireNonNull(file);
        Path absolutePath = key.toAbsolutePath().normalize();
        if (absolutePath.startsWith(data.toAbsolutePath().normalize())
                || absolutePath.startsWith(backups.toAbsolutePath().normalize())) {
            throw new ConfigurationException(
                    OPTION, key + " is inside the data or backup directory", "Name a file in another directory");
        }
        byte[] bytes = ByteArrays.random(new SecureRandom(), KeySource.KEY_BYTES);
        try {
            SecretFile.create(key, (Hex.encode(bytes) + '\n').getBytes(StandardCharsets.US_ASCII));
        } catch (FileSystemException e) {
            throw inaccessible(absolutePath + " cannot be created", e);
        }
        output.note("otedama: created a new backup key in " + key
                + ". Keep a copy of it elsewhere; the backup cannot be restored without it");
    }
}
