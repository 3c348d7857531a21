// Records a transaction with which the operator has paid miners manually.
import { amount } from "./amounts.js";
import { actionButton } from "./ask.js";
import { amountList, factList, withDryRun } from "./dry-run.js";
import { amountField, linesField, requireCoins, textField } from "./fields.js";
import { count, sanitize } from "./format.js";
import { coinPath } from "./lists.js";

export function manualPaymentButton(coin, hasWallet, refresh) {
  const ticker = sanitize(coin.ticker);
  const describe = (report, { amounts, deductedFee }) => [
    factList([["Transaction", sanitize(report.txid)], ["Paid", amount(report.amount, coin) + " to " + count(report.payees, "miner")], deductedFee ? ["Fee, deducted in addition", amount(deductedFee, coin)] : null]),
    amountList("Manual payments", Object.entries(amounts).map(([account, paid]) => ({ account, amount: paid })), coin)];
  return actionButton("Record a manual payment", "paid", () => ({
    title: "Record a manual " + ticker + " payment",
    text: "Deducts what you have paid from the miners' balances. It sends no coins." + (hasWallet ? " Pause payouts before you send the transaction." : ""),
    action: "Record the payment",
    fields: [
      textField({ name: "txid", label: "Transaction ID" }),
      linesField({ name: "amounts", label: "Payments", hint: "One per line: the account, a space, and the " + ticker + " that it received.", parse: (text) => parsePayments(text, coin) }),
      amountField({ name: "deductedFee", label: "Transaction fee", coin, optional: true, hint: "Only if the miners bear it." })],
    ...withDryRun(coinPath("admin/payout/paid", coin), { describe, refresh }),
  }));
}

/** Returns the base units by account. */
function parsePayments(text, coin) {
  const payments = new Map();
  for (const line of text.split("\n").map((untrimmed) => untrimmed.trim()).filter(Boolean)) {
    const [account, paid, ...rest] = line.split(/\s+/);
    if (paid === undefined || rest.length > 0) {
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
  }
  return Object.fromEntries(payments);
}
