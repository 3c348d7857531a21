-- The pool's fee on a miner's earning. It is NULL for other lines, and where it is unknown.
ALTER TABLE statement_line ADD COLUMN fee INTEGER;

-- Each account's statement lines and uptime, added up by UTC day and again by month, so that a report reads few rows.
-- first_day counts from 1970. online and expected are in quarter-hours, summed over the account's workers.
CREATE TABLE account_total (
    monthly INTEGER NOT NULL,
    first_day INTEGER NOT NULL,
    account_id INTEGER NOT NULL,
    net INTEGER NOT NULL,
    commission INTEGER NOT NULL,
    unknown_fees INTEGER NOT NULL,
    adjustments INTEGER NOT NULL,
    payments INTEGER NOT NULL,
    online INTEGER NOT NULL,
    expected INTEGER NOT NULL,
    PRIMARY KEY (monthly, first_day, account_id)
) WITHOUT ROWID;

-- Has a row if the store was filled before it had totals. They are then complete from that day on.
CREATE TABLE total_start (
    first_day INTEGER NOT NULL
);

INSERT INTO total_start SELECT (
    SELECT coalesce(max(millis), 0) / 86400000 + 1 FROM (
        SELECT max(at_millis) AS millis FROM statement_event
        UNION ALL SELECT max(at_millis) FROM account_line
        UNION ALL SELECT max(bucket) * 300000 FROM work) newest)
FROM position;

-- The addresses that have received a transfer from a named account.
CREATE TABLE payout_address (
    account_id INTEGER PRIMARY KEY
);

INSERT INTO payout_address SELECT DISTINCT address_id FROM transfer;
