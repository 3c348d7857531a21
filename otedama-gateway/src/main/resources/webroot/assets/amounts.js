// Every amount of money is parsed and formatted here. A coin is `{ticker, decimals}` as the API supplies it; an amount is base units, as a
// number or, above 2^53, as a string of digits. Floating point never touches either.

const NONE = "–";
const STRING_OR_NUMBER = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g;

/** Like JSON.parse, but an integer that a double cannot hold becomes a string of digits. */
export function parseJson(text) {
  const quoteIfUnsafe = (token) => (/^-?\d{16,}$/.test(token) && !Number.isSafeInteger(Number(token)) ? '"' + token + '"' : token);
  return JSON.parse(/[:,[]\s*-?\d{16}/.test(text) ? text.replace(STRING_OR_NUMBER, quoteIfUnsafe) : text);
}

/** Serializes a flat object. BigInt values become JSON integers, and undefined values are omitted. */
export function toJson(object) {
  const members = Object.entries(object).filter(([, value]) => value !== undefined);
  return "{" + members.map(([key, value]) => JSON.stringify(key) + ":" + (typeof value === "bigint" ? value : JSON.stringify(value))).join(",") + "}";
}

/** An amount as a BigInt, or null if it is missing. */
export function toBaseUnits(value) {
  return typeof value === "bigint" || Number.isSafeInteger(value) || (typeof value === "string" && /^-?\d+$/.test(value)) ? BigInt(value) : null;
}

export function sum(...values) {
  return values.reduce((total, value) => total + (toBaseUnits(value) ?? 0n), 0n);
}

export function isPositive(value) {
  return toBaseUnits(value) > 0n;
}

function format(value, coin, trimZeros) {
  const baseUnits = toBaseUnits(value);
  if (baseUnits === null || !coin) {
    return NONE;
  }
  const magnitude = baseUnits < 0n ? -baseUnits : baseUnits;
  const unitsPerCoin = 10n ** BigInt(coin.decimals);
  const digits = (unitsPerCoin + magnitude % unitsPerCoin).toString().slice(1);
  const fraction = trimZeros ? digits.replace(/0+$/, "") : digits;
  return (baseUnits < 0n ? "−" : "") + (magnitude / unitsPerCoin).toLocaleString("en") + (fraction ? "." + fraction : "") + " " + coin.ticker;
}

/** With all decimal places, so that a column lines up: 12.50000000 LTC. */
export function coins(value, coin) {
  return format(value, coin, false);
}

/** Without trailing zeros, for headlines and sentences: 12.5 LTC. */
export function amount(value, coin) {
  return format(value, coin, true);
}

/** An estimate, rounded to three significant digits. */
export function about(value, coin) {
  const baseUnits = toBaseUnits(value);
  if (baseUnits === null || !coin) {
    return NONE;
  }
  const step = 10n ** BigInt(Math.max(0, baseUnits.toString().length - 3));
  return "≈\u00a0" + amount((baseUnits + step / 2n) / step * step, coin);
}

/** Parses input such as 1.5 into base units; null unless it is an unambiguous positive amount of this coin. */
export function parseCoins(text, coin) {
  const [match, integerPart, fraction = ""] = /^(\d*)(?:\.(\d+))?$/.exec(text.trim()) ?? [];
  const value = match && fraction.length <= coin.decimals ? BigInt(integerPart + fraction.padEnd(coin.decimals, "0")) : 0n;
  return value > 0n ? value : null;
}
