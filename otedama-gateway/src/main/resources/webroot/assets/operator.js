// The operator's page: finances, payout actions, health, bans and credentials.
import { amount, coins, isPositive, parseCoins, toBaseUnits } from "./amounts.js";
import { get, post, query, token } from "./api.js";
import { confirmAction } from "./ask.js";
import { h, redraw } from "./dom.js";
import { badge, count, integer, NONE, percent, safeName, sanitize, time, withFullStop } from "./format.js";
import { healthPanels } from "./health.js";
import { coinPath } from "./lists.js";
import { copyableHash, figures, load, loading, section } from "./parts.js";
import { nextRun } from "./payout.js";
import { DataTable } from "./table.js";

const REFRESH_MS = 15_000;
const UNCONFIRMED = ["INTENDED", "BROADCAST", "CONFLICTED"];
const REASON = { name: "reason", label: "Reason" };
const TXID = { name: "txid", label: "Transaction ID (empty for all)", optional: true };
const WITHOUT_WALLET = {
  COINBASE: "Miners are paid directly in the coinbase. No wallet is configured, so you must pay any reward that a coinbase has no room for.",
  OPERATOR: "No wallet is configured, so you must pay miners manually. Nothing is owed at the moment.",
  NOBODY: "All rewards go to the pool's own address or account.",
};

export function operatorPage(context) {
  const coinPanels = h("div", { class: "column" }, token() ? loading() : section("Sign in",
    h("p", null, "Finances, payouts and the causes of problems need the admin key, which the pool prints at its first start."),
    h("p", { class: "more" }, h("button", { type: "button", class: "primary", click: context.openTokenDialog }, "Enter a key"))));
  const refresh = () => load(context, coinPanels, "admin/balances", async ({ items }) => {
    const coinStates = await Promise.all(items.map((balances) => fetchCoinState(context, balances)));
    redraw(coinPanels, coinStates, () => coinStates.map((state) => coinPanel(state, refresh)));
  });
  if (token()) {
    refresh();
    context.every(REFRESH_MS, refresh);
  }
  return { title: "Operator", node: [coinPanels, healthPanels(context).node, token() ? [bans(context), credentials(context, "keys", "API keys"), credentials(context, "tokens", "Tokens")] : null] };
}

async function fetchCoinState(context, balances) {
  const coin = context.coin(balances.ticker);
  const fetchByStatus = (path, statuses) => get(query(coinPath(path, coin), { limit: 500 }), context.signal)
    .then(({ items }) => items.filter((item) => statuses.includes(item.status)), () => []);
  const hasWallet = Boolean(balances.nextPayout.state);
  const [payout, unconfirmed, lostBlocks] = await Promise.all([
    hasWallet ? get(coinPath("admin/payout", coin), context.signal).catch(context.showError) : null, hasWallet ? fetchByStatus("payments", UNCONFIRMED) : [], fetchByStatus("blocks", ["LOST"])]);
  // Omits the coin's live figures, which would redraw the buttons while the operator uses them.
  return { balances, coin: coin && { ticker: coin.ticker, decimals: coin.decimals, merged: coin.merged, explorer: coin.explorer }, hasScheme: context.pool()?.scheme !== "", payout, unconfirmed, lostBlocks };
}

function coinPanel({ balances, coin, hasScheme, payout, unconfirmed, lostBlocks }, refresh) {
  const ticker = sanitize(balances.ticker);
  /** A button that asks for confirmation and then posts `body(values)` to an admin route. */
  const actionButton = (action, route, text, { fields, body = (values) => values, primary } = {}) => h("button", {
    type: "button", class: primary ? "primary" : null, "data-order": route.split("/")[1],
    click: () => confirmAction({ title: action + " (" + ticker + ")", text, fields, action, run: (values) => post(coinPath("admin/" + route, coin), body(values)).finally(refresh) }),
  }, action);
  const withdrawal = ({ coins: input, reason }) => {
    const value = parseCoins(input ?? "", coin);
    if (value === null) {
      throw new Error("Enter an amount such as 1.5, with at most " + coin.decimals + " decimal places and no thousands separators.");
    }
    return { amount: value, reason };
  };
  return [
    section(ticker + " finances", finances(balances, coin), isPositive(balances.fees) && h("p", { class: "toolbar" },
      actionButton("Record a withdrawal", "ledger/withdraw", "Records in the ledger that you took fees out of the wallet. It sends no coins.",
        { fields: [{ name: "coins", label: "Amount in " + ticker }, REASON], body: withdrawal })),
    lostBlocks.map((block) => h("div", { class: "toolbar trouble" }, "Block " + integer(block.height) + " left the chain after it had matured.",
      actionButton("Reverse its credits", "ledger/reverse", "Takes back the credits of block " + integer(block.height) + " that have not been paid yet.",
        { fields: [REASON], body: (values) => ({ ...values, block: block.hash }) })))),
    section(ticker + " payouts", payout ? [payoutRun(payout, balances.nextPayout, coin, actionButton), unconfirmedPayments(unconfirmed, coin, actionButton), unknownTransactions(payout, actionButton)]
      : withoutWallet(balances, coin, hasScheme)),
  ];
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
    h("p", null, "To pay manually, list the balances with ", code("payout plan" + coinOption), ", send the coins, and record them with ", code("payout paid" + coinOption), "."));
}

function finances(balances, coin) {
  const tiles = figures("Finances of " + sanitize(balances.ticker), "boxed");
  const hasShortfall = toBaseUnits(balances.surplus) < 0n;
  tiles.show([
    ["owed", "Owed to miners", amount(balances.payable, coin), isPositive(balances.paying) ? "+ " + amount(balances.paying, coin) + " being sent" : ""],
    ["wallet", "Wallet balance", amount(balances.wallet, coin), balances.wallet !== null ? "including pending change" : balances.nextPayout.state ? "the wallet is unreachable" : "no wallet"],
    toBaseUnits(balances.surplus) !== null && ["surplus", hasShortfall ? "Shortfall" : "Surplus", amount(hasShortfall ? -toBaseUnits(balances.surplus) : balances.surplus, coin), "solvency " + percent(balances.solvency * 100, 0)],
    ["immature", "Immature", amount(balances.immature, coin), "owed once blocks mature"],
    ["fees", "Fees available", amount(balances.fees, coin), amount(balances.feesEarned, coin) + " earned, net of network fees"],
    ["reserve", "Reserve", amount(balances.reserve, coin)],
  ]);
  return tiles.node;
}

function payoutRun({ status, plan }, next, coin, actionButton) {
  const total = amount(plan.total, coin) + " to " + count(plan.payees, "miner");
  // With `approval: held`, a run started by "Pay now" would only wait for approval, so the button approves it instead.
  const needsApproval = next.needsApproval || status.state === "AWAITING_APPROVAL";
  return [
    h("p", null, "Next payout: ", h("strong", null, withFullStop(nextRun(next))), " ",
      plan.payees > 0 ? "It would send " + total + "." : "No miner has reached the minimum payout of " + amount(next.threshold, coin) + "."),
    status.reason ? h("p", { class: "trouble decision" }, sanitize(status.reason)) : null,
    h("p", { class: "toolbar" }, status.state === "HELD"
      ? actionButton("Resume payouts", "payout/release", "Ends a pause that you set. Payouts that the pool itself is holding stay on hold until their cause is resolved.")
      : [plan.payees > 0 && actionButton(needsApproval ? "Approve and pay" : "Pay now", needsApproval ? "payout/approve" : "payout/run", "Sends " + total + " now.", { primary: true }),
        actionButton("Pause payouts", "payout/hold", "No new payments are made until you resume.", { fields: [{ ...REASON, optional: true }] })]),
  ];
}

function unconfirmedPayments(unconfirmed, coin, actionButton) {
  const forPayment = (payment) => ({ body: () => ({ payment: payment.id }) });
  const table = new DataTable({
    caption: "Unconfirmed " + sanitize(coin?.ticker) + " payments",
    columns: [
      { label: "Payment", spot: "a", cell: (payment) => "#" + payment.id },
      { label: "Status", spot: "c", cell: (payment) => badge(payment.status) },
      { label: "Transaction", cell: (payment) => copyableHash(payment.txid, "transaction ID", coin, "transaction") },
      { label: "Amount", spot: "b", number: true, cell: (payment) => coins(payment.sent, coin) },
      { label: "Time", spot: "d", number: true, cell: (payment) => time(payment.decidedAt) },
      { label: "Actions", spot: "g", number: true, cell: (payment) => [
        actionButton("Bump fee", "payout/raise", "Replaces the transaction of payment #" + payment.id + " with one that pays a higher fee (RBF).", forPayment(payment)),
        actionButton("Cancel payment", "payout/cancel", "Returns payment #" + payment.id + " to the miners' balances. The pool allows this only if it can no longer confirm.", forPayment(payment))] },
    ],
  });
  table.show(unconfirmed);
  return unconfirmed.length > 0 && [h("h3", null, "Unconfirmed payments"), table.node];
}

function unknownTransactions({ status }, actionButton) {
  return h("details", { class: "unknown", open: status.state === "HELD" }, h("summary", null, "Wallet transactions missing from the ledger"),
    h("p", { class: "quiet" }, "If the wallet has sent coins that the ledger does not know about, for example after a restore, payouts are held until you decide what they were."),
    h("p", { class: "toolbar" },
      actionButton("Record as payments", "payout/book", "Deducts what these transactions paid from the miners' balances.", { fields: [TXID] }),
      actionButton("Ignore", "payout/ignore", "Marks these transactions as unrelated to payouts. Balances stay as they are and will be paid.", { fields: [TXID, REASON] })));
}

function adminList(context, title, path, empty, columns) {
  const table = new DataTable({ caption: "List of " + title, empty, columns });
  const refresh = () => get(path, context.signal).then(({ items }) => table.show(items),
    (problem) => table.showMessage(problem.status === 403 ? "This needs the admin:read scope." : problem.message));
  refresh();
  context.every(REFRESH_MS, refresh);
  return section(title, table.node);
}

function bans(context) {
  return adminList(context, "Bans", "admin/bans", "No active bans.", [
    { label: "Network", spot: "a", cell: (ban) => safeName(ban.network) },
    { label: "Reason", spot: "g", text: true, cell: (ban) => sanitize(ban.reason) },
    { label: "Times banned", spot: "c", hint: true, number: true, cell: (ban) => integer(ban.times) },
    { label: "Since", spot: "d", hint: true, number: true, cell: (ban) => time(ban.sinceAt) },
    { label: "Expires", spot: "b", hint: true, number: true, cell: (ban) => time(ban.untilAt) },
  ]);
}

function credentials(context, kind, title) {
  return adminList(context, title, "admin/" + kind, "None.", [
    { label: "ID", spot: "a", cell: (credential) => safeName(credential.id) },
    kind === "keys" && { label: "Name", spot: "b", cell: (credential) => sanitize(credential.name) },
    { label: "Scopes", spot: "g", text: true, cell: (credential) => sanitize(credential.scopes.join(", ") + (credential.subject ? " for " + credential.subject : "")) },
    { label: "Created by", cell: (credential) => (credential.maker ? safeName(credential.maker) : NONE) },
    { label: "Last used", spot: "c", hint: true, number: true, cell: (credential) => time(credential.lastUsedAt) },
    { label: "Expires", spot: "d", hint: true, number: true, cell: (credential) => time(credential.expiresAt) },
  ].filter(Boolean));
}
