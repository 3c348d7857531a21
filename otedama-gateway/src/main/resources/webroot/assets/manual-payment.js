// Records a transaction with which the operator has paid miners manually.
import { amount, symbolOf, withoutTicker } from "./amounts.js";
import { actionButton } from "./ask.js";
import { amountList, factList, withDryRun } from "./dry-run.js";
import { amountField, linesField, requireCoins, textField } from "./fields.js";
import { count, sanitize } from "./format.js";
import { coinPath } from "./lists.js";

/** An account, then a space, `=`, `;` or a comma, then an amount. After a comma, a second one could start another column. */
const PAYMENT = /^(?<account>[^\s=,;]+)(?:(?:\s*[=;]\s*|\s+)(?<paid>[^\s=,;][^\s=;]*)|,\s*(?<paidAfterComma>[^\s=,;]+))$/;

export const COINBASE_ADVICE = "If the pool pays miners in its coinbases, pause payouts and wait for the network's next block before you send any coins.";

export function manualPaymentButton(coin, hasWallet, refresh) {
  const ticker = sanitize(coin.ticker);
  const describe = (report, { amounts, deductedFee }) => [
    factList([["Transaction", sanitize(report.txid)], ["Paid", amount(report.amount, coin) + " to " + count(report.payees, "miner")], deductedFee ? ["Fee, deducted in addition", amount(deductedFee, coin)] : null]),
    amountList("Manual payments", Object.entries(amounts).map(([account, paid]) => ({ account, amount: paid })), coin)];
  return actionButton("Record a manual payment", "paid", () => ({
    title: "Record a manual " + ticker + " payment",
    text: "Deducts what you have paid from the miners' balances. It sends no coins." + (hasWallet ? " Pause payouts before you send the transaction." : " " + COINBASE_ADVICE),
    action: "Record the payment",
    fields: [
      textField({ name: "txid", label: "Transaction ID" }),
      accountAmountsField({ name: "amounts", label: "Payments", coin, hint: "One per line: the account and the " + sanitize(symbolOf(coin)) + " that it received, such as alice=1.5 or alice,1.5." }),
      amountField({ name: "deductedFee", label: "Transaction fee", coin, optional: true, hint: "Only if the miners bear it." })],
    ...withDryRun(coinPath("admin/payout/paid", coin), { describe, refresh }),
  }));
}

/** A pasted list of accounts with amounts in coins. Reads as base units by account. */
export function accountAmountsField({ coin, ...options }) {
  return linesField({ ...options, parse: (text) => parsePayments(text, coin) });
}

/** Returns the base units by account. Any line that is not a payment rejects the whole list, because a skipped miner would be paid again. */
function parsePayments(text, coin) {
  const payments = new Map();
  const decimalMarks = new Set();
  for (const line of text.split("\n").map((untrimmed) => untrimmed.trim()).filter(Boolean)) {
    const { account, paidAfterComma, paid = paidAfterComma } = PAYMENT.exec(withoutTicker(line, coin))?.groups ?? {};
    if (paid === undefined) {
      throw new Error("\"" + line + "\" is not an account followed by an amount.");
    }
    if (payments.has(account)) {
      throw new Error(account + " is listed twice. Add up its amounts.");
    }
    try {
      payments.set(account, requireCoins(paid, coin));
    } catch (invalid) {
      throw new Error("for " + account + ", " + invalid.message);
    }
    paid.match(/[.,]/g)?.forEach((mark) => decimalMarks.add(mark));
  }
  if (decimalMarks.size > 1) {
    throw new Error("some amounts have a point and others a comma, so one of them may separate thousands. Use the same decimal mark in all.");
  }
  return Object.fromEntries(payments);
}
