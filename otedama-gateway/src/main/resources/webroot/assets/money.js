// The console's Payouts and Finances pages, which have a panel for each coin.
import { get, query } from "./api.js";
import { h, redraw } from "./dom.js";
import { financesPanel, financeTiles } from "./finances.js";
import { coinPath } from "./lists.js";
import { load, loading } from "./parts.js";
import { payoutsPanel } from "./payout-run.js";
import { restorePanels } from "./restore.js";
import { HEALTH_PATH } from "./troubles.js";
import { upstreamEarningsPanel } from "./upstream-earnings.js";

const REFRESH_MS = 15_000;
const PAGE_ROWS = 500;
const UNCONFIRMED = ["INTENDED", "BROADCAST", "CONFLICTED"];

export function payoutsPage(context) {
  const fetchPayouts = async (balances, coin) => {
    const hasWallet = Boolean(balances.nextPayout.state);
    const payout = hasWallet ? await get(coinPath("admin/payout", coin), context.signal).catch(context.showError) : null;
    const unconfirmed = await fetchByStatus(context, coinPath("payments", coin), UNCONFIRMED, payout?.status.openPayments ?? 0);
    const hold = hasWallet ? null : await fetchHold(context, coin).catch(context.showError);
    return { hasScheme: context.pool()?.scheme !== "", hold, payout, unconfirmed };
  };
  const panels = coinPanels(context, fetchPayouts, (state) => [financeTiles(state.balances, state.coin, ["owed", "wallet", "surplus"]), payoutsPanel(state, panels.refresh)]);
  keepCurrent(context, panels.refresh);
  return panels.node;
}

/** A coin without a wallet has no payout status, so only health reports a pause or hold on it. */
async function fetchHold(context, coin) {
  const name = coin?.merged ? "payments " + coin.ticker : "payments";
  const { components } = await get(HEALTH_PATH, context.signal);
  return components.filter(({ component }) => component === name).flatMap((payments) => [payments, ...payments.parts])
    .find(({ code }) => ["PAYMENTS_HELD_BY_POOL", "PAYMENTS_PAUSED"].includes(code));
}

/** An action in one panel refreshes all. */
export function financesPage(context) {
  const refresh = () => {
    earnings.refresh();
    panels.refresh();
  };
  const restores = restorePanels(context, refresh);
  const fetchMore = async (balances, coin) => {
    if (coin) {
      restores.update(balances, coin);
    }
    return { lostBlocks: await fetchByStatus(context, query(coinPath("blocks", coin), { status: "LOST" }), ["LOST"]) };
  };
  const panels = coinPanels(context, fetchMore, (state) => financesPanel(state, refresh));
  const earnings = upstreamEarningsPanel(context, refresh);
  keepCurrent(context, refresh);
  return [restores.node, panels.node, earnings.node];
}

function keepCurrent(context, refresh) {
  refresh();
  context.every(REFRESH_MS, refresh);
}

/** Returns `{node, refresh}`. `render` receives each coin's `{balances, coin}`, together with what `fetchMore(balances, coin)` resolves to. */
function coinPanels(context, fetchMore, render) {
  const node = h("div", { class: "column" }, loading());
  const fetchState = async (balances) => {
    const coin = context.coin(balances.ticker);
    // Omits the coin's live figures, which would redraw the buttons while the operator uses them.
    return { balances, coin: coin && { ticker: coin.ticker, decimals: coin.decimals, symbol: coin.symbol, merged: coin.merged, explorer: coin.explorer }, ...await fetchMore(balances, coin) };
  };
  // Returns nothing, so that a dialog does not wait for it.
  const refresh = () => {
    load(context, node, "admin/balances", async ({ items }, isLatest) => {
      const states = await Promise.all(items.map(fetchState));
      if (isLatest()) {
        redraw(node, states, () => states.map(render));
      }
    });
  };
  return { node, refresh };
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
