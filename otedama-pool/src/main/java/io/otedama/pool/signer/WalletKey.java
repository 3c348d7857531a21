package io.otedama.pool.signer;

import static io.otedama.operation.Operation.SIGNER_INIT;

import io.otedama.chain.Hex;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.ByteArrays;
import io.otedama.pool.tls.KeyAuthority;
import io.otedama.security.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The secret that a signer shares with its pool. Each side issues its TLS certificate from it, and trusts no other. It
 * permits requests to the signer, and is not a key of the wallet's coins. Immutable.
 */
public final class WalletKey {
    private static final String SETTING = "walletKey";
    private static final String COPY =
            "Copy wallet.key, which " + SIGNER_INIT.mention() + " creates in the signer's data directory";
    private static final int BYTES = 32;
    private static final int MAX_FILE_BYTES = 1_024;
    private static final Pattern KEY = Pattern.compile("[\\s\\h\"']*(\\p{XDigit}{" + 2 * BYTES + "})[\\s\\h\"']*");

    private final byte[] secret;

    private WalletKey(byte[] secret) {
        this.secret = secret;
    }

    /**
     * Writes a random key to a new file that only its owner can read.
     *
     * @throws PoolException if the file exists or cannot be written
     */
    public static WalletKey create(Path file) {
        byte[] secret = ByteArrays.random(new SecureRandom(), BYTES);
        try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            SecretFile.create(file, (Hex.encode(secret) + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new PoolException("the wallet key " + file + " cannot be created: " + e + ". Check its directory", e);
        }
        return new WalletKey(secret);
    }

    /**
     * Reads a key file.
     *
     * @throws ConfigurationException if it is missing, holds anything else, or other users can read it
     */
    public static WalletKey read(Path file) {
        Matcher key = KEY.matcher(SavedText.decode(content(file)));
        if (!key.matches()) {
            throw new ConfigurationException(
                    SETTING,
                    file + " is not a wallet key, which is one line of " + 2 * BYTES + " hexadecimal digits",
                    COPY);
        }
        return new WalletKey(Hex.decode(key.group(1).toLowerCase(Locale.ROOT)));
    }

    private static byte[] content(Path file) {
        if (Files.isDirectory(file)) {
            throw new ConfigurationException(SETTING, file + " is a directory", COPY);
        }
        try {
            return SecretFile.read(file, "wallet key", MAX_FILE_BYTES);
        } catch (NoSuchFileException e) {
            // Someone may have written the key itself in place of its file.
            String name =
                    KEY.matcher(String.valueOf(file.getFileName())).matches() ? "names a file that" : file.toString();
            throw new ConfigurationException(SETTING, name + " does not exist", COPY);
        } catch (IOException e) {
            throw new ConfigurationException(
                    SETTING, file + " cannot be read: " + e, "Make the user who runs this command its owner");
        } catch (PoolException e) {
            throw new ConfigurationException(
                    SETTING, String.valueOf(e.getMessage()), "Check that this is the right file");
        }
    }

    /** Returns a context for either side, with a new certificate. A server must still demand its client's certificate. */
    public SSLContext tls() {
        KeyAuthority.Identity own = new KeyAuthority("otedama signer", secret).issue("wallet", "signer.invalid");
        try {
            char[] noPassword = {};
            KeyStore keys = emptyStore();
            keys.setKeyEntry("own", own.key(), noPassword, new Certificate[] {own.certificate()});
            KeyManagerFactory identity = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            identity.init(keys, noPassword);

            KeyStore authorities = emptyStore();
            authorities.setCertificateEntry("authority", own.authority());
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(authorities);

            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(identity.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("This Java runtime does not support TLS 1.3 with ECDSA", e);
        }
    }

    /** The store never leaves memory, so the slow key derivation of PKCS #12 would only delay each start. */
    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }
}
