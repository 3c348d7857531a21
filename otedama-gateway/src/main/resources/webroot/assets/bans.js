// The operator's list of bans, with buttons to add and lift them.
import { adminList } from "./admin-list.js";
import { post, remove } from "./api.js";
import { actionButton } from "./ask.js";
import { reasonField, selectField, textField } from "./fields.js";
import { encode, integer, safeName, sanitize, time } from "./format.js";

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

function banButton(refresh) {
  return actionButton("Add a ban", "ban", () => ({
    title: "Add a ban",
    text: "A ban applies to Stratum and to this dashboard, so do not ban the address that you are using.",
    action: "Ban",
    fields: [
      textField({ name: "network", label: "IP address or network", hint: "For example 203.0.113.7 or 203.0.113.0/24." }),
      selectField({ name: "seconds", label: "Duration", choices: DURATIONS, value: DAY_S }),
      reasonField({ optional: true })],
    run: (ban) => post(PATH, ban).finally(refresh),
  }));
}

function liftButton({ network }, refresh) {
  return actionButton("Lift", "unban", () => ({
    title: "Lift a ban",
    text: sanitize(network) + " may connect again immediately.",
    run: () => remove(PATH + "/" + encode(network)).finally(refresh),
  }), { subject: "the ban of " + network });
}
