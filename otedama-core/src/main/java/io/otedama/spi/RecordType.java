package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.internal.UnknownRecordException;

/** The types of journal record and their traits. Each has a stored numeric code, which is never reused. */
@Internal
public enum RecordType {
    BOOT(1, Coins.ALL, Money.NONE),
    WORKER(2, Coins.ALL, Money.NONE),
    JOB(3, Coins.ALL, Money.NONE),
    SHARE(4, Coins.ALL, Money.NONE),
    BLOCK(5, Coins.ONE, Money.BLOCK),
    SPLIT(6, Coins.ONE, Money.NONE),
    PAYMENT_INTENT(7, Coins.ONE, Money.PAYMENT_INTENT),
    PAYMENT_STATUS(8, Coins.ONE, Money.PAYMENT_STATUS),
    CONFIG(9, Coins.ONE, Money.CONFIG),
    CORRECTION(10, Coins.ONE, Money.CORRECTION),
    SNAPSHOT(11, Coins.ONE, Money.NONE),
    JOIN(13, Coins.ONE, Money.JOIN),
    PAYMENT_NOTE(14, Coins.ONE, Money.NONE),
    MERGED(15, Coins.ONE, Money.NONE),
    TARGET(16, Coins.ONE, Money.NONE),
    BEST_SHARE(17, Coins.ONE, Money.NONE),
    WEIGHING(18, Coins.ONE, Money.WEIGHING),
    REVERSAL(19, Coins.ONE, Money.REVERSAL),
    WITHDRAWAL(20, Coins.ONE, Money.WITHDRAWAL),
    EARNINGS(21, Coins.ONE, Money.EARNINGS),
    RECEIPT(22, Coins.ONE, Money.RECEIPT),
    ASSIGNMENT(23, Coins.ONE, Money.ASSIGNMENT),
    OVERPAYMENT(24, Coins.ONE, Money.OVERPAYMENT),
    WRITE_OFF(25, Coins.ONE, Money.WRITE_OFF),
    PAYOUT_SCRIPT(26, Coins.ONE, Money.NONE),
    ACCOUNT(27, Coins.ALL, Money.NONE),
    TRANSFER(28, Coins.ONE, Money.TRANSFER),
    SETTLEMENT(29, Coins.ONE, Money.SETTLEMENT),
    REGION_BATCH(30, Coins.ONE, Money.NONE),
    REGION_NOTE(31, Coins.ONE, Money.NONE),
    FUNDS(32, Coins.ONE, Money.FUNDS),
    DIFFICULTY_PIN(33, Coins.ONE, Money.NONE),
    BAN_DECISION(34, Coins.ONE, Money.NONE),
    CREDENTIAL(35, Coins.ONE, Money.NONE),
    RECONCILIATION(36, Coins.ONE, Money.RECONCILIATION),
    OPENING_BALANCES(37, Coins.ONE, Money.OPENING_BALANCES),
    WORKER_MARK(38, Coins.ONE, Money.NONE),
    WALLET_SEND(39, Coins.ONE, Money.WALLET_SEND),
    WALLET_LISTING(40, Coins.ONE, Money.NONE);

    /** The coins whose ledgers apply a record. */
    public enum Coins {
        /** The primary coin and every merge-mined coin. */
        ALL,
        /** The primary coin, or the coin of the {@link MergedRecord} that wraps it. */
        ONE
    }

    /**
     * How a record moves money. Each type that does has a constant of its own, under the same name. The ledger, the
     * statements and the feed switch over these without a default, so the build names each place that lacks a new one.
     */
    public enum Money {
        /** The record posts nothing itself, although a per-share scheme may credit its shares while it is applied. */
        NONE,
        BLOCK,
        PAYMENT_INTENT,
        PAYMENT_STATUS,
        CONFIG,
        CORRECTION,
        JOIN,
        WEIGHING,
        REVERSAL,
        WITHDRAWAL,
        EARNINGS,
        RECEIPT,
        ASSIGNMENT,
        OVERPAYMENT,
        WRITE_OFF,
        TRANSFER,
        SETTLEMENT,
        FUNDS,
        RECONCILIATION,
        OPENING_BALANCES,
        WALLET_SEND
    }

    private static final RecordType[] BY_CODE = new RecordType[values()[values().length - 1].code + 1];

    static {
        for (RecordType type : values()) {
            BY_CODE[type.code] = type;
        }
    }

    private final int code;
    private final Coins coins;
    private final Money money;

    RecordType(int code, Coins coins, Money money) {
        this.code = code;
        this.coins = coins;
        this.money = money;
    }

    public int code() {
        return code;
    }

    public Coins coins() {
        return coins;
    }

    public Money money() {
        return money;
    }

    /**
     * Returns the type with a stored code.
     *
     * @throws IllegalArgumentException if the code is unknown
     */
    public static RecordType of(int code) {
        RecordType type = code >= 0 && code < BY_CODE.length ? BY_CODE[code] : null;
        if (type == null) {
            throw new UnknownRecordException(code);
        }
        return type;
    }
}
