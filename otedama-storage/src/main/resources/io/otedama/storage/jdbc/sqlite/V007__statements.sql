-- Account statements. Rows are ordered by time, so that a block or a payment appends to the tables.
CREATE TABLE statement_event (
    at_millis INTEGER NOT NULL,
    sequence INTEGER NOT NULL,
    kind INTEGER NOT NULL,
    reference TEXT NOT NULL,
    number INTEGER NOT NULL,
    reason TEXT NOT NULL,
    PRIMARY KEY (at_millis, sequence, kind)
) WITHOUT ROWID;

-- Kind 2 is one hour of per-share credits. Its number is the journal record of the first of them.
CREATE INDEX share_credits ON statement_event (number) WHERE kind = 2;

CREATE TABLE statement_line (
    at_millis INTEGER NOT NULL,
    sequence INTEGER NOT NULL,
    kind INTEGER NOT NULL,
    account_id INTEGER NOT NULL,
    amount INTEGER NOT NULL,
    PRIMARY KEY (at_millis, sequence, kind, account_id)
) WITHOUT ROWID;

-- Has a row if the store was filled before it had these tables: statements then start after that journal record.
CREATE TABLE statement_start (
    sequence INTEGER NOT NULL
);

INSERT INTO statement_start SELECT sequence FROM position;
