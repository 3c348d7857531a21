package io.otedama.pool.demo;

import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.WholeFile;
import io.otedama.pool.settings.DataDirectory;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that the demo chain was created with. They are saved in the data directory, because a stored chain
 * can only continue with the same ones.
 *
 * @param bits the network target in compact form
 * @param maturity confirmations after which a coinbase may be spent
 */
public record DemoChainParameters(int bits, int maturity) {
    private static final String BITS = "bits";
    private static final String MATURITY = "maturity";

    /**
     * Loads the parameters of the chain in a data directory, or creates new ones and saves them there.
     *
     * @param data null to save nothing
     * @param maturity the user's choice; null for the saved value or, for a new chain, that of a real chain
     * @param newBits supplies the target of a new chain; not called for an existing one
     * @throws ConfigurationException if the directory cannot be used
     */
    public static DemoChainParameters of(@Nullable Path data, @Nullable Integer maturity, IntSupplier newBits) {
        int effectiveMaturity = maturity == null ? Network.COINBASE_MATURITY : maturity;
        if (data == null) {
            return new DemoChainParameters(newBits.getAsInt(), effectiveMaturity);
        }
        Path file = DataDirectory.CHAIN_TERMS.in(data);
        try {
            WholeFile.makeDirectory(data);
            if (Files.exists(file)) {
                DemoChainParameters saved = read(file);
                return maturity == null ? saved : new DemoChainParameters(saved.bits, maturity);
            }
            DemoChainParameters created = new DemoChainParameters(newBits.getAsInt(), effectiveMaturity);
            WholeFile.writeUnforced(
                    file, BITS + "=" + Hex.encode8(created.bits) + "\n" + MATURITY + "=" + created.maturity + "\n");
            return created;
        } catch (IOException e) {
            throw new ConfigurationException(
                    "--data",
                    data + " cannot be used: " + e,
                    "Choose a directory that this user has permission to write to");
        }
    }

    private static DemoChainParameters read(Path file) throws IOException {
        try {
            Properties properties = new Properties();
            properties.load(new StringReader(SavedText.decode(BoundedFile.readConfig(file))));
            byte[] bits = Hex.decode(properties.getProperty(BITS, ""));
            return new DemoChainParameters(
                    ByteBuffer.wrap(bits).getInt(), Integer.parseInt(properties.getProperty(MATURITY, "")));
        } catch (RuntimeException e) {
            throw new ConfigurationException(
                    "--data", file + " is damaged", "Choose another directory, or restore the file from a copy");
        }
    }
}
