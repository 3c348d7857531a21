// The operator's list of bans, with buttons to add and lift them.
import { adminList } from "./admin-list.js";
import { post, remove } from "./api.js";
import { actionButton } from "./ask.js";
import { h } from "./dom.js";
import { reasonField, selectField, textField } from "./fields.js";
import { count, dateTime, encode, integer, safeName, sanitize, time } from "./format.js";

const PATH = "admin/bans";
const DAY_S = 86_400;
const DURATIONS = [[3600, "1 hour"], [DAY_S, "1 day"], [7 * DAY_S, "7 days"], [30 * DAY_S, "30 days"], [365 * DAY_S, "1 year"]];

export function bansPanel(context) {
  return adminList(context, {
    title: "Bans", path: PATH, empty: "No active bans.", addButton: banButton, rowButton: liftButton,
    columns: [
      { label: "Network", spot: "a", cell: (ban) => safeName(ban.network) },
      { label: "Reason", spot: "g", text: true, cell: (ban) => sanitize(ban.reason) },
      { label: "Times banned", spot: "c", hint: true, number: true, cell: (ban) => integer(ban.times) },
      { label: "Since", spot: "d", hint: true, number: true, cell: (ban) => time(ban.sinceAt) },
      { label: "Expires", spot: "e", hint: true, number: true, cell: (ban) => time(ban.untilAt) },
    ],
  });
}

/** With an `address`, the dialog starts with it, and warns of the `otherWorkers` that are connected from it. */
export function banButton(refresh, { address, otherWorkers = 0 } = {}) {
  return actionButton(address ? "Ban address" : "Add a ban", "ban", () => ({
    title: address ? "Ban " + sanitize(address) : "Add a ban",
    text: [
      otherWorkers > 0 && h("strong", null, "This also disconnects " + count(otherWorkers, "other worker") + ". The address may be a whole farm's, or that of a load balancer without the PROXY protocol. "),
      "A ban applies to Stratum and to this dashboard, so do not ban the address that you are using."],
    action: "Ban",
    fields: [
      textField({ name: "network", label: "IP address or network", value: address,
        hint: address?.includes(":") ? "Add /64 to include the other addresses of its IPv6 network." : "For example 203.0.113.7 or 203.0.113.0/24." }),
      selectField({ name: "seconds", label: "Duration", choices: DURATIONS, value: DAY_S }),
      reasonField({ optional: true })],
    run: (ban) => post(PATH, ban).finally(refresh),
    result: address && ((ban) => h("p", null, safeName(ban.network), " is banned until " + dateTime(ban.untilAt) + ".")),
  }), { subject: address });
}

/** Bans one worker at one address. */
export function banWorkerButton(refresh, address, worker) {
  return actionButton("Ban worker", "ban-worker", () => ({
    title: "Ban a worker",
    text: [safeName(worker), " is disconnected and cannot log in from " + sanitize(address) + ". Other workers keep mining, and so could this device under another name."],
    fields: [selectField({ name: "seconds", label: "Duration", choices: DURATIONS, value: DAY_S }), reasonField({ optional: true })],
    run: (ban) => post(PATH, { ...ban, network: address + " " + worker }).finally(refresh),
  }), { subject: "at " + address });
}

function liftButton({ network }, refresh) {
  return actionButton("Lift", "unban", () => ({
    title: "Lift a ban",
    text: sanitize(network) + " may connect again immediately.",
    run: () => remove(PATH + "/" + encode(network)).finally(refresh),
  }), { subject: "the ban of " + network });
}
