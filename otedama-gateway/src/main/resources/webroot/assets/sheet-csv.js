// Writes the edits of a reconciliation sheet as a file for `ledger reconcile --edits`.
import { coins } from "./amounts.js";

const COLUMNS = ["line", "account", "correction", "part", "address", "txid", "kind", "amount", "restore"];

export function editsAsCsv({ restore, accounts, transactions, addresses, payments }, coin) {
  // With all decimals, because a number with three could be taken for thousands.
  const number = (value) => (value === undefined ? "" : coins(value, coin).split(" ")[0].replaceAll(",", "").replace("−", "-"));
  const lines = [
    { line: "sheet", restore: text(restore) },
    ...transactions.map(({ txid, kind, account }) => ({ line: "transaction", txid, kind: kind.toLowerCase(), account: text(account) })),
    ...addresses.map(({ address, account, amount }) => ({ line: "address", address, account: text(account), amount: number(amount) || "rest" })),
    ...payments.map(({ txid, account, amount }) => ({ line: "payment", txid, account: text(account), amount: number(amount) })),
    ...accounts.map(({ account, correction, part }) => ({ line: "account", account: text(account), correction: number(correction), part: number(part) }))];
  return [COLUMNS, ...lines.map((line) => COLUMNS.map((column) => line[column]))].map((cells) => cells.join(",") + "\r\n").join("");
}

/** The apostrophe keeps a spreadsheet from evaluating a name. The command removes it. */
function text(value) {
  return value ? "\"'" + value.replaceAll('"', '""') + '"' : "";
}
