// The Blocks and Payments pages, and those that stand in for a page that cannot be shown.
import { fill, h } from "./dom.js";
import { integer, percent, sanitize, si, time } from "./format.js";
import { blockListOptions, coinList, coinPath, coinSources, paymentListOptions } from "./lists.js";
import { figures, load, loading, section } from "./parts.js";

const REFRESH_MS = 30_000;

const ROUNDS = {
  timeOf: (round) => round.endedAt ?? Infinity,
  empty: "No rounds yet.",
  limit: 10,
  sizes: false,
  columns: [
    { label: "Round", spot: "a", cell: (round) => sanitize(round.coin?.ticker) + " " + (round.endedAt ? integer(round.height) : "in progress") },
    { label: "Started", spot: "c", hint: true, cell: (round) => time(round.startedAt) },
    { label: "Ended", cell: (round) => time(round.endedAt) },
    { label: "Shares", spot: "d", hint: true, number: true, cell: (round) => integer(round.shares) },
    { label: "Hashes", number: true, cell: (round) => h("span", { title: String(round.work) }, si(round.work)) },
    { label: "Effort", spot: "b", hint: true, number: true, cell: (round) => percent(round.effortPercent, 0) },
  ],
};

export function blocksPage(context) {
  return {
    title: "Blocks",
    node: [
      coinList(context, "Found blocks", coinSources(context, "blocks"), blockListOptions(context.pool())),
      section("Luck", context.coins().map((coin) => luckPanel(context, coin)),
        h("p", { class: "quiet" }, "Luck above 100% means that blocks came sooner than expected. Effort is its inverse, for a single round.")),
      coinList(context, "Rounds", coinSources(context, "rounds"), ROUNDS),
    ],
  };
}

function luckPanel(context, coin) {
  const node = h("div", { class: "luck" }, loading());
  const ticker = sanitize(coin?.ticker);
  const tiles = figures("Luck of " + ticker, "boxed");
  const refresh = () => load(context, node, coinPath("luck", coin), ({ items }) => {
    tiles.show(items.map((item) => ["luck", item.blocks === 1 ? "Last " + ticker + " block" : "Last " + item.blocks + " " + ticker + " blocks", percent(item.percent, 0)]));
    fill(node, items.length > 0 ? tiles.node : h("p", { class: "empty" }, "Luck is shown after the first " + ticker + " block."));
  });
  refresh();
  context.on("blocks", refresh);
  context.every(REFRESH_MS, refresh);
  return node;
}

export function notFoundPage() {
  return { title: "Page not found", node: [h("p", { class: "empty" }, "There is no such page. ", h("a", { href: "#/" }, "Go to the overview"))] };
}

export function privatePoolPage({ openTokenDialog }) {
  return { title: "This pool is private", node: h("div", { class: "pairs" },
    section("For customers", h("p", null, "Open the personal link that the pool's operator has sent you. It shows your hashrate, uptime and earnings. If you have lost it, ask for a new one.")),
    section("For the operator", h("p", null, "Sign in with an API key or a token."), h("p", { class: "more" }, h("button", { type: "button", class: "primary", click: openTokenDialog }, "Sign in")))) };
}

export function paymentsPage(context) {
  const paysInCoinbase = context.pool()?.nextPayout?.by === "COINBASE";
  return {
    title: "Payments",
    node: [coinList(context, "Sent to miners", coinSources(context, "payments"), paymentListOptions(false),
      paysInCoinbase ? h("p", { class: "quiet" }, "Rewards that a block pays directly in its coinbase are not listed here.") : null)],
  };
}
