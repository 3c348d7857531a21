-- Account statements. Rows are ordered by time, so that a block or a payment appends to the tables.
CREATE TABLE statement_event (
    at_millis BIGINT NOT NULL,
    sequence BIGINT NOT NULL,
    kind INTEGER NOT NULL,
    reference TEXT NOT NULL,
    number BIGINT NOT NULL,
    reason TEXT NOT NULL,
    PRIMARY KEY (at_millis, sequence, kind)
);

-- Kind 2 is one hour of per-share credits. Its number is the journal record of the first of them.
CREATE INDEX share_credits ON statement_event (number) WHERE kind = 2;

CREATE TABLE statement_line (
    at_millis BIGINT NOT NULL,
    sequence BIGINT NOT NULL,
    kind INTEGER NOT NULL,
    account_id BIGINT NOT NULL,
    amount BIGINT NOT NULL,
    PRIMARY KEY (at_millis, sequence, kind, account_id)
);

-- Has a row if the store was filled before it had these tables: statements then start after that journal record.
CREATE TABLE statement_start (
    sequence BIGINT NOT NULL
);

INSERT INTO statement_start SELECT sequence FROM position;

COMMENT ON COLUMN block.status IS 'FOUND, IN_CHAIN, MATURE, ORPHANED or LOST, since status_millis';
