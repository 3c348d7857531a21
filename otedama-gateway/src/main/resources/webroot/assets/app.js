// The application shell: header, footer, routing, the live connection and error messages.
import { get, Problem, setToken, token } from "./api.js";
import { remembered } from "./connect.js";
import { h, fill, outLink, redraw, setText } from "./dom.js";
import { eventsPage } from "./events.js";
import { minerHref, plain, refreshTimes } from "./format.js";
import { LiveFeed } from "./live.js";
import { minerPage } from "./miner.js";
import { operatorPage } from "./operator.js";
import { overviewPage } from "./overview.js";
import { blocksPage, paymentsPage } from "./pages.js";
import { hasNoPayments } from "./payout.js";
import { statementPage } from "./statement.js";
import { followTroubles } from "./troubles.js";
import { workerPage, workersPage } from "./workers.js";

const PAGES = new Map([["", overviewPage], ["blocks", blocksPage], ["workers", workersPage], ["payments", paymentsPage], ["events", eventsPage], ["operator", operatorPage]]);
/** Pages about the account or worker that follows in the URL. */
const SUBJECT_PAGES = new Map([["miner", minerPage], ["worker", workerPage], ["statement", statementPage]]);
const LIVE_WORDS = { connecting: "Connecting", live: "Live", reconnecting: "Reconnecting", polling: "Polling" };
const THEMES = ["auto", "dark", "light"];
const TIMES_MS = 10_000;
const MAX_NOTICES = 3;
/** How long a temporary error stays; longer than the interval at which pages retry. */
const PASSING_MS = 35_000;

const byId = (id) => document.getElementById(id);
const main = byId("main");
let pool = null;
let page = null;
const poolListeners = new Set();

// messages

const notices = new Map();

/** Shows a message once, however often it is reported. */
function notice(text, action) {
  if (notices.has(text)) {
    return;
  }
  if (notices.size >= MAX_NOTICES) {
    dismiss(notices.keys().next().value);
  }
  const node = h("div", { class: "notice" }, h("p", null, text), action,
    h("button", { type: "button", "aria-label": "Dismiss: " + text, click: () => dismiss(text) }, "Dismiss"));
  notices.set(text, node);
  byId("notices").append(node);
}

function dismiss(text) {
  notices.get(text)?.remove();
  notices.delete(text);
}

const unreachable = new Set();
const passing = new Map();

function failed(problem) {
  if (problem.name === "AbortError" || problem.isNoStore) {
    return;
  }
  if (!(problem instanceof Problem)) {
    console.error(problem);
  }
  if (problem.status === 401 || problem.status === 403) {
    const refused = token();
    if (problem.status === 401) {
      forgetToken();
    }
    notice(refused ? "Your key or token was not accepted: " + plain(problem.message) : "Sign in to see this.", h("button", { type: "button", class: "primary", click: openToken }, "Sign in"));
    return;
  }
  const text = problem.title && problem.title !== problem.message ? plain(problem.title) + ": " + plain(problem.message) : plain(problem.message);
  if (problem.status === 0) {
    unreachable.add(text);
  } else if (problem.isTemporary) {
    // Another request's success says nothing about this one, so the message stays until it stops recurring.
    clearTimeout(passing.get(text));
    passing.set(text, setTimeout(() => dismiss(text), PASSING_MS));
  }
  notice(text);
}

function reached() {
  unreachable.forEach(dismiss);
  unreachable.clear();
}

// the pool, in the header and for the pages

const troubles = followTroubles(byId("troubles"), (state) => {
  byId("pool-sub").dataset.well = String(state === "running");
  setText(byId("pool-sub"), [pool?.network, state ?? "unreachable"].filter(Boolean).map(plain).join(" · "));
});

function showPool(value) {
  const first = pool === null;
  pool = value;
  setText(byId("pool-name"), plain(pool.name || "Mining pool"));
  troubles.show(pool);
  setText(byId("foot-text"), "Powered by Otedama " + plain(pool.version ?? ""));
  redraw(byId("links"), pool.links ?? [], () => (pool.links ?? []).map((link) => outLink(link.url, plain(link.name))));
  redraw(byId("contact"), pool.site?.contact, () => contact(pool.site?.contact));
  byId("nav-workers").hidden = pool.site?.leaderboard === false && !token();
  byId("nav-payments").hidden = hasNoPayments(pool) && pool.coins?.length === 1;
  poolListeners.forEach((listener) => listener(pool));
  if (first && page) {
    // The page was built before the pool responded, so it lacks the coins and shows errors.
    [...notices.keys()].forEach(dismiss);
    route(false);
  }
}

function contact(text) {
  const url = /^https?:\/\/\S+$/i.test(text) ? text : /^(mailto:)?[^\s@]+@[^\s@]+$/.test(text) ? "mailto:" + text.replace("mailto:", "") : null;
  return text && ["Contact: ", url ? outLink(url, plain(text.replace("mailto:", ""))) : plain(text)];
}

const live = new LiveFeed((state) => {
  byId("live").dataset.state = state;
  setText(byId("live"), LIVE_WORDS[state]);
  if (state === "live") {
    reached();
  }
}, (text) => notice(plain(text)));
live.on("pool", (message) => message.data && showPool(message.data));
live.on("blocks", (message) => {
  if (message.type === "block-found") {
    byId("live").title = "Newest block: " + plain(message.data?.height ?? "");
  }
});

// pages

class Context {
  #stop = new AbortController();
  #ends = [];
  failed = failed;
  reached = reached;
  openToken = openToken;

  get signal() {
    return this.#stop.signal;
  }

  pool() {
    return pool;
  }

  /** The pool's own coin, followed by the merged ones. Until the pool has responded, that is one unknown coin. */
  coins() {
    return pool?.coins?.map((coin, index) => ({ ...coin, merged: index > 0 })) ?? [undefined];
  }

  coin(ticker) {
    return this.coins().find((coin) => coin?.ticker === ticker);
  }

  /** Calls the listener with the pool's state now, and whenever it changes. */
  onPool(listener) {
    poolListeners.add(listener);
    this.#ends.push(() => poolListeners.delete(listener));
    if (pool) {
      listener(pool);
    }
  }

  on(topic, listener) {
    this.#ends.push(live.on(topic, listener));
  }

  /** Repeats an action while the tab is visible. */
  every(milliseconds, action) {
    const timer = setInterval(() => document.hidden || action(), milliseconds);
    this.#ends.push(() => clearInterval(timer));
  }

  end() {
    this.#stop.abort();
    this.#ends.forEach((end) => end());
  }
}

function route(moved) {
  if (location.hash && !location.hash.startsWith("#/")) {
    return;
  }
  const [kind, ...rest] = location.hash.slice(2).split("/");
  const make = (rest.length > 0 ? SUBJECT_PAGES : PAGES).get(kind);
  page?.context.end();
  const context = new Context();
  const subject = decode(rest.join("/"));
  const built = make && subject !== null ? make(context, subject) : missing();
  page = { context };
  const heading = h("h1", { tabindex: "-1" }, built.title);
  fill(main, h("div", { class: built.untitled ? "hidden" : "title" }, heading, built.subject), built.node);
  document.title = built.title + " · " + plain(pool?.name || "Mining pool");
  const mine = remembered();
  byId("nav-miner").hidden = !mine;
  byId("nav-miner").setAttribute("href", minerHref(mine));
  for (const link of byId("nav").children) {
    if (link.getAttribute("href") === (location.hash || "#/")) {
      link.setAttribute("aria-current", "page");
    } else {
      link.removeAttribute("aria-current");
    }
  }
  if (moved) {
    scrollTo(0, 0);
    heading.focus({ preventScroll: true });
  }
}

/** The inverse of `encode`; null for a malformed URL. */
function decode(text) {
  try {
    return decodeURIComponent(text).replaceAll("\uff0e", ".");
  } catch (malformed) {
    return null;
  }
}

function missing() {
  return { title: "Page not found", node: [h("p", { class: "empty" }, "There is no such page. ", h("a", { href: "#/" }, "Go to the overview"))] };
}

// theme and token

function theme() {
  return document.documentElement.dataset.theme ?? "auto";
}

function setTheme(next) {
  if (next === "auto") {
    delete document.documentElement.dataset.theme;
  } else {
    document.documentElement.dataset.theme = next;
  }
  try {
    localStorage.setItem("theme", next);
  } catch (blocked) {
    // Without storage, the choice lasts until the page is reloaded.
  }
  setText(byId("theme"), "Theme: " + next);
  document.dispatchEvent(new Event("themechange"));
}

function openToken() {
  byId("token-input").value = token() ?? "";
  byId("token-dialog").showModal();
}

function useToken(value) {
  setToken(value);
  byId("token-dialog").close();
  showToken();
  [...notices.keys()].forEach(dismiss);
  live.reconnect();
  start();
}

/** Drops a rejected token, so that it is not sent again every few seconds. */
function forgetToken() {
  setToken(null);
  showToken();
}

function showToken() {
  setText(byId("token-open"), token() ? "Signed in" : "Sign in");
  byId("nav-operator").hidden = !token();
}

async function start() {
  try {
    showPool(await get("pool"));
    reached();
  } catch (problem) {
    failed(problem);
  }
  if (!pool || token()) {
    troubles.ask();
  }
  route(false);
}

byId("theme").addEventListener("click", () => setTheme(THEMES[(THEMES.indexOf(theme()) + 1) % THEMES.length]));
byId("token-open").addEventListener("click", openToken);
byId("token-cancel").addEventListener("click", () => byId("token-dialog").close());
byId("token-clear").addEventListener("click", () => useToken(null));
byId("token-form").addEventListener("submit", (event) => {
  event.preventDefault();
  useToken(byId("token-input").value.trim() || null);
});
byId("skip").addEventListener("click", (event) => {
  event.preventDefault();
  main.focus();
});
addEventListener("hashchange", () => route(true));
setTheme(theme());
showToken();
setInterval(refreshTimes, TIMES_MS);
live.reconnect();
start();
