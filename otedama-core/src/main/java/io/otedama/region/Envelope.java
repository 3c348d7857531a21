package io.otedama.region;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.Sha256;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.RegionTransport;
import java.nio.BufferUnderflowException;
import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The signed form of a message: its direction (4 bytes), the protocol version (4), the regional server's name, the
 * content, and an Ed25519 signature of the SHA-256 hash of all that. Hashing first uses the CPU's SHA instructions.
 */
enum Envelope {
    TO_MAIN(0x5352544f), // "OTRS"
    TO_SERVER(0x4d52544f); // "OTRM"

    /** A reader ignores bytes after the fields that it knows, so a field is added at the end without a new version. */
    private static final int VERSION = 1;

    private final int magic;

    Envelope(int magic) {
        this.magic = magic;
    }

    byte[] seal(String server, SigningKey key, Consumer<StateWriter> content) {
        StateWriter out = new StateWriter().putInt(magic).putInt(VERSION).putText(server);
        content.accept(out);
        byte[] signed = out.toBytes();
        return ByteArrays.concat(signed, key.sign(Sha256.of(signed)));
    }

    /**
     * Verifies a message, and then decodes its content.
     *
     * @param keys returns the sender's key for a server name, or null if the name is unknown
     * @throws RejectedMessageException if anything is wrong with it
     */
    <T> T open(
            byte[] message, Function<String, @Nullable VerifyingKey> keys, BiFunction<String, StateReader, T> content) {
        require(
                message.length <= RegionTransport.MAX_MESSAGE_BYTES,
                "a message of " + message.length + " bytes exceeds the limit");
        require(message.length > VerifyingKey.SIGNATURE_BYTES, "a message is too short");
        byte[] signed = Arrays.copyOf(message, message.length - VerifyingKey.SIGNATURE_BYTES);
        String subject = "a message";
        try {
            StateReader in = new StateReader(signed);
            require(in.getInt() == magic, "a message comes from another application");
            int version = in.getInt();
            String server = in.getText();
            require(ServerConfig.isName(server), "a message has no valid server name");
            subject = (this == TO_MAIN ? "a message from " : "a reply to ") + server;
            require(version == VERSION, subject + " has protocol version " + version + " instead of " + VERSION);
            VerifyingKey key = keys.apply(server);
            if (key == null) {
                throw new RejectedMessageException(subject + " names a server that is not in the settings");
            }
            require(
                    key.verifies(Sha256.of(signed), Arrays.copyOfRange(message, signed.length, message.length)),
                    subject + " is not signed with the configured key");
            return content.apply(server, in);
        } catch (IllegalStateException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | BufferUnderflowException
                | ArithmeticException
                | ConfigurationException e) {
            throw new RejectedMessageException(subject + " is malformed: " + printable(e.toString()));
        }
    }

    /** Returns another host's text in a form that is safe to log and display. */
    static String printable(String text) {
        return text.substring(0, Math.min(text.length(), 200)).replaceAll("[^ -~]", "?");
    }

    private static void require(boolean condition, String reason) {
        if (!condition) {
            throw new RejectedMessageException(reason);
        }
    }
}
