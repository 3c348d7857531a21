// Federated pools that miners can use as a backup, as those pools describe themselves.
import { get } from "./api.js";
import { fill, h } from "./dom.js";
import { badge, percent, plain } from "./format.js";
import { copyButton, section } from "./parts.js";

const AGAIN_MS = 30_000;

/** Hidden as long as no other pool is known. */
export function backups(context) {
  const list = h("ul", { class: "components" });
  const node = section("Backup pools",
    h("p", { class: "component-detail" }, "Enter one as your miner's fallback pool, with your address as the user name. The miner switches to it automatically if this pool is down."), list);
  node.hidden = true;
  let shown = "";
  const look = () => get("backups", context.signal).then((answer) => {
    const items = answer.items ?? [];
    const text = JSON.stringify(items.map((one) => ({ ...one, untilAt: 0 })));
    if (text !== shown) {
      shown = text;
      node.hidden = items.length === 0;
      fill(list, items.map(pool));
    }
  }).catch((problem) => problem.status === 404 || context.failed(problem));
  look();
  context.every(AGAIN_MS, look);
  return node;
}

function pool(one) {
  const terms = [plain(one.payout).toUpperCase(), "fee " + percent(one.feeBasisPoints / 100, 2), percent(one.loadPercent, 0) + " full"];
  return h("li", { "data-ready": String(one.ready === true) },
    h("div", { class: "component-head" }, h("span", { class: "component-name" }, "Pool " + plain(one.pool)), badge(one.ready ? "READY" : "AWAY")),
    h("p", { class: "component-detail" }, terms.join(" · ")),
    h("ul", { class: "addresses" }, one.addresses.map((address) => h("li", null, h("code", null, plain(address)), copyButton(address, "address")))));
}
