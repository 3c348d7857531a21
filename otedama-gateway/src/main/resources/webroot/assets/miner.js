// One miner: which machines need a look, what is its own, when it is paid, and what it may expect.
import { get } from "./api.js";
import { HashrateChart } from "./chart.js";
import { connect, findMe } from "./connect.js";
import { fill, h, redraw, setText } from "./dom.js";
import { about, amount, badge, coins, encode, hashrate, minerHref, plain, percent, relative, si, time, wait, whole } from "./format.js";
import { minerCoins } from "./merged.js";
import { ownName, paymentColumns, workerColumns } from "./pages.js";
import { copyButton, loading, section, tiles } from "./parts.js";
import { nextPayout } from "./payout.js";
import { PagedTable } from "./table.js";
import { words } from "./words.js";

const REFRESH_MS = 15_000;
/** More would push the balance off a phone's first screen. */
const SILENT_SHOWN = 2;

export function minerPage(context, account) {
  const path = "miners/" + encode(account);
  const body = h("div", { class: "column" }, loading());
  let known = null;

  const update = (miner) => {
    if (!known) {
      known = knownMiner(context, path);
      fill(body, known.node);
    }
    known.show(miner);
  };
  const unknown = async () => {
    const login = await get("addresses/" + encode(account), context.signal);
    if (login.account && login.account !== account) {
      location.replace(minerHref(login.account));
    } else if (!known) {
      redraw(body, login, () => (login.account ? welcome(context, account) : mistyped(account, login.problem)));
    }
  };
  const ask = () => get(path, context.signal)
    .then(update, (problem) => (problem.status === 404 ? unknown() : Promise.reject(problem)))
    .then(context.reached, (problem) => {
      if (!context.signal.aborted) {
        context.failed(problem);
        if (!known) {
          fill(body, h("p", { class: "empty" }, problem.message, " ", h("button", { type: "button", click: ask }, "Try again")));
        }
      }
    });
  ask();
  context.on("miner:" + account, (message) => message.data && update(message.data));
  context.every(REFRESH_MS, ask);
  return {
    title: "Miner",
    node: [h("p", { class: "miner-address" }, h("code", { dir: "ltr" }, plain(account)), copyButton(account, "address")), body],
    dispose: () => known?.dispose(),
  };
}

function welcome(context, account) {
  return [
    section("Welcome", h("p", null, "No share from this address yet. Enter these lines into your machine: this page fills by itself as soon as it connects.")),
    connect(context, account)];
}

function mistyped(account, problem) {
  return [section("This address is mistyped, or of another coin", h("p", null, "A machine with this user name is refused: " + plain(problem))), findMe(account)];
}

function knownMiner(context, path) {
  const unit = context.pool()?.coinUnit;
  const chart = new HashrateChart("Hashrate of this miner over 24 hours");
  const figures = new MinerFigures(unit);
  const lists = minerLists(context, path, unit);
  const refresh = () => lists.forEach((list) => list.table.refresh());
  chart.follow(context, path + "/hashrate");
  lists.forEach((list) => list.table.load());
  context.on("blocks", refresh);
  context.every(REFRESH_MS, refresh);
  return {
    node: [
      figures.node,
      h("section", { class: "panel hero", "aria-label": "Hashrate" }, figures.hero, chart.node),
      minerCoins(context, path),
      lists.map((list) => section(list.title, list.table.node)),
      words(),
    ],
    show(miner) {
      figures.show(miner);
      chart.live(Date.now(), miner.hashrate?.fiveMinutes);
    },
    dispose: () => chart.dispose(),
  };
}

function minerLists(context, path, unit) {
  return [
    { title: "Workers", table: new PagedTable(context, { path: path + "/workers", caption: "Workers of this miner", columns: workerColumns(context, false), empty: "No worker yet.", sort: "name", order: "asc" }) },
    { title: "Credits", table: new PagedTable(context, { path: path + "/credits", caption: "Credits by block", columns: creditColumns(unit), empty: "No block has credited this miner yet." }) },
    { title: "Payments", table: new PagedTable(context, { path: path + "/payments", caption: "Payments to this miner", columns: paymentColumns(unit, true), empty: "No payment yet." }) },
  ];
}

function creditColumns(unit) {
  return [
    { key: "height", label: "Block", cell: (credit) => h("span", { title: plain(credit.block) }, whole(credit.height)) },
    { key: "status", label: "Status", cell: (credit) => badge(credit.status) },
    { key: "owed", label: "Owed", number: true, cell: (credit) => [
      coins(credit.owed, unit), credit.direct > 0 ? h("span", { class: "quiet" }, " " + amount(credit.direct, unit) + " paid by the block itself") : null] },
    { key: "percent", label: "Part", number: true, cell: (credit) => percent(credit.percent, 3),
      question: (credit) => "Why did I get this amount for block " + whole(credit.height) + "?",
      explain: async (credit) => credit.explanation },
  ];
}

function silence(account, silent) {
  const row = (one) => h("li", null, ownName({ ...one, account }), one.connected ? " is connected, last share " : " is offline, last share ", time(one.sinceAt));
  const more = silent.slice(SILENT_SHOWN);
  return silent.length === 0 ? null : h("div", { class: "trouble" },
    h("strong", null, silent.length === 1 ? "1 machine is silent" : silent.length + " machines are silent"),
    h("ul", null, silent.slice(0, SILENT_SHOWN).map(row)),
    more.length > 0 ? h("details", null, h("summary", null, more.length + " more"), h("ul", null, more.map(row))) : null);
}

class MinerFigures {
  #unit;
  #rate = h("span", { class: "hero-value", "data-tile": "miner-hashrate" }, "–");
  #windows = [["oneMinute", "1 min"], ["oneHour", "1 h"], ["oneDay", "24 h"]]
    .map(([key, label]) => ({ key, label, value: h("dd", null, "–") }));
  #silent = h("div", { class: "silent" });
  #payout = h("section", { class: "panel payout", "aria-label": "Next payout" });
  #balances = tiles("Balances", "four balances", { payable: "Ready to be paid", immature: "Confirming", paying: "On its way", paid: "Paid" });
  #outlook = tiles("Shares and outlook", "three", {
    today: "Best share today", ever: "Best share ever", accepted: "Accepted shares", day: "An average day", wait: "Time to a block", machines: "Workers",
  });

  hero = h("div", { class: "hero-head" },
    h("div", null, h("h2", { class: "hero-label" }, "Hashrate"), this.#rate),
    h("dl", { class: "windows" }, this.#windows.map((window) => h("div", null, h("dt", null, window.label), window.value))));

  node = [this.#silent, this.#payout, this.#balances.node, this.#outlook.node];

  constructor(unit) {
    this.#unit = unit;
  }

  show(miner) {
    setText(this.#rate, hashrate(miner.hashrate?.fiveMinutes));
    for (const window of this.#windows) {
      setText(window.value, hashrate(miner.hashrate?.[window.key]));
    }
    redraw(this.#silent, miner.silent ?? [], () => silence(miner.account, miner.silent ?? []));
    redraw(this.#payout, [miner.nextPayout, miner.balance], () => {
      const { when, why } = nextPayout(miner, this.#unit);
      return [h("h2", { class: "hero-label" }, "Next payout"), h("p", { class: "tile-value", "data-tile": "payout" }, when), h("p", { class: "quiet" }, why)];
    });
    this.#showBalances(miner);
    this.#showOutlook(miner);
  }

  #showBalances({ balance, maturity }) {
    const notes = {
      payable: "not sent yet", immature: maturity ? "yours after " + whole(maturity) + " confirmations" : "not yours yet", paying: "just sent", paid: "received",
    };
    for (const [key, note] of Object.entries(notes)) {
      this.#balances[key].set(coins(balance?.[key]), (this.#unit ? this.#unit + ", " : "") + note);
    }
  }

  #showOutlook(miner) {
    const all = this.#outlook;
    const best = miner.bestShare ?? {};
    all.today.set(si(best.today), "since midnight, UTC");
    all.ever.set(si(best.ever), best.everAt ? relative(best.everAt) : "no share yet");
    all.accepted.set(whole(miner.acceptedShares), whole(miner.rejectedShares) + " rejected" + (miner.lastShareAt ? ", last " + relative(miner.lastShareAt) : ""));
    all.day.set(about(miner.dayEarnings), (this.#unit ?? "") + (miner.scheme === "solo" ? " in the long run: a block pays all at once" : " at this hashrate, after the fee"));
    all.wait.set(wait(miner.blockSeconds), "on average, for your machines alone");
    all.machines.set(whole(miner.connected), "connected, of " + whole(miner.workers));
  }
}
