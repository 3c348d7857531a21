// The operator's payout decisions for one coin: the next run, unconfirmed payments, and wallet transactions that the ledger lacks.
import { amount, coins, isPositive } from "./amounts.js";
import { post } from "./api.js";
import { actionButton } from "./ask.js";
import { h } from "./dom.js";
import { amountField, reasonField, rowsField, textField } from "./fields.js";
import { badge, count, sanitize, time, withFullStop } from "./format.js";
import { coinPath } from "./lists.js";
import { COINBASE_ADVICE, manualPaymentButton } from "./manual-payment.js";
import { copyableHash, section, withQuotations } from "./parts.js";
import { approvalButton } from "./payout-approval.js";
import { commandPreview, describeBalances, describeFeeBump, pinTransactions } from "./payout-preview.js";
import { nextRun } from "./payout.js";
import { DataTable } from "./table.js";

const MAX_CHARGES = 20;
const COINBASE_PAUSE = "New coinbases pay no earlier balances until you resume. Wait for the network's next block before you pay any by hand, because the coinbase of an earlier job may still pay them.";
const WITHOUT_WALLET = {
  COINBASE: "Miners are paid directly in the coinbase. No wallet is configured, so you must pay any reward that a coinbase has no room for.",
  OPERATOR: "No wallet is configured, so you must pay miners manually. Nothing is owed at the moment.",
  NOBODY: "All rewards go to the pool's own address or account.",
};

export function payoutsPanel({ balances, coin, hasScheme, hold, payout, unconfirmed }, refresh) {
  const ticker = sanitize(balances.ticker);
  /**
   * A button for `POST admin/payout/COMMAND`. `describe()` returns the dialog's options. Its `body` is added to the fields' values,
   * and `describePreview` and `pin` (see payout-preview.js) give it a dry run.
   */
  const commandButton = (label, command, describe, options) => actionButton(label, command, () => {
    const { body, describePreview, pin, ...dialog } = describe();
    const path = coinPath("admin/payout/" + command, coin);
    return {
      title: label + " (" + ticker + ")",
      preview: describePreview && commandPreview(path, body, (preview) => describePreview(preview, coin), pin),
      run: (values) => post(path, { ...values, ...body }).finally(refresh),
      ...dialog,
    };
  }, options);
  // An interrupted booking, which must be repeated, may have left nothing payable.
  const manualPayment = coin && (isPositive(balances.payable) || isPositive(balances.paying)) && manualPaymentButton(coin, Boolean(payout), refresh);
  return section(ticker + " payouts", payout
    ? [runStatus(payout, balances.nextPayout, coin), h("p", { class: "toolbar" }, runButtons(payout, balances.nextPayout, coin, commandButton, refresh), manualPayment),
      unconfirmedPayments(unconfirmed, coin, commandButton), unknownTransactions(payout, balances.restore, coin, commandButton)]
    : [hold ? h("p", { class: "trouble decision" }, "Payouts are ", withQuotations(hold.detail)) : withoutWallet(balances, coin, hasScheme),
      (hold || manualPayment) && h("p", { class: "toolbar" }, hold ? releaseButton(commandButton) : pauseButton(commandButton, COINBASE_PAUSE), manualPayment)]);
}

function pauseButton(commandButton, text) {
  return commandButton("Pause payouts", "hold", () => ({ text, fields: [reasonField({ optional: true })] }));
}

function releaseButton(commandButton) {
  return commandButton("Resume payouts", "release", () => ({ text: "Ends a pause that you set, or a hold that waits for your release. Any other hold stays until its cause is resolved." }));
}

function withoutWallet({ payable, nextPayout: next }, coin, hasScheme) {
  if (next.by !== "OPERATOR" || !isPositive(payable)) {
    return h("p", null, (!next.state && WITHOUT_WALLET[next.by]) || "The payout status is unavailable.");
  }
  const code = (text) => h("code", null, text);
  const coinOption = coin?.merged ? " --coin " + sanitize(coin.ticker) : "";
  return h("div", { class: "column" },
    h("p", { class: "trouble" }, h("strong", null, "You must pay miners " + amount(payable, coin) + "."),
      " Their rewards went to the pool's own address, and no wallet is configured to pay them out."),
    h("p", null, "To pay automatically, set ", code("wallet"), coin?.merged ? " for this coin" : null, " in the settings to a wallet that holds these coins, and restart the pool.",
      hasScheme ? null : [" A wallet needs ", code("payout"), ", so set that again too."]),
    h("p", null, "To pay manually, list the balances with ", code("otedama payout plan" + coinOption), ", send the coins, and record them here or with ", code("otedama payout paid TXID ADDRESS=AMOUNT" + coinOption), ". ", COINBASE_ADVICE));
}

function planTotal(plan, coin) {
  return amount(plan.total, coin) + " to " + count(plan.payees, "miner");
}

function runStatus({ status, plan }, next, coin) {
  return [
    h("p", null, "Next payout: ", h("strong", null, withFullStop(nextRun(next))), " ",
      plan.payees > 0 ? "It would send " + planTotal(plan, coin) + "." : status.state === "HELD" ? "" : "No balance is due. The pool's minimum payout is " + amount(next.threshold, coin) + "."),
    status.reason ? h("p", { class: "trouble decision" }, withQuotations(status.reason)) : null];
}

function runButtons({ status, plan }, next, coin, commandButton, refresh) {
  if (status.state === "HELD") {
    return releaseButton(commandButton);
  }
  const label = next.needsApproval || status.state === "AWAITING_APPROVAL" ? "Approve and pay" : "Pay now";
  return [
    plan.payees > 0 && approvalButton(label, coin, refresh),
    pauseButton(commandButton, "No new payments are made until you resume.")];
}

function unconfirmedPayments({ items, error }, coin, commandButton) {
  const buttons = ({ id }) => [
    commandButton("Bump fee", "raise", () => ({
      text: "Replaces the transaction of payment #" + id + " with one that pays a higher fee (RBF).", body: { payment: id }, describePreview: describeFeeBump,
      ifUnconfirmed: "If the payment has a new transaction ID, its fee was bumped." })),
    commandButton("Cancel payment", "cancel", () => ({
      text: "Returns payment #" + id + " to the miners' balances. The pool allows this only if it can no longer confirm.", body: { payment: id }, describePreview: describeBalances }))];
  const table = new DataTable({
    caption: "Unconfirmed " + sanitize(coin?.ticker) + " payments",
    columns: [
      { label: "Payment", spot: "a", cell: (payment) => "#" + payment.id },
      { label: "Status", spot: "c", cell: (payment) => badge(payment.status) },
      { label: "Transaction", cell: (payment) => copyableHash(payment.txid, "transaction ID", coin, "transaction") },
      { label: "Amount", spot: "b", number: true, cell: (payment) => coins(payment.sent, coin) },
      { label: "Time", spot: "d", number: true, cell: (payment) => time(payment.decidedAt) },
      { label: "Actions", scope: "admin:write", spot: "g", number: true, cell: buttons },
    ],
  });
  table.show(items);
  return [
    error ? h("p", { class: "trouble decision" }, "Failed to list unconfirmed payments: " + sanitize(error)) : null,
    items.length > 0 && [h("h3", null, "Unconfirmed payments"), table.node]];
}

function unknownTransactions({ status }, restore, coin, commandButton) {
  const txidField = (more = "") => textField({ name: "txid", label: "Transaction ID", optional: true, hint: "Leave it empty for all of them." + more });
  return h("details", { class: "unknown", open: status.state === "HELD" && !restore }, h("summary", null, "Wallet transactions missing from the ledger"),
    h("p", { class: "quiet" }, "If the wallet has sent coins that the ledger does not know about, payouts are held until you decide what they were. After a restore, use the reconciliation sheet under ",
      h("a", { href: "#/operator/finances" }, "Finances"), " instead."),
    h("p", { class: "toolbar" },
      commandButton("Record as payments", "book", () => ({ text: "Deducts what these transactions paid from the miners' balances.", fields: [txidField(), chargesField(coin)],
        describePreview: describeBalances, pin: pinTransactions })),
      commandButton("Ignore", "ignore", () => ({ text: "Marks these transactions as unrelated to payouts. Balances stay as they are and will be paid.",
        fields: [txidField(" To pay the credits of a lost block or upstream payment at the pool's expense, enter its hash."), reasonField()] }))));
}

/** Whose money an address received. The pool asks for this when the transaction does not show it. */
function chargesField(coin) {
  const rows = rowsField({
    name: "charge", noun: "charge", values: [], max: MAX_CHARGES,
    hint: "Only if the pool asks which named account an address was paid for.",
    rowFields: () => [
      textField({ name: "address", label: "Address that was paid" }),
      textField({ name: "account", label: "Account to charge" }),
      amountField({ name: "amount", label: "Amount", coin, optional: true })],
  });
  return { ...rows, read: () => (rows.read().length > 0 ? rows.read() : undefined) };
}
