// The overview's leaderboard, top miners and device statistics. The operator can turn them off.
import { get } from "./api.js";
import { h } from "./dom.js";
import { hashrate, integer, NONE, safeName, si, time } from "./format.js";
import { accountLink, section } from "./parts.js";
import { hasNoBlocks } from "./payout.js";
import { DataTable } from "./table.js";

const REFRESH_MS = 30_000;
const RANK = { label: "#", cell: (row) => row.rank };

/** A panel that stays hidden until it has rows. `refresh()` resolves to the fetched rows. */
function ranking(context, title, path, columns) {
  const table = new DataTable({ caption: title, columns });
  const node = section(title, table.node);
  node.hidden = true;
  const refresh = async () => {
    const { items } = await get(path, context.signal).catch(() => ({}));
    if (items && !table.inUse) {
      node.hidden = items.length === 0;
      table.show(items.map((item, index) => ({ ...item, rank: index + 1 })));
    }
    return items ?? [];
  };
  return { node, refresh };
}

export function rankingPanels(context) {
  const site = context.pool()?.site ?? {};
  const best = ranking(context, "Best shares", "leaderboard", [RANK,
    { label: "Miner", spot: "a", cell: (leader) => accountLink(leader.account) },
    { label: "Device", spot: "c", cell: (leader) => h("span", { class: "device" }, leader.device ? safeName(leader.device) : NONE) },
    { label: "Difficulty", spot: "b", number: true, cell: (leader) => si(leader.difficulty) },
    { label: "When", spot: "d", number: true, cell: (leader) => time(leader.at) }]);
  const top = ranking(context, "Top miners", "miners?limit=10", [RANK,
    { label: "Miner", spot: "a", cell: (miner) => accountLink(miner.account) },
    { label: "Workers", number: true, cell: (miner) => integer(miner.connected) },
    { label: "Hashrate", spot: "b", number: true, cell: (miner) => hashrate(miner.hashrate) }]);
  const devices = ranking(context, "Devices", "devices", [
    { label: "Device", spot: "a", wide: true, cell: (device) => safeName(device.name) },
    { label: "Workers", spot: "c", hint: true, number: true, cell: (device) => integer(device.workers) },
    !hasNoBlocks(context.pool()) && { label: "Best share", spot: "d", hint: "Best", number: true, cell: (device) => si(device.bestShare || null) },
    { label: "Hashrate", spot: "b", number: true, cell: (device) => hashrate(device.hashrate) }].filter(Boolean));
  const refresh = async () => {
    if (site.devices) {
      devices.refresh();
    }
    // Top miners are requested only if the leaderboard includes account names, which means that this visitor may see them.
    if (site.leaderboard && (await best.refresh()).some((leader) => leader.account)) {
      top.refresh();
    }
  };
  refresh();
  context.every(REFRESH_MS, refresh);
  return [!hasNoBlocks(context.pool()) && best.node, top.node, devices.node];
}
