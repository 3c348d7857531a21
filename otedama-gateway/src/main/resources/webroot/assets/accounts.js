// The Operator page's list of customer accounts.
import { accountHref, createAccountButton } from "./account-form.js";
import { accountStatuses, feeLabel, scheduleLabel } from "./account-settings.js";
import { get, post, query } from "./api.js";
import { actionButton } from "./ask.js";
import { debounce, h, redraw, setText } from "./dom.js";
import { badge, count, NONE, safeName, sanitize, shortHash } from "./format.js";
import { sectionWithControls } from "./parts.js";
import { PagedTable } from "./table.js";

const PATH = "admin/accounts";
const ROWS = 10;
const REFRESH_MS = 30_000;
const SEARCH_DEBOUNCE_MS = 250;

const COLUMNS = [
  { label: "Account", spot: "a", wide: true, cell: (account) => safeName(account.name, accountHref(account.name), account.address ? shortHash(account.name) : account.name) },
  { label: "Status", spot: "g", cell: (account) => [accountStatuses(account).map(badge), Object.keys(account.addressChanges).length > 0 && badge("ADDRESS_CHANGE")] },
  { label: "Paid in", spot: "c", hint: true, cell: paidCoins },
  { label: "Schedule", cell: scheduleLabel },
  { label: "Fee", spot: "b", number: true, cell: feeLabel },
];

/** The coins for which the account has payout addresses. */
function paidCoins({ payouts }) {
  return sanitize(Object.keys(payouts).filter((ticker) => payouts[ticker].payTo.length > 0).join(", ")) || NONE;
}

export function accountsPanel(context) {
  const suspension = h("div", { class: "alerts" });
  const total = h("span", { class: "quiet" });
  const read = async (parameters, cursor, signal) => {
    const page = await get(query(PATH, { ...parameters, cursor }), signal);
    setText(total, count(page.total, "account"));
    redraw(suspension, page.transfersSuspended, () => page.transfersSuspended && suspensionAlert(() => table.load()));
    return page;
  };
  const table = new PagedTable(context, { caption: "List of accounts", columns: COLUMNS, empty: "No accounts yet.", limit: ROWS, sizes: false, read });
  const search = debounce(SEARCH_DEBOUNCE_MS, (text) => table.setParameters({ search: text.trim() }));
  const input = h("input", { id: "account-search", type: "search", placeholder: "Name or payout address", autocomplete: "off", spellcheck: "false", maxlength: "128", input: () => search(input.value) });
  // A short name can be part of thousands of others, so it can be opened directly.
  const submit = (event) => {
    event.preventDefault();
    if (input.value.trim()) {
      location.hash = accountHref(input.value.trim());
    }
  };
  table.load();
  context.every(REFRESH_MS, () => table.refresh());
  return sectionWithControls("Accounts", createAccountButton(context), suspension,
    h("form", { class: "toolbar account-search", role: "search", submit }, h("label", { for: input.id }, "Search"), input, h("button", { type: "submit" }, "Open"), total),
    table.node);
}

function suspensionAlert(refresh) {
  return h("div", { class: "toolbar trouble" }, "Payouts to named accounts are suspended, because the pool was restored from a backup.",
    actionButton("Resume them", "resume", () => ({
      title: "Resume payouts to named accounts",
      text: "The backup may list a payout address that has since been replaced, for example because it was stolen. Repeat every account change that the backup lacks before you resume.",
      action: "Resume",
      run: () => post(PATH + "/resume").finally(refresh),
    })));
}
