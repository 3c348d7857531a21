// Dialogs that move money: they show the pool's dry run, and then send the request that was previewed.
import { coins } from "./amounts.js";
import { post } from "./api.js";
import { h } from "./dom.js";
import { integer, safeName } from "./format.js";
import { fact } from "./parts.js";
import { DataTable } from "./table.js";

const MAX_LISTED = 20;

/**
 * Returns the `preview`, `run` and `result` of a dialog (see ask.js) for a route that takes `dryRun`.
 * - `body(values)` builds the request from the form.
 * - `pin(report)` returns what the dry run has determined and the request must fix, such as the amount of "the whole balance".
 * - `describe(report, request)` renders the pool's response, both to the dry run and to the request itself.
 */
export function withDryRun(path, { body = (values) => values, pin = () => ({}), describe, refresh }) {
  return {
    async preview(values) {
      const draft = await body(values);
      const report = await post(path, { ...draft, dryRun: true });
      const request = { ...draft, ...pin(report) };
      return { summary: describe(report, request), request };
    },
    run: async (request) => describe(await post(path, request).finally(refresh), request),
    result: (description) => [h("p", null, h("strong", null, "Recorded in the ledger.")), description],
  };
}

/** Identifies one operator action, so that the pool ignores a repetition. `crypto.randomUUID` is unavailable over plain HTTP. */
export function newReference() {
  return "dashboard-" + [...crypto.getRandomValues(new Uint8Array(12))].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** `entries` are `[label, ...value]`; false ones are skipped. */
export function factList(entries) {
  return h("dl", { class: "facts" }, entries.filter(Boolean).map((entry) => fact(...entry)));
}

/** The first of `total` accounts, each `{account, amount}`. */
export function amountList(caption, items, coin, total = items.length) {
  return shortList(caption, items, [
    { label: "Account", spot: "g", text: true, cell: (item) => safeName(item.account) },
    { label: "Amount", spot: "a", number: true, cell: (item) => coins(item.amount, coin) },
  ], total);
}

/** A table of the first of `total` accounts, with the columns of a `DataTable`. */
export function shortList(caption, items, columns, total = items.length) {
  const table = new DataTable({ caption, empty: "No accounts.", columns });
  const listed = items.slice(0, MAX_LISTED);
  table.show(listed);
  return [table.node, total > listed.length ? h("p", null, "And " + integer(total - listed.length) + " more.") : null];
}
