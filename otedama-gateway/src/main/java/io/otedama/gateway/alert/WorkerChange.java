package io.otedama.gateway.alert;

/**
 * A change of a worker's state that people are notified of.
 *
 * @param sinceMillis its last share if it is offline, and otherwise the time of the change
 * @param percent its part of its usual hashrate; 100 unless it is underperforming
 */
public record WorkerChange(Transition type, String worker, String account, long sinceMillis, int percent) {
    /** Most urgent first. The names are stored. */
    public enum Transition {
        OFFLINE("offline"),
        SLOW("underperforming"),
        RESUMED("back online"),
        RECOVERED("back to normal");

        private final String words;

        Transition(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }

    /** Returns the end of a sentence about an underperforming worker; empty for any other, or if its hashrate is unknown. */
    public String hashrateRemark() {
        return percent > 0 && percent < 100 ? ", at " + percent + "% of its usual hashrate" : "";
    }
}
