// A miner's account statement for one coin and period, with a CSV download.
import { amount, coins, isPositive } from "./amounts.js";
import { apiUrl, download, query, token } from "./api.js";
import { fill, h } from "./dom.js";
import { encode, integer, minerHref, safeName, sanitize, shortAccount } from "./format.js";
import { explorerLink, figures, load, loading, section, sectionWithControls } from "./parts.js";
import { hasNoBlocks } from "./payout.js";
import { PagedTable } from "./table.js";

const DAY_MS = 86_400_000;
const DEFAULT_DAYS = 30;
const EXPLORER_LINK_KINDS = { PAYMENT: "transaction", TRANSFER: "transaction", RECEIPT: "transaction", NETWORK_FEE: "transaction", BLOCK: "block", COINBASE: "block", ORPHAN: "block", REVERSAL: "block" };

const EARNINGS = ["BLOCK", "SHARES", "RECEIPT", "LOST_INCOME"];

export function formatUtc(at, length) {
  return new Date(at).toISOString().slice(0, length).replace("T", " ");
}

export function statementPage(context, subject) {
  const [ticker, ...rest] = subject.split("/");
  const account = rest.join("/");
  const coin = context.coin(ticker);
  const from = h("input", { type: "date", required: true, value: formatUtc(Date.now() - DEFAULT_DAYS * DAY_MS, 10) });
  const to = h("input", { type: "date", required: true, value: formatUtc(Date.now(), 10) });
  const body = h("div", { class: "column" }, loading());
  const refresh = () => {
    const path = query("miners/" + encode(account) + "/statement", { coin: coin?.merged === false ? null : ticker, from: from.value, to: to.value });
    const fileName = ["statement", ticker, from.value, to.value].join("-") + ".csv";
    load(context, body, path, (statement) => fill(body, statementPanels(context, statement, coin, csvLink(context, query(path, { format: "csv" }), fileName))));
  };
  const submit = (event) => {
    event.preventDefault();
    refresh();
  };
  refresh();
  return {
    title: sanitize(ticker) + " statement",
    subject: h("p", { class: "subject" }, safeName(account, minerHref(account), shortAccount(account))),
    node: [h("form", { class: "panel toolbar", "aria-label": "Period", submit },
      h("label", null, "From ", from), h("label", null, "To ", to), h("button", { type: "submit", class: "primary" }, "Show"),
      h("span", { class: "quiet" }, "Both days are included, in UTC.")), body],
  };
}

/** A plain link cannot carry the visitor's token, so with one the file is fetched by script. */
function csvLink(context, path, fileName) {
  const link = h("a", { class: "csv", download: fileName, click: (event) => {
    if (token()) {
      event.preventDefault();
      download(path, fileName).catch(context.showError);
    }
  } }, "Download CSV");
  link.href = apiUrl(path);
  return link;
}

function feeNote({ gross, fee }, coin) {
  return isPositive(gross) ? "earned " + amount(gross, coin) + " gross, less a pool fee of " + amount(fee, coin) : "";
}

function statementPanels(context, statement, coin, csv) {
  const totals = figures("Totals", "boxed");
  totals.show([["opening", "Opening balance"], ["credits", "Credits"], ["corrections", "Corrections"], ["payments", "Payments"], ["closing", "Closing balance"]]
    .map(([key, label]) => [key, label, amount(statement[key], coin), key === "credits" ? feeNote(statement, coin) : ""]));
  const paysFees = !statement.account?.startsWith("pool:");
  const feeColumn = (label, key) => ({ label, spot: "line", number: true, cell: (entry) => EARNINGS.includes(entry.kind)
    && h("span", { class: "cell", "data-hint": label }, entry[key] === null ? "unknown" : coins(entry[key], coin)) });
  const entries = new PagedTable(context, {
    caption: "Entries", empty: "No entries in this period.",
    read: async ({ limit }, cursor) => {
      const end = (cursor ?? 0) + limit;
      return { items: statement.items.slice(cursor ?? 0, end), next: end < statement.items.length ? end : null };
    },
    columns: [
      { label: "Time (UTC)", spot: "a", cell: (entry) => formatUtc(entry.at, 16) },
      { label: "Description", spot: "h", text: true, cell: (entry) => h("span", null,
        entry.reference ? explorerLink(coin, EXPLORER_LINK_KINDS[entry.kind], entry.reference, sanitize(entry.description)) : sanitize(entry.description), entry.reason ? ": " + sanitize(entry.reason) : null) },
      ...(paysFees ? [feeColumn("Gross", "gross"), feeColumn("Pool fee", "fee")] : []),
      { label: "Amount", spot: "b", number: true, cell: (entry) => coins(entry.amount, coin) },
      { label: "Balance", spot: "d", hint: true, number: true, cell: (entry) => coins(entry.balance, coin) },
    ],
  });
  entries.load();
  return [
    statement.complete ? null : h("p", { class: "trouble" }, "The pool no longer has every entry of this period. Earlier ones are included in the opening balance."),
    ...(statement.gaps ?? []).map((gap) => h("p", { class: "trouble" }, "This statement is incomplete. The pool was restored from a backup, and may lack shares and entries from "
      + formatUtc(gap.from, 16) + " to " + formatUtc(gap.to, 16) + " UTC.")),
    section("Summary", totals.node, h("p", { class: "quiet" }, "The balance is what the pool owes you. ",
      hasNoBlocks(context.pool()) ? "Unsettled work is added when the upstream pool pays for it." : "Immature rewards are added when their block matures.",
      statement.items.some((entry) => entry.kind === "TRANSFER" || entry.kind === "SETTLEMENT") && " Transfers to your payout addresses and settlements count as payments.")),
    sectionWithControls("Entries (" + integer(statement.items.length) + ")", csv, entries.node)];
}
