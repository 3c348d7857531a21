-- Customer accounts. A store of an older schema has applied no record of one, so the defaults are right for its rows.
ALTER TABLE account ADD COLUMN transferred BIGINT NOT NULL DEFAULT 0;

ALTER TABLE account ADD COLUMN registered BOOLEAN NOT NULL DEFAULT FALSE;

-- The statement lines of transfers and settlements. A payout run adds an event for each customer, so these rows are
-- ordered by account, unlike those of statement_line.
CREATE TABLE account_line (
    account_id BIGINT NOT NULL,
    at_millis BIGINT NOT NULL,
    sequence BIGINT NOT NULL,
    kind INTEGER NOT NULL,
    amount BIGINT NOT NULL,
    PRIMARY KEY (account_id, at_millis, sequence, kind)
);

-- The newest payment at the time that a payment was cancelled. Its transfers are paid by a later one.
CREATE TABLE cancellation (
    payment_id BIGINT PRIMARY KEY,
    after_payment BIGINT NOT NULL
);

-- What a named account moved to each payout address. A negative amount was returned by a correction.
-- The prepaid part had been paid before a restore.
CREATE TABLE transfer (
    account_id BIGINT NOT NULL,
    sequence BIGINT NOT NULL,
    address_id BIGINT NOT NULL,
    amount BIGINT NOT NULL,
    prepaid BIGINT NOT NULL,
    after_payment BIGINT NOT NULL,
    PRIMARY KEY (account_id, sequence, address_id)
);

COMMENT ON COLUMN account.registered IS 'Whether the name is a customer account, which public pages must not show';

COMMENT ON TABLE transfer IS 'From a named account to a payout address. The first later payment to that address pays it';
