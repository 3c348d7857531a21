// An account's hashrate, uptime and earnings by day. It is loaded on demand, because only customers and the miners of upstream pools see it.
import { about, amount, coins, isPositive } from "./amounts.js";
import { query } from "./api.js";
import { fill, h, redraw } from "./dom.js";
import { encode, hashrate, NONE, sanitize, uptimeLabel } from "./format.js";
import { coinPath } from "./lists.js";
import { figures, load, loading, sectionWithControls, switcher } from "./parts.js";
import { DataTable } from "./table.js";

const REFRESH_MS = 60_000;
const DAYS_SHOWN = 7;
const MONTHS_OFFERED = 3;
const DAY = new Intl.DateTimeFormat("en", { month: "short", day: "numeric", timeZone: "UTC" });
const MONTH = new Intl.DateTimeFormat("en", { month: "short", timeZone: "UTC" });

function spanLabel({ first, last }) {
  return DAY.formatRange(new Date(first), new Date(last));
}

/** `accountCoins` begin with the page's coin, whose key figures `onTiles` receives. Returns `{node, show(miner)}`. */
export function daysPanel(context, account, accountCoins, onTiles) {
  const [mainCoin] = accountCoins;
  const body = h("div", { class: "days" }, loading());
  const periods = h("div");
  const unsettled = h("div", { class: "alerts" });
  const choice = { coin: mainCoin, month: "", isExpanded: false };
  const pathOf = ({ coin, month }) => query(coinPath("miners/" + encode(account) + "/days", coin), { month });
  let balance = null;

  const showDays = (days, coin) => redraw(body, [days, coin.ticker], () => dayList(days, coin, choice));
  const choose = (change) => {
    const { coin } = Object.assign(choice, change);
    unsettled.hidden = coin !== mainCoin;
    load(context, body, pathOf(choice), (days) => showDays(days, coin));
  };
  // The key figures stay current while another month or coin is chosen.
  const refresh = () => {
    const isShown = choice.coin === mainCoin && !choice.month;
    load(context, isShown ? body : h("div"), pathOf({ coin: mainCoin }), (days) => {
      onTiles(keyFigures(days, mainCoin));
      redraw(periods, days.today, () => switcher("Period", [["", "30 days"], ...recentMonths(days.today)], choice.month, (month) => choose({ month })));
      return isShown ? showDays(days, mainCoin) : choose({});
    });
  };
  context.every(REFRESH_MS, refresh);
  const coinChoice = accountCoins.length > 1 && switcher("Coin", accountCoins.map((coin, index) => [index, sanitize(coin.ticker)]), 0, (index) => choose({ coin: accountCoins[index] }));
  return {
    node: sectionWithControls("Daily history", h("div", { class: "account-actions" }, coinChoice, periods), unsettled, body,
      h("p", { class: "quiet" }, "Days are in UTC. Earnings are after your fee, and count on the day on which they were credited, as in your statement. "
        + "Uptime is the part of the time in which your workers did their usual work.")),
    show(miner) {
      const value = isPositive(miner.unsettled) && about(miner.unsettled, mainCoin);
      redraw(unsettled, value, () => value && h("p", { class: "unsettled" }, h("span", { class: "badge" }, "Unsettled"), " Work worth ", h("strong", null, value), " before your fee is not listed yet. It is credited when the upstream pool pays."));
      if (balance !== JSON.stringify(miner.balance)) {
        balance = JSON.stringify(miner.balance);
        refresh();
      }
    },
  };
}

function recentMonths(today) {
  const date = new Date(today);
  return Array.from({ length: MONTHS_OFFERED }, (unused, back) => new Date(Date.UTC(date.getUTCFullYear(), date.getUTCMonth() - back)))
    .map((month) => [month.toISOString().slice(0, 7), MONTH.format(month)]);
}

function keyFigures({ today, items, total, average }, coin) {
  const earlier = [["yesterday", items.find((day) => day.date < today)], ["30 days", total]].filter(([, period]) => uptimeLabel(period) !== NONE);
  return {
    uptime: [uptimeLabel(items.find((day) => day.date === today)), earlier.map(([label, period]) => label + " " + uptimeLabel(period)).map((text) => text.replaceAll(" ", "\u00a0")).join(", ") || "not measured yet"],
    earnings: average && [amount(average.net, coin), (average.days.first === average.days.last ? "for " : "average of ") + spanLabel(average.days) + ", after your fee"],
  };
}

function dayList({ today, complete, items, total }, coin, choice) {
  const totals = figures("Totals of the period", "boxed");
  totals.show([["period-net", "Earnings", amount(total.net, coin)], ["period-fee", "Pool fee, already deducted", total.fee === null ? "unknown" : amount(total.fee, coin)], ["period-uptime", "Uptime", uptimeLabel(total)]]);
  const table = new DataTable({ caption: "Days", empty: "No mining in this period.", columns: [
    { label: "Day", spot: "a", cell: ({ date }) => (date === today ? "Today" : DAY.format(new Date(date))) },
    { label: "Hashrate", spot: "c", number: true, cell: (day) => hashrate(day.hashrate) },
    { label: "Uptime", spot: "d", hint: true, number: true, cell: (day) => [day.uptimeBasisPoints !== null && h("progress", { value: day.uptimeBasisPoints / 10_000, "aria-hidden": "true" }), h("span", { class: "uptime" }, uptimeLabel(day))] },
    { label: "Pool fee", number: true, cell: (day) => (day.fee === null ? "unknown" : isPositive(day.fee) ? coins(day.fee, coin) : NONE) },
    { label: "Credited", spot: "b", number: true, cell: (day) => (isPositive(day.net) ? coins(day.net, coin) : NONE) },
    items.some((day) => day.paidDays.length > 0) && { label: "For work on", spot: "h", text: true, cell: ({ paidDays }) => paidDays.length > 0 && h("span", { class: "cell", "data-hint": "Credited for work on" }, paidDays.map(spanLabel).join(", ")) },
  ].filter(Boolean) });
  const more = h("div");
  const showRows = () => {
    table.show(choice.isExpanded ? items : items.slice(0, DAYS_SHOWN));
    fill(more, !choice.isExpanded && items.length > DAYS_SHOWN && h("button", { type: "button", click: expand }, "Show all " + items.length + " days"));
  };
  const expand = () => {
    choice.isExpanded = true;
    showRows();
    table.node.focus({ preventScroll: true });
  };
  showRows();
  return [!complete && h("p", { class: "trouble" }, "The pool lacks a part of this period's history, so these figures may be too low."), items.length > 0 && totals.node, table.node, more];
}
