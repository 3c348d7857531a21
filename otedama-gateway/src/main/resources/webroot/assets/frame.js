// The header and footer around every page.
import { hasKeyOrToken, signedInLink } from "./api.js";
import { rememberedAccount } from "./connect.js";
import { fill, outLink, redraw, setText } from "./dom.js";
import { minerHref, sanitize } from "./format.js";
import { hasNoBlocks, hasNoPayments } from "./payout.js";

const THEMES = ["auto", "dark", "light"];
/** The console's own pages, and those that it links to. They keep its menu. */
const CONSOLE_PAGES = ["operator", "account", "worker", "miner", "statement"];

export const byId = (id) => document.getElementById(id);

export function showSite(pool) {
  setText(byId("pool-name"), sanitize(pool.name || "Mining pool"));
  setText(byId("foot-text"), "Powered by Otedama " + sanitize(pool.version ?? "") + (hasKeyOrToken() ? commitNote(pool) : ""));
  redraw(byId("links"), pool.links ?? [], () => (pool.links ?? []).map((link) => outLink(link.url, sanitize(link.name))));
  redraw(byId("contact"), pool.site?.contact, () => contactLine(pool.site?.contact));
}

/** The day is in UTC, so that it matches the output of `otedama --version`. */
function commitNote({ commit, committedAt }) {
  const day = new Date(committedAt ?? NaN).toJSON()?.slice(0, 10);
  return commit && day ? ` (${sanitize(commit)}, ${day})` : "";
}

/** Offers only the pages that this pool has, and that the visitor may read. */
export function showNavigation(pool, access) {
  const isOmitted = {
    "nav-overview": false,
    "nav-blocks": hasNoBlocks(pool),
    "nav-workers": (pool?.site?.leaderboard === false || pool?.regionalServer) && !hasKeyOrToken(),
    "nav-payments": pool && (pool.regionalServer || (hasNoPayments(pool) && pool.coins?.length === 1)),
    "nav-status": false,
    "api-link": false,
  };
  Object.entries(isOmitted).forEach(([id, omitted]) => byId(id).toggleAttribute("hidden", access !== "pool" || Boolean(omitted)));
  byId("live").hidden = access === "nothing";
}

function contactLine(text) {
  const url = /^https?:\/\/\S+$/i.test(text) ? text : /^(mailto:)?[^\s@]+@[^\s@]+$/.test(text) ? "mailto:" + text.replace("mailto:", "") : null;
  return text && ["Contact: ", url ? outLink(url, sanitize(text.replace("mailto:", ""))) : sanitize(text)];
}

/** Shows the console's menu in place of the public one, or the public one again if there are no `links`. */
export function showConsoleMenu(links) {
  const menu = fill(byId("console-nav"), links);
  menu.hidden = !links;
  byId("nav").hidden = Boolean(links);
  const current = menu.querySelector("[aria-current]");
  if (current) {
    menu.scrollLeft = current.offsetLeft - (menu.clientWidth - current.offsetWidth) / 2;
  }
}

export function markCurrentPage(kind, access) {
  if (!CONSOLE_PAGES.includes(kind) || !hasKeyOrToken()) {
    showConsoleMenu(null);
  }
  byId("console-nav").querySelector("[aria-current]")?.removeAttribute("aria-current");
  const account = rememberedAccount();
  byId("nav-miner").hidden = access === "nothing" || (!account && !signedInLink());
  byId("nav-miner").setAttribute("href", signedInLink() ?? minerHref(account));
  const current = ["operator", "account"].includes(kind) ? "#/operator" : location.hash || "#/";
  for (const link of byId("nav").children) {
    if (link.getAttribute("href") === current) {
      link.setAttribute("aria-current", "page");
    } else {
      link.removeAttribute("aria-current");
    }
  }
}

/** A page that was opened from the console notes that in its history entry, and so gets the console's menu again after a reload. */
export function keepConsoleMenu(context, loadConsole) {
  const menu = byId("console-nav");
  if (!menu.hidden) {
    history.replaceState({ hasConsoleMenu: true }, "");
  } else if (history.state?.hasConsoleMenu && hasKeyOrToken()) {
    // If the console fails to load, the public menu still leads to it.
    loadConsole().then(({ showMenu }) => context.signal.aborted || !menu.hidden || showMenu(context), () => {});
  }
}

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

export function startThemeButton() {
  byId("theme").addEventListener("click", () => setTheme(THEMES[(THEMES.indexOf(theme()) + 1) % THEMES.length]));
  setTheme(theme());
}
