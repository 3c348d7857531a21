// Every amount of money is parsed and formatted here. A coin is `{ticker, decimals, symbol}` as the API supplies it; an amount is base units, as a
// number or, above 2^53, as a string of digits. Floating point never touches either.

const NONE = "–";
/** 1,500 is either 1.5 or 1500, as this page prints it. */
const THOUSANDS_OR_DECIMAL_COMMA = /^[1-9]\d{0,2},\d{3}$/;
const STRING_OR_NUMBER = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g;

/** Like JSON.parse, but an integer that a double cannot hold becomes a string of digits. */
export function parseJson(text) {
  const quoteIfUnsafe = (token) => (/^-?\d{16,}$/.test(token) && !Number.isSafeInteger(Number(token)) ? '"' + token + '"' : token);
  return JSON.parse(/[:,[]\s*-?\d{16}/.test(text) ? text.replace(STRING_OR_NUMBER, quoteIfUnsafe) : text);
}

/** Like JSON.stringify, but a BigInt becomes a JSON integer. */
export function toJson(value) {
  if (Array.isArray(value)) {
    return "[" + value.map(toJson).join(",") + "]";
  }
  if (value !== null && typeof value === "object") {
    const members = Object.entries(value).filter(([, member]) => member !== undefined);
    return "{" + members.map(([key, member]) => JSON.stringify(key) + ":" + toJson(member)).join(",") + "}";
  }
  return typeof value === "bigint" ? String(value) : JSON.stringify(value);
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

/** The unit of amounts, which for eCash is not the ticker. */
export function symbolOf(coin) {
  return coin.symbol ?? coin.ticker;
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
  return (baseUnits < 0n ? "−" : "") + (magnitude / unitsPerCoin).toLocaleString("en") + (fraction ? "." + fraction : "") + " " + symbolOf(coin);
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

/** Parses input such as 1.5 or 1,5 into a BigInt with this many implied decimal places; null unless it is an unambiguous number of that precision. */
export function parseDecimal(text, decimals) {
  const [match, integerPart, fraction = ""] = /^(\d*)(?:[.,](\d+))?$/.exec(text.trim()) ?? [];
  return match && !THOUSANDS_OR_DECIMAL_COMMA.test(match) && fraction.length <= decimals ? BigInt(integerPart + fraction.padEnd(decimals, "0")) : null;
}

/** Removes the coin's own symbol from the end of input such as 1.5 BTC. */
export function withoutTicker(text, coin) {
  const trimmed = text.trim();
  const rest = trimmed.slice(0, -symbolOf(coin).length).trimEnd();
  return /\d$/.test(rest) && trimmed.toUpperCase().endsWith(symbolOf(coin).toUpperCase()) ? rest : trimmed;
}

/** Parses input such as 1.5 or 1.5 BTC into base units; null unless it is an unambiguous positive amount of this coin. */
export function parseCoins(text, coin) {
  const value = parseDecimal(withoutTicker(text, coin), coin.decimals);
  return value > 0n ? value : null;
}

/** The inverse of `parseCoins`: no ticker and no thousands separators. Empty if the amount is missing. */
export function coinsAsInput(value, coin) {
  return toBaseUnits(value) === null ? "" : amount(value, coin).split(" ")[0].replaceAll(",", "");
}
