package com.example.storage;

import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The application's users, with salted password hashes. The pool asks it about every login, and lets it block. */
public final class UserTable implements MinerAuthenticator {
    private static final Logger LOG = LoggerFactory.getLogger(UserTable.class);
    private static final int ITERATIONS = 210_000;

    private final SecureRandom random = new SecureRandom();
    private final DataSource database;

    private record StoredPassword(byte[] salt, byte[] hash) {}

    public UserTable(DataSource database) throws SQLException {
        this.database = database;
        try (Connection connection = database.getConnection();
                Statement create = connection.createStatement()) {
            create.execute(
                    "CREATE TABLE IF NOT EXISTS users (name TEXT PRIMARY KEY, salt BLOB NOT NULL, hash BLOB NOT NULL)");
        }
    }

    /** Returns false if the name is taken. */
    public boolean add(String name, String password) throws SQLException {
        byte[] salt = new byte[16];
        random.nextBytes(salt);
        byte[] hash = hash(password, salt);
        try (Connection connection = database.getConnection();
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO users VALUES (?, ?, ?) ON CONFLICT DO NOTHING")) {
            insert.setString(1, name);
            insert.setBytes(2, salt);
            insert.setBytes(3, hash);
            return insert.executeUpdate() == 1;
        }
    }

    @Override
    public Admission admit(String user, String password) {
        String name = MinerAuthenticator.accountOf(user);
        try {
            return find(name)
                    .filter(stored -> MessageDigest.isEqual(stored.hash(), hash(password, stored.salt())))
                    .map(stored -> Admission.admitted(Owner.of(name)))
                    .orElse(Admission.refused("wrong name or password"));
        } catch (SQLException e) {
            LOG.warn("Cannot read the user table", e);
            return Admission.unavailable("the user database is unavailable");
        }
    }

    private Optional<StoredPassword> find(String name) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement select = connection.prepareStatement("SELECT salt, hash FROM users WHERE name = ?")) {
            select.setString(1, name);
            try (ResultSet row = select.executeQuery()) {
                return row.next()
                        ? Optional.of(new StoredPassword(row.getBytes(1), row.getBytes(2)))
                        : Optional.empty();
            }
        }
    }

    private static byte[] hash(String password, byte[] salt) {
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512")
                    .generateSecret(new PBEKeySpec(password.toCharArray(), salt, ITERATIONS, 256))
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This JDK cannot hash passwords with PBKDF2", e);
        }
    }
}
