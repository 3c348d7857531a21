// Health panels: cluster nodes, federated pools, and every component.
import { h, redraw } from "./dom.js";
import { badge, NONE, plain, time, whole } from "./format.js";
import { fact, hash, load, loading, section } from "./parts.js";

const AGAIN_MS = 15_000;
const MOST_FACTS = 24;
const DEEPEST = 3;
const ROLES = { leads: "leader", follows: "follower" };

/** Returns `{node}`, which keeps itself current. */
export function healthPanels(context) {
  const group = h("div", { class: "group" });
  const pools = h("div", { class: "federation" });
  const all = h("div", null, loading());
  const look = () => load(context, all, "components", ({ items = [] }) => {
    const parts = (name) => items.find((one) => one.component === name)?.parts ?? [];
    redraw(group, parts("replica"), () => list("Cluster nodes", parts("replica"), clusterNode));
    redraw(pools, parts("federation"), () => list("Federated pools", parts("federation"), pool));
    if (!all.querySelector(".well[open]") && !all.contains(document.activeElement)) {
      redraw(all, items, () => components(items)); // Skipped while the visitor is reading.
    }
  });
  look();
  context.every(AGAIN_MS, look);
  return { node: [group, pools, section("Health", all)] };
}

function list(title, members, more) {
  return members.length === 0 ? null : section(title, h("ul", { class: "components" }, members.map((one) =>
    h("li", { "data-status": plain(one.status) }, head(one), h("span", { class: "component-detail" }, more(one.facts ?? {}))))));
}

function clusterNode({ role, kind, lagEntries }) {
  return [ROLES[role] ?? role, kind === "machine" ? null : kind, Number(lagEntries) > 0 ? whole(Number(lagEntries)) + " entries behind" : null].filter(Boolean).map(plain).join(" · ");
}

function pool({ height, block }) {
  return ["Height " + (Number(height) >= 0 ? plain(height) : NONE), block ? [" · ", hash(block, "block hash")] : null];
}

function head(one) {
  return [
    h("span", { class: "component-head" }, h("span", { class: "component-name" }, plain(one.component)), badge(one.status)),
    one.detail ? h("span", { class: "component-detail" }, plain(one.detail)) : null];
}

/** Healthy components are collapsed. */
function components(items) {
  const rows = (some) => h("ul", { class: "components" }, some.map((one) => component(one, 0)));
  const well = items.filter((one) => one.status === "UP");
  return items.length === 0 ? h("p", { class: "empty" }, "No health checks are available.") : [
    well.length < items.length ? rows(items.filter((one) => one.status !== "UP")) : null,
    well.length > 0 ? h("details", { class: "well" }, h("summary", null, well.length === items.length ? "All " + well.length + " health checks pass" : well.length + " of " + items.length + " health checks pass"), rows(well)) : null];
}

/** `templateAgeSeconds` is "template age, seconds". */
function label(key) {
  return plain(key).replace(/(Seconds|Millis|Bytes|Percent)$/, ",$1").replace(/(?<=[a-z,])(?=[A-Z])/g, " ").replace(/\b[A-Z](?=[a-z])/g, (first) => first.toLowerCase());
}

function component(one, depth) {
  const facts = Object.entries(one.facts ?? {}).slice(0, MOST_FACTS);
  const parts = depth < DEEPEST ? one.parts ?? [] : [];
  return h("li", { "data-status": plain(one.status) }, facts.length + parts.length === 0 ? head(one)
    : h("details", { open: one.status !== "UP" && depth === 0 }, h("summary", null, head(one)),
      facts.length > 0 ? h("dl", { class: "facts" }, facts.map(([key, value]) => key === "sinceMillis" ? fact("since", time(Number(value))) : fact(label(key), plain(value)))) : null,
      parts.length > 0 ? h("ul", { class: "components" }, parts.map((part) => component(part, depth + 1))) : null));
}
