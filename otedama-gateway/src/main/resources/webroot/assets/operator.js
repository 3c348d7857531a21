// The operator's console: its pages and their navigation. It and the modules that only it uses are loaded on demand, so miners never download them.
import { accountPanels } from "./account.js";
import { accountsPanel } from "./accounts.js";
import { activityPage } from "./activity.js";
import { adminElsewhere, hasKeyOrToken, hasScope } from "./api.js";
import { bansPanel } from "./bans.js";
import { regionalServerPanel } from "./connect.js";
import { consoleOverview } from "./console-overview.js";
import { keysPanel, tokensPanel } from "./credentials.js";
import { pinsPanel } from "./difficulty.js";
import { h } from "./dom.js";
import { explanationPage, EXPLANATIONS } from "./explanation.js";
import { sanitize, withFullStop } from "./format.js";
import { showConsoleMenu } from "./frame.js";
import { healthPanels } from "./health.js";
import { financesPage, payoutsPage } from "./money.js";
import { section } from "./parts.js";
import { reportPage } from "./report.js";
import { allWorkersPanel } from "./workers.js";

/**
 * The pages under `#/operator/PATH`, in the order of its menu. `build(context)` returns a page's panels. A page is offered to a credential
 * with one of its `scopes`, and one that shows the `ledger` is not offered by a regional server.
 */
const PAGES = [
  { path: "", label: "Overview", build: consoleOverview },
  { path: "workers", label: "Workers", scopes: ["admin:read", "admin:write"], build: (context) => [context.pool() && allWorkersPanel(context), bansPanel(context), pinsPanel(context)] },
  { path: "customers", label: "Customers", scopes: ["admin:read", "accounts:write"], ledger: true, build: accountsPanel },
  { path: "payouts", label: "Payouts", scopes: ["admin:read"], ledger: true, build: payoutsPage },
  { path: "finances", label: "Finances", scopes: ["admin:read"], ledger: true, build: financesPage },
  { path: "report", label: "Report", scopes: ["admin:read"], ledger: true, build: reportPage },
  { path: "activity", label: "Activity", scopes: ["admin:read"], build: activityPage },
  { path: "system", label: "Keys and system", scopes: ["admin:read", "admin:write"], build: (context) => [keysPanel(context), tokensPanel(context), healthPanels(context).node] },
];

/** Returns the content of `#/operator/PATH`. */
export function consolePage(context, path) {
  if (path.startsWith(EXPLANATIONS)) {
    const explanation = explanationPage(context, path.slice(EXPLANATIONS.length));
    return hasKeyOrToken() ? withMenu(context, {}, () => explanation) : explanation;
  }
  const page = PAGES.find((candidate) => candidate.path === path);
  if (page?.path) {
    document.title = page.label + " · " + document.title;
  }
  return withMenu(context, page, () => page.build(context));
}

export function accountPage(context, name) {
  return withMenu(context, PAGES.find((page) => page.path === "customers"), () => accountPanels(context, name));
}

function withMenu(context, page, build) {
  if (!hasKeyOrToken()) {
    return [signInPanel(context), context.mayReadPool() && healthPanels(context).node];
  }
  showMenu(context, page);
  return [limitsNote(), page ? whyNotOffered(context, page) ?? build() : h("p", { class: "empty" }, "There is no such page.")];
}

/** Shows the console's menu. `page` is its current entry, if any. */
export function showMenu(context, page) {
  const link = (other) => h("a", { href: "#/operator" + (other.path && "/" + other.path), "aria-current": other === page && "page" }, other.label);
  showConsoleMenu(PAGES.filter((other) => !whyNotOffered(context, other)).map(link));
}

/** Explains why buttons are missing. */
function limitsNote() {
  const text = adminElsewhere() ? withFullStop(sanitize(adminElsewhere()))
    : !hasScope("accounts:write") ? "Your key or token is read-only. Making changes needs the admin:write scope."
      : !hasScope("admin:write") && "Your key or token can change only customer accounts. Other changes need the admin:write scope.";
  return text && h("p", { class: "quiet" }, text);
}

/** Returns what is shown in place of a page that this credential or server does not have; otherwise null. */
function whyNotOffered(context, { label, scopes, ledger }) {
  if (scopes && !scopes.some(hasScope)) {
    return section(label, h("p", null, adminElsewhere() ? "This page is available only on the pool's own gateway." : "This page needs the " + scopes.join(" or ") + " scope."));
  }
  return ledger ? regionalServerPanel(context.pool()) : null;
}

function signInPanel(context) {
  return section("Sign in",
    h("p", null, "Finances, payouts and the causes of problems need the admin key, which the pool prints at its first start. An embedded pool writes it to first-admin-key.txt in its data directory instead."),
    h("p", { class: "more" }, h("button", { type: "button", class: "primary", click: context.openTokenDialog }, "Enter a key")));
}
