// The Operator page. It and the modules that only it uses are loaded on demand, so miners never download them.
import { accountsPanel } from "./accounts.js";
import { get, hasKeyOrToken, hasScope, query } from "./api.js";
import { bansPanel } from "./bans.js";
import { regionalServerPanel } from "./connect.js";
import { keysPanel, tokensPanel } from "./credentials.js";
import { difficultyPanel } from "./difficulty.js";
import { h, redraw } from "./dom.js";
import { financesPanel } from "./finances.js";
import { healthPanels } from "./health.js";
import { coinPath } from "./lists.js";
import { load, loading, section } from "./parts.js";
import { payoutsPanel } from "./payout-run.js";
import { restorePanel } from "./restore.js";
import { upstreamEarningsPanel } from "./upstream-earnings.js";

const REFRESH_MS = 15_000;
const PAGE_ROWS = 500;
const UNCONFIRMED = ["INTENDED", "BROADCAST", "CONFLICTED"];

export function operatorPanels(context) {
  if (!hasKeyOrToken()) {
    return [signInPanel(context), healthPanels(context).node];
  }
  const referral = regionalServerPanel(context.pool());
  const ledgerPanels = referral ? [referral] : [moneyPanels(context), accountsPanel(context)];
  const readOnlyNote = !hasScope("accounts:write") && h("p", { class: "quiet" }, "Your key or token is read-only. Making changes needs the admin:write scope.");
  return [readOnlyNote, ...ledgerPanels, healthPanels(context).node, difficultyPanel(), bansPanel(context), keysPanel(context), tokensPanel(context)];
}

function signInPanel(context) {
  return section("Sign in",
    h("p", null, "Finances, payouts and the causes of problems need the admin key, which the pool prints at its first start. An embedded pool writes it to first-admin-key.txt in its data directory instead."),
    h("p", { class: "more" }, h("button", { type: "button", class: "primary", click: context.openTokenDialog }, "Enter a key")));
}

/** The finances and payouts of every coin, and upstream earnings. An action in one of them refreshes all. */
function moneyPanels(context) {
  const coinPanels = h("div", { class: "column" }, loading());
  const refresh = () => {
    earnings.refresh();
    load(context, coinPanels, "admin/balances", async ({ items }, isLatest) => {
      const states = await Promise.all(items.map((balances) => fetchCoinState(context, balances)));
      if (isLatest()) {
        redraw(coinPanels, states, () => states.map((state) => [restorePanel(state, refresh), financesPanel(state, refresh), payoutsPanel(state, refresh)]));
      }
    });
  };
  const earnings = upstreamEarningsPanel(context, refresh);
  refresh();
  context.every(REFRESH_MS, refresh);
  return [coinPanels, earnings.node];
}

async function fetchCoinState(context, balances) {
  const coin = context.coin(balances.ticker);
  const hasWallet = Boolean(balances.nextPayout.state);
  const [payout, lostBlocks] = await Promise.all([
    hasWallet ? get(coinPath("admin/payout", coin), context.signal).catch(context.showError) : null,
    fetchByStatus(context, query(coinPath("blocks", coin), { status: "LOST" }), ["LOST"])]);
  const unconfirmed = await fetchByStatus(context, coinPath("payments", coin), UNCONFIRMED, payout?.status.openPayments ?? 0);
  // Omits the coin's live figures, which would redraw the buttons while the operator uses them.
  return { balances, coin: coin && { ticker: coin.ticker, decimals: coin.decimals, merged: coin.merged, explorer: coin.explorer }, hasScheme: context.pool()?.scheme !== "", payout, unconfirmed, lostBlocks };
}

/**
 * Returns `{items, error}`: every row with one of the statuses, however old, and why the list is incomplete if it is. Paging stops once
 * the `expected` number has been found.
 */
async function fetchByStatus(context, path, statuses, expected = Infinity) {
  const items = [];
  try {
    let cursor = "";
    while (cursor !== null && items.length < expected) {
      const page = await get(query(path, { limit: PAGE_ROWS, cursor }), context.signal);
      items.push(...page.items.filter((item) => statuses.includes(item.status)));
      cursor = page.next ?? null;
    }
    return { items };
  } catch (problem) {
    return { items, error: problem.message };
  }
}
