package io.otedama.accounting;

import io.otedama.payout.CreditedShare;

/** A share as a scheme sees it that was replaced before: work and time, which move its window on, but neither account nor worker. */
final class LaterShare {
    private final CreditedShare nobodys = new CreditedShare();

    LaterShare() {}

    /** The same object every time. */
    CreditedShare of(CreditedShare share) {
        return nobodys.set(
                        share.sequence(),
                        ReplacedScheme.LATER,
                        share.workHi(),
                        share.workLo(),
                        share.bits(),
                        share.subsidy())
                .by(0, share.epochMillis());
    }
}
