package io.otedama.kafka;

/** A failure whose issue follows from the failed operation, because Kafka's exception type does not identify it. */
final class IssueException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final KafkaIssue issue;

    IssueException(KafkaIssue issue, Throwable cause) {
        super(cause);
        this.issue = issue;
    }

    KafkaIssue issue() {
        return issue;
    }
}
