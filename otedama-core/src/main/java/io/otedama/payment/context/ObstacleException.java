package io.otedama.payment.context;

import io.otedama.error.PoolException;

/** Signals that payouts cannot proceed because of a known {@link Obstacle}. */
public class ObstacleException extends PoolException {
    private static final long serialVersionUID = 1L;

    private final Obstacle obstacle;

    public ObstacleException(Obstacle obstacle, String message) {
        super(message);
        this.obstacle = obstacle;
    }

    public Obstacle obstacle() {
        return obstacle;
    }

    /** Payouts are on hold until the operator makes a decision, which the message describes. */
    public static final class PaymentsHeldException extends ObstacleException {
        private static final long serialVersionUID = 1L;

        public PaymentsHeldException(Obstacle obstacle, String message) {
            super(obstacle, message);
        }
    }

    /** Payouts are delayed and will resume without intervention. */
    public static final class PaymentsWaitException extends ObstacleException {
        private static final long serialVersionUID = 1L;

        public PaymentsWaitException(Obstacle obstacle, String message) {
            super(obstacle, message);
        }
    }
}
