// A main pool's panel of regional servers. It is loaded on demand, because most pools have none.
import { get } from "./api.js";
import { h } from "./dom.js";
import { badge, duration, hashrate, integer, NONE, sanitize } from "./format.js";
import { section } from "./parts.js";
import { DataTable } from "./table.js";

const REFRESH_MS = 5_000;
/** A longer lag degrades the pool's health. */
const TOLERATED_LAG_MS = 60_000;

function status({ online, onTip, lagMillis }) {
  // A server that the main pool does not hear from may well be mining.
  if (!online) {
    return "NO_CONTACT";
  }
  return lagMillis > TOLERATED_LAG_MS ? "LAGGING" : onTip ? "ONLINE" : "OTHER_TIP";
}

export function regionsPanel(context) {
  const ifOnline = (cell) => (region) => (region.online ? cell(region) : NONE);
  const table = new DataTable({
    caption: "Regional servers", empty: "No regional servers.",
    columns: [
      { label: "Server", spot: "a", cell: (region) => sanitize(region.name) },
      { label: "Status", spot: "b", cell: (region) => badge(status(region)) },
      { label: "Miners", spot: "c", hint: true, number: true, cell: ifOnline((region) => integer(region.connections)) },
      { label: "Hashrate", spot: "d", number: true, cell: ifOnline((region) => hashrate(region.hashrate)) },
      { label: "Tip", number: true, cell: ifOnline((region) => integer(region.height)) },
      { label: "Lag", spot: "g", hint: true, number: true, cell: (region) => duration(region.lagMillis) },
    ],
  });
  const refresh = () => get("regions", context.signal).then(({ items }) => table.show(items), context.showError);
  refresh();
  context.every(REFRESH_MS, refresh);
  return section("Regions", table.node);
}
