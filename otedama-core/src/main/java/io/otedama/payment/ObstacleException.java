package io.otedama.payment;

import io.otedama.error.PoolException;

/** Payments do not go on, and it is known why. */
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

    /** Nothing is paid until somebody has decided; the message says what, and how. */
    static final class PaymentsHeldException extends ObstacleException {
        private static final long serialVersionUID = 1L;

        PaymentsHeldException(Obstacle obstacle, String message) {
            super(obstacle, message);
        }
    }

    /** Nothing is wrong: payments go on by themselves in a while. */
    static final class PaymentsWaitException extends ObstacleException {
        private static final long serialVersionUID = 1L;

        PaymentsWaitException(Obstacle obstacle, String message) {
            super(obstacle, message);
        }
    }
}
