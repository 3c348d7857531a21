// The dialog in which the operator reviews a payout run and approves it. The approval is always bound to the preview that it shows.
import { about, amount, coins, toBaseUnits } from "./amounts.js";
import { get, post } from "./api.js";
import { actionButton } from "./ask.js";
import { debounce, h, uniqueId } from "./dom.js";
import { factList } from "./dry-run.js";
import { checkField } from "./fields.js";
import { count, safeName, sanitize, withFullStop } from "./format.js";
import { coinPath } from "./lists.js";
import { PagedTable } from "./table.js";

const PATH = "admin/payout/preview";
const ROWS = 10;
const SEARCH_DEBOUNCE_MS = 250;
const SKIP_REASONS = {
  BELOW_THRESHOLD: "Below the minimum payout",
  DUST: "Below the dust limit",
  NOT_AN_ADDRESS: "The name is not an address",
  REFUSED_BY_NODE: "The node rejects payments to it",
  HELD: "Payouts on hold",
  NO_PAYOUT_ADDRESS: "No payout address",
  ADDRESS_DELAY: "Address change pending",
  SCHEDULE: "Already paid in this period of its schedule",
  TRANSFERS_SUSPENDED: "Suspended after a restore",
};

export function approvalButton(label, coin, refresh) {
  return actionButton(label, "approve", () => ({
    title: label + " (" + sanitize(coin?.ticker) + ")",
    text: "The run will pay nobody but these payees, and none of them more than shown.",
    preview: () => previewRun(coin),
    run: (request) => approve(request, coin).finally(refresh),
    result: describeOutcome,
  }), { primary: true });
}

/** The pool waits five seconds for slow work, and continues it for the same request. */
async function repeatUntil(field, send) {
  let response;
  do {
    response = await send();
  } while (!response[field]);
  return response;
}

async function previewRun(coin) {
  const { preview } = await repeatUntil("preview", () => get(coinPath(PATH, coin)));
  const excess = checkField({
    name: "deferExcess", value: preview.perShare, label: "If more is due by now, pay the previewed amounts anyway",
    hint: (preview.perShare ? "Balances grow with every share. " : "") + "The rest then waits for the next run. Without this, the approval is rejected and nothing is sent.",
  });
  // Enter in a field would submit the dialog's form, which here sends money.
  const keydown = (event) => event.key === "Enter" && event.target.matches("input") && event.preventDefault();
  return { request: { id: preview.id, excess }, summary: h("div", { class: "approval", keydown }, totals(preview, coin), payeeLists(preview, coin), excess.node) };
}

function approve({ id, excess }, coin) {
  const body = { deferExcess: excess.read() };
  return repeatUntil("approved", () => post(coinPath(PATH + "/" + id + "/approve", coin), body));
}

function describeOutcome({ state, reason }) {
  return [h("p", null, h("strong", null, "Approved."), state === "IDLE" ? " The run is complete. Its payments are listed on this page until they confirm." : " The run has not finished."),
    reason ? h("p", { class: "trouble" }, withFullStop(sanitize(reason))) : null];
}

function totals({ total, payees, transactions, estimatedFee, maxFee, maxFeeRate, feePayer }, coin) {
  const fee = toBaseUnits(estimatedFee);
  const rateLimit = maxFeeRate ? " or " + amount(maxFeeRate, coin) + " per 1,000 vB" : "";
  return [
    factList([
      ["Total", h("strong", null, amount(total, coin)), " to " + count(payees, "payee") + " in " + count(transactions, "transaction")],
      ["Network fee, " + (feePayer === "MINERS" ? "deducted from these amounts" : "paid by the pool"),
        fee === null ? "The wallet gives no estimate" : [h("strong", null, about(fee, coin)), " (estimate)"]]]),
    h("p", { class: fee !== null && fee > toBaseUnits(maxFee) * BigInt(transactions) ? "trouble" : null },
      "The fee is set when a transaction is signed. One that would cost more than " + amount(maxFee, coin) + rateLimit + " waits for lower fees.")];
}

function payeeLists({ id, transferCount, transferred }, coin) {
  // The lists report their own errors, and live as long as the dialog.
  const context = { signal: new AbortController().signal, reached: () => {}, showError: () => {} };
  const list = (name, caption, columns, empty = "Nobody is due.") => new PagedTable(context, { path: coinPath(PATH + "/" + id + "/" + name, coin), caption, columns, empty, limit: ROWS, sizes: false });
  const amountColumn = (spot) => ({ label: "Amount", spot, number: true, cell: (row) => coins(row.amount, coin) });
  const destinations = ({ to }) => h("div", null, to.map((part) => h("div", null, safeName(part.account), to.length > 1 ? " " + amount(part.amount, coin) : null)));
  const addresses = list("payees", "Payees", [{ label: "Address", spot: "g", text: true, cell: (row) => safeName(row.account) }, amountColumn("a")]);
  const accounts = transferCount > 0 && list("transfers", "Named accounts", [
    { label: "Account", spot: "a", cell: (row) => safeName(row.account) }, { label: "Paid at", spot: "g", text: true, cell: destinations }, amountColumn("b")]);
  const skipped = list("skipped", "Skipped accounts", [
    { label: "Account", spot: "a", text: true, cell: (row) => safeName(row.account) },
    { label: "Reason", spot: "g", text: true, cell: (row) => SKIP_REASONS[row.reason] ?? sanitize(row.reason) },
    { label: "Balance", spot: "b", number: true, cell: (row) => coins(row.payable, coin) }], "Nobody with a balance is skipped.");
  addresses.node.classList.add("payees");
  const search = (text) => [addresses, accounts, skipped].filter(Boolean).forEach((table) => table.setParameters({ search: text.trim() }));
  const searchSoon = debounce(SEARCH_DEBOUNCE_MS, search);
  const input = h("input", { id: uniqueId("payee"), type: "search", name: "payee", placeholder: "Address or account", autocomplete: "off", spellcheck: "false", maxlength: "128", input: () => searchSoon(input.value) });
  search("");
  return [
    h("div", { class: "toolbar" }, h("label", { for: input.id }, "Search"), input),
    accounts && [h("h3", null, amount(transferred, coin) + " for " + count(transferCount, "named account")), accounts.node],
    h("h3", null, accounts ? "All payees, including those accounts' addresses" : "Payees, largest first"), addresses.node,
    h("h3", null, "Not paid in this run"), skipped.node];
}
