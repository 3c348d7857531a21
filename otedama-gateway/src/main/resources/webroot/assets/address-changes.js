// The pending changes of customers' payout addresses, on the console's first screen.
import { accountHref } from "./account-form.js";
import { get, hasScope } from "./api.js";
import { h, redraw } from "./dom.js";
import { count, integer, safeName, sanitize, time, withFullStop } from "./format.js";
import { foldedRows } from "./parts.js";

const REFRESH_MS = 10_000;
/** More would push the fleet off a phone's first screen. */
const ROWS_SHOWN = 2;

/** The element is empty while no change is pending. */
export function addressChangesAlert(context) {
  const node = h("div", { class: "alerts address-changes" });
  const fold = {};
  const refresh = async () => {
    const changes = await get("admin/address-changes", context.signal).catch((problem) => ({ unread: problem.message }));
    redraw(node, changes, () => (changes.unread ? h("p", { class: "quiet" }, "Address requests could not be checked. " + withFullStop(sanitize(changes.unread))) : changeList(changes, fold)));
  };
  if (["admin:read", "accounts:write"].some(hasScope) && !context.pool()?.regionalServer) {
    refresh();
    context.every(REFRESH_MS, refresh);
  }
  return node;
}

function changeList({ total, items }, fold) {
  const row = ({ account, ticker, effectiveAt, byOwner }) => h("li", null, safeName(account, accountHref(account)),
    byOwner ? " has requested a new " : " was given a new ", sanitize(ticker), " address, effective ", time(effectiveAt));
  return total > 0 && h("div", { class: "trouble" }, h("strong", null, count(total, "payout address change") + " pending"), foldedRows("ul", items.map(row), ROWS_SHOWN, fold),
    total > items.length && h("p", null, "The other " + integer(total - items.length) + " are under ", h("a", { href: "#/operator/customers" }, "Customers"), "."));
}
