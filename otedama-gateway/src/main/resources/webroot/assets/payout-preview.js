// The dry runs of payout commands: a fee bump, a cancellation, and the booking of wallet transactions.
import { amount, coins, isPositive, toBaseUnits } from "./amounts.js";
import { post } from "./api.js";
import { h } from "./dom.js";
import { factList, shortList } from "./dry-run.js";
import { count, safeName, sanitize } from "./format.js";

/**
 * Returns the `preview` of a dialog (see ask.js) for a payout command.
 * `pin(preview, request)` returns the request to confirm, if the dry run has determined a part of it.
 */
export function commandPreview(path, body, describe, pin = (preview, request) => request) {
  return async (values) => {
    const request = { ...values, ...body };
    let preview;
    while (!preview) { // The pool waits five seconds for a slow dry run, and continues it for the same request.
      ({ preview } = await post(path, { ...request, dryRun: true }));
    }
    return { request: pin(preview, request), summary: describe(preview) };
  };
}

export function describeFeeBump({ txid, oldFee, newFee, maxFee }, coin) {
  const isKnown = toBaseUnits(newFee) !== null;
  return [
    factList([["Replaces", sanitize(txid)], ["Fee now", amount(oldFee, coin)], ["New fee", isKnown ? amount(newFee, coin) : "at most " + amount(maxFee, coin)],
      isKnown && ["Extra cost to the pool", amount(toBaseUnits(newFee) - toBaseUnits(oldFee), coin)]]),
    h("p", null, "The miners' amounts do not change. The fee is calculated again when you confirm.")];
}

/** Confirming books the previewed transactions, and none that the wallet has sent since. */
export function pinTransactions({ txids }, { charge }) {
  if (txids.length === 0) {
    throw new Error("No wallet transaction is missing from the ledger.");
  }
  return { txids, charge };
}

export function describeBalances({ txids, cancelledPayments, accounts, charges, showsOldCopy }, coin) {
  const amountColumn = (label, key, spot) => ({ label, spot, hint: true, number: true, cell: (row) => coins(row[key], coin) });
  const nameColumn = (label, key, spot = "g") => ({ label, spot, text: true, cell: (row) => safeName(row[key]) });
  const excess = accounts.reduce((sum, account) => sum + toBaseUnits(account.excess), 0n);
  // The list is cut off, so the rows that need the operator's attention come first.
  const rows = [...accounts].sort((a, b) => isPositive(b.excess) - isPositive(a.excess));
  return [
    showsOldCopy && h("p", null, "This data directory looks like an old copy, and booking would commit it to the deprecated restore procedure. " +
      "Use a reconciliation sheet instead. If there is none, stop the pool, make journal/RESTORED an empty file, and start the pool."),
    factList([
      txids.length > 0 && ["Records", txids.length === 1 ? sanitize(txids[0]) : count(txids.length, "transaction")],
      cancelledPayments.length > 0 && ["Cancels payment", cancelledPayments.map((id) => "#" + id).join(", ")],
      excess > 0n && ["Paid beyond the balances, which the pool bears", amount(excess, coin)]]),
    shortList("Balances", rows, [nameColumn("Account", "account"), amountColumn("Balance now", "before", "a"), amountColumn("Afterwards", "after", "b"),
      txids.length > 0 && amountColumn("Received", "received", "c"), excess > 0n && amountColumn("Excess", "excess", "d")].filter(Boolean)),
    charges.length > 0 && [h("p", null, "Charged to named accounts:"),
      shortList("Charges", charges, [nameColumn("Account", "account", "a"), nameColumn("For the address", "address"), amountColumn("Amount", "amount", "b")])]];
}
