package io.otedama.spi;

import io.otedama.annotation.Internal;

/** The types of journal record. Each has a stored numeric code, which is never reused. */
@Internal
public enum RecordType {
    BOOT(1),
    WORKER(2),
    JOB(3),
    SHARE(4),
    BLOCK(5),
    SPLIT(6),
    PAYMENT_INTENT(7),
    PAYMENT_STATUS(8),
    CONFIG(9),
    CORRECTION(10),
    SNAPSHOT(11),
    JOIN(13),
    PAYMENT_NOTE(14),
    MERGED(15),
    TARGET(16),
    BEST_SHARE(17),
    WEIGHING(18),
    REVERSAL(19),
    WITHDRAWAL(20),
    EARNINGS(21),
    RECEIPT(22),
    ASSIGNMENT(23),
    OVERPAYMENT(24),
    WRITE_OFF(25),
    PAYOUT_SCRIPT(26),
    ACCOUNT(27),
    TRANSFER(28),
    SETTLEMENT(29),
    REGION_BATCH(30),
    REGION_NOTE(31),
    FUNDS(32),
    DIFFICULTY_PIN(33),
    BAN_DECISION(34),
    CREDENTIAL(35),
    RECONCILIATION(36),
    OPENING_BALANCES(37),
    WORKER_MARK(38);

    private static final RecordType[] BY_CODE = new RecordType[values()[values().length - 1].code + 1];

    static {
        for (RecordType type : values()) {
            BY_CODE[type.code] = type;
        }
    }

    private final int code;

    RecordType(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /**
     * Returns the type with a stored code.
     *
     * @throws IllegalArgumentException if the code is unknown
     */
    public static RecordType of(int code) {
        RecordType type = code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
        if (type == null) {
            throw new IllegalArgumentException("unknown record type " + code);
        }
        return type;
    }
}
