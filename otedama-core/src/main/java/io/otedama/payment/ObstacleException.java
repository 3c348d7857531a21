package io.otedama.payment;

import io.otedama.error.PoolException;

/** Signals that payouts cannot proceed because of a known {@link Obstacle}. */
class ObstacleException extends PoolException {
    private static final long serialVersionUID = 1L;

    private final Obstacle obstacle;

    ObstacleException(Obstacle obstacle, String message) {
        super(message);
        this.obstacle = obstacle;
    }

    Obstacle obstacle() {
        return obstacle;
    }

    /** Payouts are on hold until the operator makes a decision, which the message describes. */
    static final class PaymentsHeldException extends ObstacleException {
        private static final long serialVersionUID = 1L;

        PaymentsHeldException(Obstacle obstacle, String message) {
            super(obstacle, message);
        }
    }

    /** Payouts are delayed and will resume without intervention. */
    static final class PaymentsWaitException extends ObstacleException {
        private static final long serialVersionUID = 1L;

        PaymentsWaitException(Obstacle obstacle, String message) {
            super(obstacle, message);
        }
    }
}
