package io.otedama.examples.settings;

import io.otedama.chain.Network;
import io.otedama.chain.SavedText;
import io.otedama.examples.input.Problems;
import io.otedama.node.CoreNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Files of known chains that an operator has put beside the settings, as they know more than this release. */
final class NewerChains {
    /** Tells such a file from somebody's notes of the same name. */
    private static final Pattern DATED = Pattern.compile("(?m)^\\h*checked:");

    private static final Logger LOG = LoggerFactory.getLogger(NewerChains.class);

    private NewerChains() {}

    /** Reads each {@code NAME.txt}; one that is older than the built-in file changes nothing. */
    static void readBeside(Path settings, Problems problems) {
        for (Network network : Network.known()) {
            Path file = settings.resolveSibling(network.name() + ".txt");
            if (Files.isRegularFile(file) && isDated(file)) {
                problems.attempt(
                        fileAndLine -> fileAndLine, () -> CoreNode.builder().chains(file));
            }
        }
    }

    private static boolean isDated(Path file) {
        try {
            return DATED.matcher(SavedText.decode(Files.readAllBytes(file))).find();
        } catch (IOException e) {
            LOG.warn("{} cannot be read, and is left aside: {}", file, e.toString());
            return false;
        }
    }
}
