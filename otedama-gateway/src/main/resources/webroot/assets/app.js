// The application shell: header, footer, routing, the live connection and error messages.
import { get, hasKeyOrToken, Problem, setToken, signedInLink, token } from "./api.js";
import { rememberedAccount } from "./connect.js";
import { fill, h, outLink, redraw, setText } from "./dom.js";
import { eventsPage } from "./events.js";
import { minerHref, refreshTimes, safeName, sanitize } from "./format.js";
import { LiveFeed } from "./live.js";
import { minerPage } from "./miner.js";
import { dismiss, dismissAll, showNotice } from "./notices.js";
import { overviewPage } from "./overview.js";
import { blocksPage, paymentsPage } from "./pages.js";
import { loadOnDemand, withOwnCredential } from "./parts.js";
import { hasNoPayments } from "./payout.js";
import { statementPage } from "./statement.js";
import { watchHealth } from "./troubles.js";
import { INVALID_LINK, ownerPage, watchPage } from "./watch.js";
import { workerPage, workersPage } from "./workers.js";

const PAGES = new Map([["", overviewPage], ["blocks", blocksPage], ["workers", workersPage], ["payments", paymentsPage], ["events", eventsPage], ["operator", operatorPage]]);
/** Pages about the account, worker or sub-page that follows in the URL. */
const SUBJECT_PAGES = new Map([["miner", minerPage], ["worker", workerPage], ["statement", statementPage], ["watch", watchPage], ["owner", ownerPage], ["account", accountPage], ["operator", operatorPage]]);
const LINK_ROUTE = /^#\/(watch|owner)\//;
const CONNECTION_LABELS = { connecting: "Connecting", live: "Live", reconnecting: "Reconnecting", polling: "Polling" };
const THEMES = ["auto", "dark", "light"];
const TIME_REFRESH_MS = 10_000;
/** How long a temporary error is displayed; longer than the interval at which pages retry. */
const TEMPORARY_ERROR_MS = 35_000;

const byId = (id) => document.getElementById(id);
const main = byId("main");
let pool = null;
let page = null;
const poolListeners = new Set();

// errors

const connectionErrors = new Set();
const dismissTimers = new Map();

function showError(problem) {
  if (problem.name === "AbortError" || problem.isNoStore) {
    return;
  }
  if (!(problem instanceof Problem)) {
    console.error(problem);
  }
  if (problem.status === 401 && signedInLink()) {
    forgetToken();
    showNotice(INVALID_LINK);
    return;
  }
  if (problem.status === 401 || problem.status === 403) {
    const rejectedToken = token();
    if (problem.status === 401) {
      forgetToken();
    }
    showNotice(rejectedToken ? "Your key or token was not accepted: " + sanitize(problem.message) : "Sign in to see this.", h("button", { type: "button", class: "primary", click: openTokenDialog }, "Sign in"));
    return;
  }
  const text = problem.title && problem.title !== problem.message ? sanitize(problem.title) + ": " + sanitize(problem.message) : sanitize(problem.message);
  if (problem.status === 0) {
    connectionErrors.add(text);
  } else if (problem.isTemporary) {
    // Other requests may succeed while this one still fails, so the message is dismissed only once the error stops recurring.
    clearTimeout(dismissTimers.get(text));
    dismissTimers.set(text, setTimeout(() => dismiss(text), TEMPORARY_ERROR_MS));
  }
  showNotice(text);
}

function clearConnectionErrors() {
  connectionErrors.forEach(dismiss);
  connectionErrors.clear();
}

// pool state, shown in the header and published to the pages

const healthBanner = watchHealth(byId("troubles"), (state) => {
  byId("pool-sub").dataset.well = String(state === "running");
  setText(byId("pool-sub"), [pool?.network, state ?? "unreachable"].filter(Boolean).map(sanitize).join(" · "));
});

function showPool(value) {
  const isFirstResponse = pool === null;
  pool = value;
  setText(byId("pool-name"), sanitize(pool.name || "Mining pool"));
  healthBanner.show(pool);
  setText(byId("foot-text"), "Powered by Otedama " + sanitize(pool.version ?? ""));
  redraw(byId("links"), pool.links ?? [], () => (pool.links ?? []).map((link) => outLink(link.url, sanitize(link.name))));
  redraw(byId("contact"), pool.site?.contact, () => contactLine(pool.site?.contact));
  byId("nav-workers").hidden = (pool.site?.leaderboard === false || Boolean(pool.regionalServer)) && !hasKeyOrToken();
  byId("nav-payments").hidden = Boolean(pool.regionalServer) || (hasNoPayments(pool) && pool.coins?.length === 1);
  poolListeners.forEach((listener) => listener(pool));
  if (isFirstResponse && page) {
    // The page was built before the pool responded, so it lacks the coins and shows errors.
    dismissAll();
    route(false);
  }
}

function contactLine(text) {
  const url = /^https?:\/\/\S+$/i.test(text) ? text : /^(mailto:)?[^\s@]+@[^\s@]+$/.test(text) ? "mailto:" + text.replace("mailto:", "") : null;
  return text && ["Contact: ", url ? outLink(url, sanitize(text.replace("mailto:", ""))) : sanitize(text)];
}

const live = new LiveFeed((state) => {
  byId("live").dataset.state = state;
  setText(byId("live"), CONNECTION_LABELS[state]);
  if (state === "live") {
    clearConnectionErrors();
  }
}, (text) => showNotice(sanitize(text)));
live.on("pool", (message) => message.data && showPool(message.data));
live.on("blocks", (message) => {
  if (message.type === "block-found") {
    byId("live").title = "Newest block: " + sanitize(message.data?.height ?? "");
  }
});

// pages

/** What the shell provides to one page. Leaving the page cancels its requests, subscriptions and timers. */
class PageContext {
  #controller = new AbortController();
  #cleanups = [];
  showError = showError;
  /** Pages call this after a successful request. */
  reached = clearConnectionErrors;
  openTokenDialog = openTokenDialog;
  signIn = useToken;

  get signal() {
    return this.#controller.signal;
  }

  pool() {
    return pool;
  }

  /** The pool's own coin, followed by the merge-mined ones. Returns `[undefined]` until the pool has responded. */
  coins() {
    return pool?.coins?.map((coin, index) => ({ ...coin, merged: index > 0 })) ?? [undefined];
  }

  coin(ticker) {
    return this.coins().find((coin) => coin?.ticker === ticker);
  }

  /** Calls the listener with the pool's state now, and whenever it changes. */
  onPool(listener) {
    poolListeners.add(listener);
    this.#cleanups.push(() => poolListeners.delete(listener));
    if (pool) {
      listener(pool);
    }
  }

  on(topic, listener) {
    this.#cleanups.push(live.on(topic, listener));
  }

  /** Repeats an action while the tab is visible. */
  every(milliseconds, action) {
    const timer = setInterval(() => document.hidden || action(), milliseconds);
    this.#cleanups.push(() => clearInterval(timer));
  }

  dispose() {
    this.#controller.abort();
    this.#cleanups.forEach((cleanup) => cleanup());
  }
}

function route(navigated) {
  if (location.hash && !location.hash.startsWith("#/")) {
    return;
  }
  const [kind, ...rest] = location.hash.slice(2).split("/");
  const buildPage = (rest.length > 0 ? SUBJECT_PAGES : PAGES).get(kind);
  page?.context.dispose();
  const context = new PageContext();
  const subject = decode(rest.join("/"));
  const view = buildPage && subject !== null ? buildPage(context, subject) : notFoundPage();
  page = { context };
  const heading = h("h1", { tabindex: "-1" }, view.title);
  fill(main, h("div", { class: view.untitled ? "hidden" : "title" }, heading, view.subject), view.node);
  document.title = view.title + " · " + sanitize(pool?.name || "Mining pool");
  const account = rememberedAccount();
  byId("nav-miner").hidden = !account && !signedInLink();
  byId("nav-miner").setAttribute("href", signedInLink() ?? minerHref(account));
  const current = ["operator", "account"].includes(kind) ? "#/operator" : location.hash || "#/";
  for (const link of byId("nav").children) {
    if (link.getAttribute("href") === current) {
      link.setAttribute("aria-current", "page");
    } else {
      link.removeAttribute("aria-current");
    }
  }
  if (navigated) {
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

function notFoundPage() {
  return { title: "Page not found", node: [h("p", { class: "empty" }, "There is no such page. ", h("a", { href: "#/" }, "Go to the overview"))] };
}

function operatorPage(context, path) {
  return { title: "Operator", node: loadOnDemand(context, withOwnCredential(import("./operator.js")), ({ consolePage }) => consolePage(context, path)) };
}

function accountPage(context, name) {
  const subject = h("p", { class: "subject" }, h("strong", null, safeName(name)));
  return { title: "Account", subject, node: loadOnDemand(context, withOwnCredential(import("./operator.js")), (module) => module.accountPage(context, name)) };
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
  } catch (storageError) {
    // Without storage, the choice lasts until the page is reloaded.
  }
  setText(byId("theme"), "Theme: " + next);
  document.dispatchEvent(new Event("themechange"));
}

function openTokenDialog() {
  byId("token-input").value = token() ?? "";
  byId("token-dialog").showModal();
}

function useToken(value) {
  setToken(value);
  byId("token-dialog").close();
  showSignInState();
  dismissAll();
  live.reconnect();
  start();
}

/** The page of a link would sign in with that link again, so it is left. */
function useEnteredToken(value) {
  if (LINK_ROUTE.test(location.hash) && value !== token()) {
    location.hash = "#/";
  }
  useToken(value);
}

/** Drops a rejected token, so that it is not sent again every few seconds. */
function forgetToken() {
  setToken(null);
  showSignInState();
}

function showSignInState() {
  setText(byId("token-open"), token() ? "Signed in" : "Sign in");
  byId("nav-operator").hidden = !hasKeyOrToken();
}

async function start() {
  try {
    showPool(await get("pool"));
    clearConnectionErrors();
  } catch (problem) {
    showError(problem);
  }
  if (!pool || token()) {
    healthBanner.refresh();
  }
  route(false);
}

byId("theme").addEventListener("click", () => setTheme(THEMES[(THEMES.indexOf(theme()) + 1) % THEMES.length]));
byId("token-open").addEventListener("click", openTokenDialog);
byId("token-cancel").addEventListener("click", () => byId("token-dialog").close());
byId("token-clear").addEventListener("click", () => useEnteredToken(null));
byId("token-form").addEventListener("submit", (event) => {
  event.preventDefault();
  useEnteredToken(byId("token-input").value.trim() || null);
});
byId("skip").addEventListener("click", (event) => {
  event.preventDefault();
  main.focus();
});
addEventListener("hashchange", () => route(true));
setTheme(theme());
showSignInState();
setInterval(refreshTimes, TIME_REFRESH_MS);
live.reconnect();
start();
