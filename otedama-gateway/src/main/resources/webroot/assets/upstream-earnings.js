// What upstream pools owe and have paid, for the operator: assigning a payment that matched no work, and writing off unpaid days.
import { about, amount, coins } from "./amounts.js";
import { get } from "./api.js";
import { actionButton } from "./ask.js";
import { h, redraw } from "./dom.js";
import { amountList, factList, withDryRun } from "./dry-run.js";
import { dateField, reasonField } from "./fields.js";
import { additionalField, alreadyPaidFact } from "./finances.js";
import { NONE, safeName, sanitize, shortHash, time } from "./format.js";
import { copyableHash, section } from "./parts.js";
import { DataTable } from "./table.js";

/** Returns `{node, refresh}`. The panel is hidden while the pool has no earnings account. `refreshAll` is called after an action. */
export function upstreamEarningsPanel(context, refreshAll) {
  const coin = context.coins()[0];
  const body = h("div");
  const node = section("Upstream earnings", body);
  node.hidden = true;
  const show = ({ accounts, receipts }) => {
    const unassigned = receipts.filter((receipt) => !receipt.shared);
    node.hidden = accounts.length + unassigned.length === 0;
    redraw(body, [accounts, unassigned], () => [
      accountTable(accounts, coin, refreshAll),
      unassigned.length > 0 && [h("h3", { class: "decision" }, "Unassigned payments"), receiptTable(unassigned, accounts, coin, refreshAll)]]);
  };
  // The finances panel already explains a missing scope.
  const refresh = () => get("admin/earnings", context.signal).then(show, (problem) => problem.isPrivate || context.showError(problem));
  return { node, refresh };
}

function dayRange(days) {
  return days.length > 1 ? days[0].date + " to " + days.at(-1).date : days[0]?.date ?? NONE;
}

/** Both fields start at the oldest unsettled day, which is the one that holds up later payments. */
function dayFields(account) {
  const value = account?.unsettledDays[0]?.date;
  return [dateField({ name: "from", label: "First day (UTC)", value }), dateField({ name: "to", label: "Last day (UTC)", value })];
}

function accountTable(accounts, coin, refresh) {
  const table = new DataTable({
    caption: "Earnings accounts", empty: "No earnings accounts.",
    columns: [
      { label: "Paid to", spot: "a", cell: (account) => safeName(account.address, null, shortHash(account.address)) },
      { label: "Unsettled days", spot: "c", cell: (account) => dayRange(account.unsettledDays) },
      { label: "Unsettled value", spot: "b", number: true, cell: (account) => about(account.unsettled, coin) },
      { label: "Shared", spot: "e", hint: true, number: true, cell: (account) => amount(account.shared, coin) },
      { label: "Actions", scope: "admin:write", spot: "g", number: true, cell: (account) => account.unsettledDays.length > 0 && writeOffButton(account, coin, refresh) },
    ],
  });
  table.show(accounts);
  return table.node;
}

function receiptTable(receipts, accounts, coin, refresh) {
  const table = new DataTable({
    caption: "Unassigned payments",
    columns: [
      { label: "Transaction", spot: "a", cell: (receipt) => copyableHash(receipt.txid, "transaction ID", coin, "transaction") },
      { label: "Paid to", cell: (receipt) => safeName(receipt.address, null, shortHash(receipt.address)) },
      { label: "Amount", spot: "c", number: true, cell: (receipt) => coins(receipt.amount, coin) },
      { label: "Received", spot: "d", number: true, cell: (receipt) => time(receipt.blockMillis) },
      { label: "Actions", scope: "admin:write", spot: "g", number: true, cell: (receipt) => assignButton(receipt, accounts.find((account) => account.address === receipt.address), coin, refresh) },
    ],
  });
  table.show(receipts);
  return table.node;
}

function assignButton(receipt, account, coin, refresh) {
  const describe = (report, { from, to }) => [
    factList([
      ["Payment", amount(report.amount, coin) + " for " + (from === to ? from : from + " to " + to)],
      ["Pool fee", amount(report.fee, coin)],
      report.donation ? ["Donation", amount(report.donation, coin)] : null,
      alreadyPaidFact(report, coin)]),
    report.settledDays.length > 0 && h("p", { class: "trouble" }, "These days were already settled by another payment or a write-off: " + sanitize(report.settledDays.join(", ")) + "."),
    amountList("Miners' parts", report.parts, coin)];
  return actionButton("Assign", "assign", () => ({
    title: "Assign " + amount(receipt.amount, coin),
    text: "Shares this payment among those who mined for the upstream pool on these days, and settles the days.",
    fields: [...dayFields(account), reasonField(), additionalField()],
    ...withDryRun("admin/ledger/assign", { body: (values) => ({ ...values, txid: receipt.txid, address: receipt.address }), describe, refresh }),
  }), { subject: shortHash(receipt.txid) });
}

function writeOffButton(account, coin, refresh) {
  const describe = (report) => factList([["Days with unsettled work", dayRange(report.days)], ["Value that miners lose", amount(report.expected, coin)]]);
  return actionButton("Write off", "write-off", () => ({
    title: "Write off unpaid days",
    text: "Settles days that the upstream pool will never pay for, so that its later payments match later days. Miners receive nothing for them.",
    fields: [...dayFields(account), reasonField()],
    ...withDryRun("admin/ledger/write-off", { body: (values) => ({ ...values, address: account.address }), describe, refresh }),
  }), { subject: shortHash(account.address) });
}
