// Federated pools that miners can use as a backup, as those pools describe themselves.
import { get } from "./api.js";
import { fill, h } from "./dom.js";
import { badge, percent, sanitize } from "./format.js";
import { copyButton, section } from "./parts.js";

const REFRESH_MS = 30_000;

/** Hidden as long as no other pool is known. */
export function backupsPanel(context) {
  const list = h("ul", { class: "components" });
  const node = section("Backup pools",
    h("p", { class: "component-detail" }, "Enter one as your miner's fallback pool, with your address as the user name. The miner switches to it automatically if this pool is down."), list);
  node.hidden = true;
  let renderedState = "";
  const refresh = () => get("backups", context.signal).then((response) => {
    const items = response.items ?? [];
    const state = JSON.stringify(items.map((backup) => ({ ...backup, untilAt: 0 })));
    if (state !== renderedState) {
      renderedState = state;
      node.hidden = items.length === 0;
      fill(list, items.map(backupItem));
    }
  }).catch((problem) => problem.status === 404 || context.showError(problem));
  refresh();
  context.every(REFRESH_MS, refresh);
  return node;
}

function backupItem(backup) {
  const details = [sanitize(backup.payout).toUpperCase(), "fee " + percent(backup.feeBasisPoints / 100, 2), percent(backup.loadPercent, 0) + " full"];
  return h("li", { "data-ready": String(backup.ready === true) },
    h("div", { class: "component-head" }, h("span", { class: "component-name" }, "Pool " + sanitize(backup.pool)), badge(backup.ready ? "READY" : "AWAY")),
    h("p", { class: "component-detail" }, details.join(" · ")),
    h("ul", { class: "addresses" }, backup.addresses.map((address) => h("li", null, h("code", null, sanitize(address)), copyButton(address, "address")))));
}
