package io.otedama.pool.signer.command;

import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.BoundedFile;
import io.otedama.pool.input.TypedPath;
import io.otedama.security.RepeatLog;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the arguments of {@code signer allow}: {@code ADDRESS=AMOUNT} in base units, or {@code @FILE} with such pairs. It
 * skips no line but a comment, and guesses no unit, because an allowance cannot be taken back.
 */
final class AllowanceList {
    private static final String FORM =
            "Write ADDRESS=AMOUNT, with base units in digits alone, and put # before any other line of a file";
    private static final int MAX_FILE_BYTES = 16 * BoundedFile.MIB;

    /** A word between the separators and quotes of a list or a spreadsheet's export. */
    private static final Pattern WORD = Pattern.compile("[^=,;|\"'\\s\\h\\p{Cf}\\x1a]+");

    private static final Pattern AMOUNT = Pattern.compile("0*[1-9][0-9]{0,17}");

    private final Network chain;
    private final Map<String, Map.Entry<Address, Long>> byScript = new LinkedHashMap<>();

    private AllowanceList(Network chain) {
        this.chain = chain;
    }

    /** @throws ConfigurationException naming the first argument or line that is invalid */
    static List<Map.Entry<Address, Long>> parse(List<String> arguments, Network chain) {
        AllowanceList list = new AllowanceList(chain);
        for (String argument : arguments) {
            int before = list.byScript.size();
            if (argument.startsWith("@")) {
                Iterator<String> lines = read(argument).lines().iterator();
                for (int number = 1; lines.hasNext(); number++) {
                    list.add(argument + " line " + number, lines.next());
                }
            } else {
                list.add(RepeatLog.clean(argument), argument);
            }
            if (list.byScript.size() == before) {
                throw new ConfigurationException(argument, "names no address", FORM);
            }
        }
        return List.copyOf(list.byScript.values());
    }

    private static String read(String argument) {
        try {
            return SavedText.decode(BoundedFile.read(TypedPath.parse(argument.substring(1)), MAX_FILE_BYTES));
        } catch (BoundedFile.TooLargeException e) {
            throw new ConfigurationException(argument, e.problem(), "Split the list");
        } catch (IOException | ConfigurationException e) {
            throw new ConfigurationException(
                    argument, "cannot be read", "Put the name of a readable text file after the @");
        }
    }

    private void add(String place, String line) {
        Matcher word = WORD.matcher(line);
        while (word.find() && !word.group().startsWith("#")) {
            String written = word.group();
            if (!word.find() || !AMOUNT.matcher(word.group()).matches()) {
                throw new ConfigurationException(
                        place,
                        "'" + RepeatLog.clean(line) + "' is not an address with a whole amount above zero",
                        FORM);
            }
            Address address = Address.ofSetting(place, written, chain);
            if (byScript.put(Hex.encode(address.script()), Map.entry(address, Long.parseLong(word.group()))) != null) {
                throw new ConfigurationException(place, "repeats " + address, "Write the sum of its amounts once");
            }
        }
    }
}
