package io.otedama.pool.data;

import io.otedama.Reconciliation;
import io.otedama.Reconciliation.Edits;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.gateway.csv.SheetExport;
import io.otedama.gateway.csv.SheetImport;
import io.otedama.internal.WholeFile;
import io.otedama.pool.input.Problems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The CSV file of {@code ledger reconcile}. Errors name the option that gave it. */
final class SheetFile {
    private SheetFile() {}

    static Edits read(Path file, Network chain, Consumer<String> skipped) {
        try {
            return SheetImport.read(file, chain, skipped);
        } catch (ConfigurationException e) {
            throw Problems.renamed(e, key -> "--edits");
        }
    }

    /** Rejects an existing file, unless it is a sheet whose edits are all among those that will be written. */
    static void requireReplaceable(Path file, Edits written, Network chain) {
        if (Files.exists(file) && !(Files.isRegularFile(file) && losesNoEdits(file, written, chain))) {
            throw new ConfigurationException(
                    "--csv",
                    file + " exists, and is not a sheet without edits",
                    "To keep its edits, also give it to --edits. Otherwise name another file");
        }
    }

    private static boolean losesNoEdits(Path file, Edits written, Network chain) {
        Edits earlier;
        List<String> additions = new ArrayList<>();
        try {
            earlier = SheetImport.read(file, chain, additions::add);
        } catch (ConfigurationException notASheet) {
            return false;
        }
        if (!additions.isEmpty()) {
            throw new ConfigurationException(
                    "--csv", file + " has rows or columns of your own, which would be lost", "Name another file");
        }
        return includes(written.accounts(), earlier.accounts())
                && includes(written.transactions(), earlier.transactions())
                && includes(written.addresses(), earlier.addresses())
                && includes(written.payments(), earlier.payments());
    }

    private static <T> boolean includes(List<T> all, List<T> some) {
        return Set.copyOf(all).containsAll(some);
    }

    static void write(Path file, Reconciliation sheet, Network chain) {
        try {
            WholeFile.write(
                    file, out -> SheetExport.write(sheet, chain, Channels.newWriter(out, StandardCharsets.UTF_8)));
        } catch (IOException | UncheckedIOException e) {
            throw new ConfigurationException(
                    "--csv",
                    file + " cannot be written: " + e,
                    "Name a file in a writable directory, and close it in the spreadsheet");
        }
    }
}
