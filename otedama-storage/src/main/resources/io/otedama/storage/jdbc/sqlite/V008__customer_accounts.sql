-- Customer accounts. A store of an older schema has applied no record of one, so the defaults are right for its rows.
ALTER TABLE account ADD COLUMN transferred INTEGER NOT NULL DEFAULT 0;

ALTER TABLE account ADD COLUMN registered INTEGER NOT NULL DEFAULT 0;

-- The statement lines of transfers and settlements. A payout run adds an event for each customer, so these rows are
-- ordered by account, unlike those of statement_line.
CREATE TABLE account_line (
    account_id INTEGER NOT NULL,
    at_millis INTEGER NOT NULL,
    sequence INTEGER NOT NULL,
    kind INTEGER NOT NULL,
    amount INTEGER NOT NULL,
    PRIMARY KEY (account_id, at_millis, sequence, kind)
) WITHOUT ROWID;

-- The newest payment at the time that a payment was cancelled. Its transfers are paid by a later one.
CREATE TABLE cancellation (
    payment_id INTEGER PRIMARY KEY,
    after_payment INTEGER NOT NULL
);

-- What a named account moved to each payout address. A negative amount was returned by a correction.
-- The prepaid part had been paid before a restore.
CREATE TABLE transfer (
    account_id INTEGER NOT NULL,
    sequence INTEGER NOT NULL,
    address_id INTEGER NOT NULL,
    amount INTEGER NOT NULL,
    prepaid INTEGER NOT NULL,
    after_payment INTEGER NOT NULL,
    PRIMARY KEY (account_id, sequence, address_id)
) WITHOUT ROWID;
