// For the operator: what is owed, what the wallets have, when they pay, and what waits for a decision.
import { address, get, post, query, token } from "./api.js";
import { copyLine } from "./connect.js";
import { h, redraw } from "./dom.js";
import { amount, coins, plain, whole } from "./format.js";
import { healthPanels } from "./health.js";
import { load, loading, section, tiles } from "./parts.js";
import { nextRun } from "./payout.js";

const AGAIN_MS = 15_000;
const WITHOUT_WALLET = {
  COINBASE: "Blocks pay miners themselves.",
  OPERATOR: "There is no wallet: stop the pool, see payout plan, pay by hand, and book it with payout paid.",
  NOBODY: "The pool keeps what it finds.",
};
/** They need an id or a reason that only the operator knows. */
const COMMANDS = [
  ["Count unknown transactions of the wallet as payments", "book", {}],
  ["Say that they were none", "ignore", { reason: "WHY" }],
  ["Raise the fee of a payment", "raise", { payment: 0 }],
  ["Give up a payment that cannot confirm", "cancel", { payment: 0 }],
];

export function operatorPage(context) {
  const money = h("div", { class: "column" }, token() ? loading()
    : h("p", { class: "empty" }, "Debts, wallets and payments need your key. ", h("button", { type: "button", class: "primary", click: context.openToken }, "Enter a token")));
  const look = () => load(context, money, "admin/balances", async ({ items }) => {
    const all = await Promise.all(items.map(async (coin) => {
      const path = (order) => query("admin/payout" + order, { coin: coin.ticker });
      return { coin, path, payout: coin.nextPayout.state ? await get(path(""), context.signal).catch(context.failed) : null };
    }));
    redraw(money, all, () => all.map((one) => coinPanel(one, order)));
  });
  const order = async (path, button) => {
    button.disabled = true;
    await post(path).catch(context.failed);
    button.disabled = false;
    look();
  };
  if (token()) {
    look();
    context.every(AGAIN_MS, look);
  }
  return { title: "Operator", node: [money, healthPanels(context).node] };
}

function coinPanel({ coin, path, payout }, order) {
  const unit = plain(coin.ticker);
  const next = coin.nextPayout;
  const figures = tiles("Balances of " + unit, "four small", { owed: "Owed now", wallet: "In the wallet", unconfirmed: "Owed after confirmations", sent: "On its way" });
  figures.owed.set(coins(coin.payable), unit);
  figures.wallet.set(coins(coin.wallet), walletNote(coin, unit));
  figures.unconfirmed.set(coins(coin.immature), unit);
  figures.sent.set(coins(coin.paying), unit);
  return section("Payments in " + unit, figures.node, next.state
    ? [h("p", { class: "next-run" }, "Next payment: ", h("strong", null, nextRun(next))), payout ? decisions(payout, next, unit, path, order) : null]
    : h("p", { class: "next-run" }, WITHOUT_WALLET[next.by]));
}

function walletNote({ wallet, payable, nextPayout }, unit) {
  if (wallet === null) {
    return nextPayout.state ? "it does not answer" : "there is none";
  }
  return wallet < payable ? amount(payable - wallet, unit) + " less than is owed" : unit;
}

function decisions({ status, plan }, next, unit, path, order) {
  const sum = amount(plan.total, unit) + " to " + whole(plan.payees) + (plan.payees === 1 ? " miner" : " miners");
  const button = (text, name, question) => h("button", { type: "button", class: question ? "primary" : null, "data-order": name,
    click: (event) => (!question || confirm(question)) && order(path("/" + name), event.target) }, text);
  const pay = (text, name) => plan.payees > 0 && button(text, name, "Send " + sum + " now?");
  return [
    h("p", null, plan.payees > 0 ? "It would send " + sum + "." : "Nobody has reached " + amount(next.threshold, unit) + " yet."),
    status.reason ? h("p", { class: "decision" }, plain(status.reason)) : null,
    h("p", { class: "toolbar" }, status.state === "HELD" ? button("End my hold", "release")
      : [status.state === "AWAITING_APPROVAL" ? pay("Approve and pay", "approve") : pay("Pay now", "run"), button("Hold payments", "hold")]),
    h("details", { open: status.state === "HELD" }, h("summary", null, "Other orders, with your key in KEY"),
      h("dl", { class: "facts" }, COMMANDS.map(([what, name, body]) => h("div", null, h("dt", null, what), h("dd", null, copyLine(command(path("/" + name), body), "command")))))),
  ];
}

function command(path, body) {
  return `curl -H "Authorization: Bearer $KEY" -H "Content-Type: application/json" -d '${JSON.stringify(body)}' '${address(path)}'`;
}
