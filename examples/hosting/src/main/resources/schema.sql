-- The company's own record of each customer. It survives a restore of the pool's data directory.
CREATE TABLE IF NOT EXISTS customers (
    name                    TEXT PRIMARY KEY,
    email                   TEXT NOT NULL,
    password_hash           TEXT NOT NULL,
    address                 TEXT NOT NULL,
    commission_basis_points INTEGER
);

CREATE TABLE IF NOT EXISTS notices (
    id       INTEGER PRIMARY KEY,
    customer TEXT NOT NULL,
    text     TEXT NOT NULL,
    mailed   BOOLEAN NOT NULL DEFAULT FALSE
);
CREATE INDEX IF NOT EXISTS notices_by_customer ON notices (customer, id);
CREATE INDEX IF NOT EXISTS unmailed_notices ON notices (customer, id) WHERE NOT mailed;

-- The mirror of the pool's ledger. Amounts are signed changes in satoshis, so a balance is a sum.
CREATE TABLE IF NOT EXISTS ledger_entries (
    id        INTEGER PRIMARY KEY,
    time      TEXT NOT NULL,
    kind      TEXT NOT NULL,
    account   TEXT NOT NULL,
    reference TEXT NOT NULL,
    immature  BIGINT NOT NULL,
    payable   BIGINT NOT NULL,
    paying    BIGINT NOT NULL,
    paid      BIGINT NOT NULL
);
CREATE INDEX IF NOT EXISTS ledger_entries_by_account ON ledger_entries (account, id);

CREATE VIEW IF NOT EXISTS balances AS
SELECT account, sum(immature) AS immature, sum(payable) AS payable, sum(paying) AS paying, sum(paid) AS paid
FROM ledger_entries GROUP BY account;

-- One row: the position in the ledger feed up to which ledger_entries is complete.
CREATE TABLE IF NOT EXISTS ledger_position (position TEXT NOT NULL);
INSERT INTO ledger_position SELECT 'start' WHERE NOT EXISTS (SELECT * FROM ledger_position);
