package io.otedama.pool.backup;

import java.util.Comparator;

/**
 * The name of a log object. A later object compares higher.
 *
 * @param number counts the objects of one claim from 1
 */
record LogName(Claim claim, long number) implements Comparable<LogName> {
    static final String FOLDER = "log/";
    static final String PATTERN = FOLDER + Claim.PATTERN + "/[89a-f][0-9a-f]{15}";

    static LogName of(String objectName) {
        return new LogName(Claim.of(objectName), Claim.parseInverted(objectName, objectName.lastIndexOf('/') + 1));
    }

    String objectName() {
        return FOLDER + claim.text() + "/" + Claim.inverted(number);
    }

    @Override
    public int compareTo(LogName other) {
        return Comparator.comparing(LogName::claim)
                .thenComparingLong(LogName::number)
                .compare(this, other);
    }
}
