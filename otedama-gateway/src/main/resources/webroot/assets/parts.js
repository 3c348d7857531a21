// Building blocks that several pages use.
import { get, NO_STORE, token } from "./api.js";
import { fill, h, outLink, redraw, uniqueId } from "./dom.js";
import { hashrate, name, NONE, plain, shortHash, minerHref } from "./format.js";

const COPIED_MS = 1_500;

/** A panel with a heading. */
export function section(title, ...children) {
  return sectionWith(title, null, children);
}

/** A panel with controls beside its heading. */
export function sectionWith(title, controls, ...children) {
  const id = uniqueId("section");
  return h("section", { class: "panel", "aria-labelledby": id }, h("div", { class: "panel-head" }, h("h2", { id }, title), controls), children);
}

/** A row of labelled figures. `show([[key, label, value, note], ...])` redraws only what changed, and skips false entries. */
export function figures(label, kind = "") {
  const node = h("dl", { class: "tiles " + kind, "aria-label": label });
  const tile = ([key]) => h("div", { class: "tile" }, h("dt"), h("dd", { class: "tile-value", "data-tile": key }), h("dd", { class: "tile-note", "data-note": key }));
  return {
    node,
    show(entries) {
      const shown = entries.filter(Boolean);
      redraw(node, shown.map(([key]) => key), () => shown.map(tile));
      shown.forEach(([, ...texts], index) => [...node.children[index].children].forEach((part, place) => redraw(part, texts[place] ?? "", () => (place === 1 ? withSmallTicker(texts[place]) : [texts[place]]))));
    },
  };
}

function withSmallTicker(text) {
  const [, number, ticker] = /^(.*\d) ([A-Z][A-Z0-9]+)$/.exec(text) ?? [];
  return number ? [number + " ", h("small", null, ticker)] : [text];
}

/** The banner at the top of a page: the current hashrate, its averages, and the page's key figures. */
export function hero(label, key) {
  const rate = h("p", { class: "hero-value", "data-tile": key }, NONE);
  const averages = h("p", { class: "hero-note" }, "\u00a0");
  const more = figures("Key figures");
  return {
    node: h("section", { class: "hero", "aria-label": label }, h("div", { class: "hero-head" }, h("h2", { class: "hero-label" }, label), rate, averages), more.node),
    show(rates, entries) {
      const texts = [hashrate(rates?.fiveMinutes), "1 h: " + hashrate(rates?.oneHour) + " · 24 h: " + hashrate(rates?.oneDay)];
      [rate, averages].forEach((part, index) => redraw(part, texts[index], () => [texts[index]]));
      more.show(entries);
    },
  };
}

/** Buttons of which exactly one is pressed. `choices` are `[value, label]`. */
export function switcher(label, choices, chosen, pick) {
  const buttons = choices.map(([value, text]) => h("button", { type: "button", "data-choice": value, "aria-pressed": String(value === chosen), click: (event) => {
    buttons.forEach((button) => button.setAttribute("aria-pressed", String(button === event.target)));
    pick(value);
  } }, text));
  return h("div", { class: "switcher", role: "group", "aria-label": label }, buttons);
}

export function fact(label, ...value) {
  return h("div", null, h("dt", null, label), h("dd", null, value));
}

export function copyButton(text, what) {
  const button = h("button", { type: "button", class: "copy", "aria-label": "Copy " + what, title: "Copy " + what }, "Copy");
  button.addEventListener("click", async () => {
    const done = await copy(text);
    button.textContent = done ? "Copied" : "Failed";
    setTimeout(() => {
      button.textContent = "Copy";
    }, COPIED_MS);
  });
  return button;
}

async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch (refused) {
    // The Clipboard API is unavailable over plain HTTP, which is how most home pools are reached.
    const area = h("textarea", { class: "hidden", "aria-hidden": "true" });
    area.value = text;
    document.body.append(area);
    area.select();
    const done = document.execCommand("copy");
    area.remove();
    return done;
  }
}

/** Links `content` to the coin's block explorer, if it has one. `kind` is block, transaction or address. */
export function explore(coin, kind, id, content) {
  const link = coin?.explorer?.[kind];
  return link ? outLink(link.replaceAll("{id}", encodeURIComponent(id)), content) : content;
}

export function hash(text, what, coin, kind) {
  return h("span", { class: "hash" }, explore(coin, kind, text, h("code", { title: plain(text) }, shortHash(text))), copyButton(text, what));
}

export function account(text) {
  return text ? name(text, minerHref(text), shortHash(text)) : NONE;
}

/** Fills part of a page from one request, or shows the error there. */
export async function load(context, element, path, show) {
  try {
    const answer = await get(path, context.signal);
    context.reached();
    await show(answer);
  } catch (problem) {
    if (problem.isNoStore) {
      fill(element, h("p", { class: "empty" }, NO_STORE));
    } else if (problem.isPrivate) {
      fill(element, h("p", { class: "empty" }, whyPrivate(context, problem)));
    } else if (!context.signal.aborted) {
      context.failed(problem);
      fill(element, h("p", { class: "empty" }, problem.message + " ",
        h("button", { type: "button", click: () => load(context, element, path, show) }, "Try again")));
    }
  }
}

/** Explains a problem that `isPrivate`, and offers to sign in. */
export function whyPrivate(context, problem) {
  const text = problem.type.endsWith(":cross-origin") ? plain(problem.message) + "."
    : token() ? "Your key or token does not cover this." : "This pool does not publish this information. Ask its operator for a token.";
  return [text, " ", h("button", { type: "button", class: "primary", click: context.openToken }, "Sign in")];
}

export function loading() {
  return h("p", { class: "empty" }, "Loading…");
}
