// The restore of one coin's ledger from an old copy, until the operator closes it.
import { amount } from "./amounts.js";
import { actionButton } from "./ask.js";
import { h } from "./dom.js";
import { factList, withDryRun } from "./dry-run.js";
import { count, dateTime, sanitize, withFullStop } from "./format.js";
import { coinPath } from "./lists.js";
import { section } from "./parts.js";

export function restorePanel({ balances: { restore, ticker }, coin }, refresh) {
  return restore && coin ? section(sanitize(ticker) + " restore",
    h("p", { class: "trouble" }, "This ledger was restored from an old copy. Health is degraded, and miners see a notice, until you close the restore."),
    describeRestore(restore, coin), h("p", { class: "toolbar" }, closeButton(coin, refresh))) : null;
}

function describeRestore(restore, coin) {
  return factList([
    ["Missing period", dateTime(restore.fromAt) + " to " + dateTime(restore.toAt)],
    ["Lost payments booked", amount(restore.booked, coin) + " in " + count(restore.payments, "payment")],
    ["Paid beyond the restored balances", amount(restore.excess, coin)],
    ["Lost rewards to share", amount(restore.rewardAmount, coin) + " from " + count(restore.rewards, "block")],
    ["Remaining steps", restore.steps.map((step) => h("div", null, stepText(step)))],
  ]);
}

/** The pool puts commands between backticks. */
function stepText(step) {
  return withFullStop(sanitize(step)).split("`").map((part, index) => (index % 2 ? h("code", null, part) : part));
}

function closeButton(coin, refresh) {
  return actionButton("Close the restore", "close-restore", () => ({
    title: "Close the " + sanitize(coin.ticker) + " restore",
    text: "Declares that you have finished these steps. It changes no balance, and statements keep naming the missing period.",
    ...withDryRun(coinPath("admin/ledger/close-restore", coin), {
      refresh,
      body: () => ({}),
      describe: ({ restore }) => (restore ? describeRestore(restore, coin) : h("p", null, "The restore is already closed.")),
    }),
  }));
}
