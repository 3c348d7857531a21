package io.otedama.pool.drill;

/**
 * The result of a drill's final audit.
 *
 * @param accepted shares that some leader has accepted
 */
record Outcome(int accepted, Losses losses, MoneyAudit money) {
    boolean isClean() {
        return losses.isEmpty() && money.differences().isEmpty();
    }
}
