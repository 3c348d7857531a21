// Formats numbers, times and names for display. Amounts of money are in amounts.js.
import { h } from "./dom.js";

const PREFIXES = ["", "k", "M", "G", "T", "P", "E", "Z", "Y"];
const INTEGER = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const THREE_DIGITS = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });
const COMPACT = new Intl.NumberFormat("en", { maximumSignificantDigits: 3, notation: "compact", compactDisplay: "long" });
const SMALL_PERCENT = new Intl.NumberFormat("en", { maximumSignificantDigits: 3, style: "percent" });
const DATE = new Intl.DateTimeFormat("en", { month: "short", day: "numeric" });
const DATE_TIME = new Intl.DateTimeFormat("en", { dateStyle: "medium", timeStyle: "medium" });
const TIME = new Intl.DateTimeFormat("en", { hour: "2-digit", minute: "2-digit", hourCycle: "h23" });
const RELATIVE = new Intl.RelativeTimeFormat("en", { numeric: "always", style: "short" });
const YEAR_S = 365.25 * 86_400;
/** A dead worker's average decays for days without reaching zero. */
const MIN_HASHRATE = 0.001;
const MAX_ACCOUNT_CHARS = 40;
export const NONE = "–";

function isNumber(value) {
  return typeof value === "number" && Number.isFinite(value);
}

/** Three significant digits and an SI prefix: 12.3 T. */
export function si(value) {
  const number = Number(value);
  if (value === null || value === undefined || value === "" || !Number.isFinite(number)) {
    return NONE;
  }
  let step = 0;
  let scaled = Math.abs(number);
  while (scaled >= 999.5 && step < PREFIXES.length - 1) {
    scaled /= 1000;
    step += 1;
  }
  const text = step === 0 && (Number.isInteger(scaled) || scaled < 1) ? THREE_DIGITS.format(scaled) : scaled.toPrecision(3);
  return (number < 0 ? "−" : "") + text + (PREFIXES[step] ? "\u202f" + PREFIXES[step] : "");
}

export function hashrate(value) {
  const text = si(value > 0 && value < MIN_HASHRATE ? 0 : value);
  return text === NONE ? NONE : text + (/[a-zA-Z]$/.test(text) ? "" : "\u202f") + "H/s";
}

export function integer(value) {
  return isNumber(value) ? INTEGER.format(value) : NONE;
}

export function percent(value, digits = 1) {
  return isNumber(value) ? value.toFixed(digits) + "%" : NONE;
}

export function uptimeLabel(figures) {
  return isNumber(figures?.uptimeBasisPoints) ? percent(figures.uptimeBasisPoints / 100, 2) : NONE;
}

/** 350 as 3.5, for a form field. Empty if the value is missing. */
export function basisPointsAsInput(value) {
  return isNumber(value) ? String(value / 100) : "";
}

export function basisPointsAsPercent(value) {
  return isNumber(value) ? basisPointsAsInput(value) + "%" : NONE;
}

/** A ratio as a percentage with three significant digits. */
export function ratioAsPercent(ratio) {
  return !isNumber(ratio) ? NONE : ratio > 0 && ratio < 1e-6 ? "< 0.0001%" : SMALL_PERCENT.format(ratio);
}

/** A large number to three significant digits: 12,300 or 1.23 million. */
export function compactNumber(value) {
  return value >= 1e15 ? value.toExponential(0) : (value < 1e6 ? THREE_DIGITS : COMPACT).format(value);
}

/** The chance of at least one block within `seconds`, if blocks take `blockSeconds` on average. */
export function odds(seconds, blockSeconds) {
  if (!isNumber(blockSeconds)) {
    return NONE;
  }
  const chance = -Math.expm1(-seconds / blockSeconds);
  if (chance >= 0.1) {
    return chance > 0.999 ? "> 99.9%" : percent(chance * 100, 1);
  }
  return "1 in " + compactNumber(1 / chance);
}

/** A number with its noun: 1 worker, 2 workers. */
export function count(value, noun) {
  return integer(value) + " " + noun + (value === 1 ? "" : "s");
}

/** Ends a text with a full stop, unless it has one already, as "in 4 min." does. */
export function withFullStop(text) {
  return text.replace(/[^.!?]$/, "$&.");
}

/** An expected waiting time, which for a small miner can be millennia. */
export function wait(seconds) {
  if (!isNumber(seconds)) {
    return NONE;
  }
  const years = seconds / YEAR_S;
  if (years >= 1e6) {
    return "over a million years";
  }
  return years >= 2 ? integer(Number(years.toPrecision(2))) + " years" : duration(Math.max(1, seconds) * 1000);
}

/** A number of days, with finer units below two days. */
export function days(value) {
  return value >= 2 && value < 1e5 ? integer(Math.round(value)) + " days" : wait(isNumber(value) ? value * 86_400 : null);
}

/** A future time on the visitor's clock, and how long it is until then. */
export function futureTime(at) {
  return at - Date.now() < 5_000 ? "Now" : (at - Date.now() < 86_400_000 ? TIME : DATE).format(at) + ", " + relative(at);
}

/** The date and time on the visitor's clock. */
export function dateTime(at) {
  return DATE_TIME.format(at);
}

export function relative(at, now = Date.now()) {
  const seconds = Math.round((at - now) / 1000);
  const magnitude = Math.abs(seconds);
  if (magnitude < 5) {
    return "just now";
  }
  if (magnitude < 60) {
    return RELATIVE.format(seconds, "second");
  }
  if (magnitude < 3600) {
    return RELATIVE.format(Math.trunc(seconds / 60), "minute");
  }
  if (magnitude < 86_400) {
    return RELATIVE.format(Math.trunc(seconds / 3600), "hour");
  }
  return RELATIVE.format(Math.trunc(seconds / 86_400), "day");
}

export function duration(milliseconds) {
  const seconds = Math.max(0, Math.round(milliseconds / 1000));
  if (seconds < 60) {
    return seconds + "\u202fs";
  }
  if (seconds < 3600) {
    return Math.floor(seconds / 60) + "\u202fmin";
  }
  if (seconds < 86_400) {
    return Math.floor(seconds / 3600) + "\u202fh " + Math.floor((seconds % 3600) / 60) + "\u202fmin";
  }
  return Math.floor(seconds / 86_400) + "\u202fd " + Math.floor((seconds % 86_400) / 3600) + "\u202fh";
}

/** A relative time with the full date as its tooltip; {@link refreshTimes} keeps it current. */
export function time(at) {
  const date = new Date(at || NaN);
  if (Number.isNaN(date.getTime())) {
    return NONE;
  }
  return h("time", { datetime: date.toISOString(), title: DATE_TIME.format(date), "data-at": at }, relative(at));
}

export function refreshTimes() {
  for (const element of document.querySelectorAll("time[data-at]")) {
    const text = relative(Number(element.dataset.at));
    if (element.textContent !== text) {
      element.textContent = text;
    }
  }
}

/** Escapes control and bidirectional characters, so that one name cannot pose as another. */
export function sanitize(text) {
  // eslint-disable-next-line no-control-regex
  return String(text ?? "").replace(/[\u0000-\u001f\u007f-\u009f\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u2069\ufeff\ud800-\udfff]/gu,
    (character) => "\\u" + character.codePointAt(0).toString(16).padStart(4, "0"));
}

/** Undoes the percent-encoding of worker names, by the rule of the pool's TypedNames: only printable characters beyond ASCII. */
export function asTyped(text) {
  return sanitize(text).replace(/%[C-F][\dA-F](?:%[89AB][\dA-F]){1,3}/g, (encoded) => {
    const bytes = Uint8Array.from(encoded.slice(1).split("%"), (digits) => parseInt(digits, 16));
    const character = new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
    return /[\p{C}\p{Zl}\p{Zp}\ufffd]/u.test(character) ? encoded : character;
  });
}

/** Renders an untrusted name, isolated from the surrounding text direction. The tooltip has the full name; `displayText` may be an abbreviation. */
export function safeName(text, href, displayText = text) {
  const inner = h("bdi", { class: "name", title: asTyped(text) }, asTyped(displayText));
  return href ? h("a", { href, class: "name-link" }, inner) : inner;
}

export function shortHash(hash) {
  const text = sanitize(hash);
  return text.length > 20 ? text.slice(0, 8) + "…" + text.slice(-8) : text;
}

/** Abbreviates an address, but not a customer's name. */
export function shortAccount(account) {
  return /^[a-z\d:]{26,}$/i.test(account) || account.length > MAX_ACCOUNT_CHARS ? shortHash(asTyped(account)) : asTyped(account);
}

export function minerHref(account) {
  return "#/miner/" + encode(account);
}

/**
 * Encodes one path segment. Browsers remove the segments . and .., so the API accepts fullwidth dots instead.
 * Lone surrogates are replaced because `encodeURIComponent` throws on them.
 */
export function encode(text) {
  return encodeURIComponent(String(text).replace(/[\ud800-\udfff]/gu, "\ufffd").replace(/^\.\.?$/, (dots) => "\uff0e".repeat(dots.length)));
}

const STATUS_LABELS = {
  FOUND: "Found", IN_CHAIN: "Immature", MATURE: "Mature", ORPHANED: "Orphaned", LOST: "Lost in a reorg", CREDITED: "Credited",
  INTENDED: "Pending", BROADCAST: "Sent", CONFIRMED: "Confirmed", CONFLICTED: "Conflicted", CANCELLED: "Cancelled",
  UP: "Up", DEGRADED: "Degraded", DOWN: "Down", READY: "Available", AWAY: "Unavailable", MINING: "Mining",
  ONLINE: "Online", OFFLINE: "Offline", IDLE: "Idle", REJECTED: "Shares rejected", STARTING: "No shares yet", RETIRED: "Inactive",
  WAITING: "Waiting for the pool", UNDERPERFORMING: "Underperforming",
  ACTIVE: "Mining", STANDBY: "Standby", RECOVERING: "Recovering",
  NO_CONTACT: "No contact", LAGGING: "Lagging", OTHER_TIP: "On another tip",
  OPEN: "Open", HELD: "Payouts on hold", CLOSED: "Closed", ADDRESS_CHANGE: "Address change pending",
};
const TONES = {
  good: ["MATURE", "CREDITED", "CONFIRMED", "UP", "READY", "MINING", "ONLINE", "ACTIVE", "OPEN"],
  warn: ["DEGRADED", "AWAY", "CANCELLED", "IDLE", "UNDERPERFORMING", "STARTING", "RECOVERING", "HELD", "ADDRESS_CHANGE", "NO_CONTACT", "LAGGING", "OTHER_TIP"],
  bad: ["ORPHANED", "LOST", "CONFLICTED", "DOWN", "OFFLINE", "REJECTED", "CLOSED"],
};

export function statusLabel(status) {
  return STATUS_LABELS[status] ?? sanitize(status ?? "unknown").toLowerCase().replaceAll("_", " ");
}

export function badge(status) {
  return h("span", { class: "badge", "data-tone": Object.keys(TONES).find((tone) => TONES[tone].includes(status)) ?? "busy" }, statusLabel(status));
}
