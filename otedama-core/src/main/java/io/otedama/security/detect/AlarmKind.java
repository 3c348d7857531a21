package io.otedama.security.detect;

import java.util.Locale;

/** The kinds of suspicious activity for which attack detection raises an alarm. */
public enum AlarmKind {
    BLOCK_WITHHOLDING("workers or accounts that find far fewer blocks than expected (block withholding)"),
    STALE_STORM("workers with far more stale shares than the others"),
    DUPLICATE_STORM("workers that submit many duplicate shares"),
    LOW_DIFFICULTY_STORM("workers whose shares do not meet their target"),
    EXTRANONCE_PROBING("workers that submit invalid extranonce sizes, times or version bits"),
    HASHRATE_JUMP("workers whose hashrate suddenly multiplies"),
    SHARE_FLOOD("workers with too many shares per connection: their difficulty is too low"),
    LOGIN_ENUMERATION("addresses that log in to many accounts which never mine"),
    CHAIN_DIFFERENCE("peer pools that are on a different chain than this pool"),
    UPSTREAM_WITHHOLDING("workers that keep back the shares which meet an upstream pool's target"),
    UPSTREAM_SHORTFALL("upstream pools that accept much less work than miners are credited with"),
    UPSTREAM_UNKNOWN_BLOCK("upstream pools that build on a block which the pool's nodes have not reported"),
    EARNINGS_UNASSIGNED("payments from upstream pools that match no work"),
    EARNINGS_OVERDUE("upstream pools whose payment is overdue"),
    UPSTREAM_CREDIT_CAPPED("upstream pools whose difficulty stays below a miner's minimum, so that work goes unpaid");

    private final String meaning;

    AlarmKind(String meaning) {
        this.meaning = meaning;
    }

    /** Returns the name of this kind's counter: {@code security.alarms.} followed by the kind in lower case. */
    public String counterName() {
        return "security.alarms." + name().toLowerCase(Locale.ROOT);
    }

    /** Returns a human-readable description of what raises this alarm. */
    public String meaning() {
        return meaning;
    }
}
