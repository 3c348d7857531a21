// Presents the settings of a customer account, for its owner and for the operator.
import { amount } from "./amounts.js";
import { h } from "./dom.js";
import { basisPointsAsPercent, dateTime, sanitize } from "./format.js";
import { explorerLink, fact, section } from "./parts.js";

export const SCHEDULES = { EVERY_RUN: "Every payout run", DAILY: "At most once a day", WEEKLY: "At most once a week", MONTHLY: "At most once a month" };

export function feeLabel({ feeBasisPoints }) {
  return feeBasisPoints === null ? "The pool's fee" : basisPointsAsPercent(feeBasisPoints);
}

export function scheduleLabel({ schedule }) {
  return SCHEDULES[schedule] ?? sanitize(schedule);
}

/** `held`, `closed`, both, or neither, as statuses for `badge`. */
export function accountStatuses({ held, closed }) {
  return held || closed ? [held && "HELD", closed && "CLOSED"].filter(Boolean) : ["OPEN"];
}

function addressList(payTo, coin) {
  return h("ul", null, payTo.map(({ address, basisPoints }) =>
    h("li", null, payTo.length > 1 ? basisPointsAsPercent(basisPoints) + " to " : null, explorerLink(coin, "address", address, h("code", null, sanitize(address))))));
}

/** The facts about one coin. An address is always paid to itself, so only a named account has `payTo`. */
export function payoutFacts({ payTo = [], threshold = null }, isNamed, coin) {
  const ticker = sanitize(coin.ticker);
  return [
    fact("Minimum " + ticker + " payout", threshold === null ? "The pool's minimum" : amount(threshold, coin)),
    isNamed && fact(ticker + " is paid to", payTo.length > 0 ? addressList(payTo, coin) : "No address. The balance accumulates until the operator settles it.")];
}

/** Warns of a change of payout addresses that is still delayed. `action` is what the reader can do about it. */
export function addressChangeAlert({ previous, effectiveAt }, coin, action) {
  const ticker = sanitize(coin.ticker);
  return h("div", { class: "trouble address-change" },
    h("p", null, h("strong", null, "New " + ticker + " payout addresses take effect on " + dateTime(effectiveAt) + "."), " No " + ticker + " is paid or settled until then."),
    previous.length > 0 ? [h("p", null, "Previously paid to:"), addressList(previous, coin)] : h("p", null, "There were none before."),
    action);
}

/** The same warning for the account's owner, if its `settings` for this coin have such a change. */
export function ownersAddressAlert(settings, coin) {
  return settings?.addressChange && addressChangeAlert(settings.addressChange, coin, h("p", null, "If you did not ask for this change, contact the operator now."));
}

/** What the owner of an account must know about its `settings`. */
export function settingsAlerts(settings, coin) {
  return [
    ownersAddressAlert(settings, coin),
    settings.held && h("p", { class: "trouble" }, h("strong", null, "Payouts are on hold."), " Your balance is kept. Ask the operator why."),
    settings.closed && h("p", { class: "trouble" }, h("strong", null, "This account is closed."), " Its miners cannot log in.")];
}

/** The owner's view of the settings. `byCoin` are `{settings, coin}`, the pool's own coin first. */
export function settingsPanel(byCoin) {
  const [{ settings: common }] = byCoin;
  return section("Account settings",
    h("dl", { class: "facts wide-facts" }, fact("Fee", feeLabel(common)), common.named && fact("Schedule", scheduleLabel(common)),
      byCoin.map(({ settings, coin }) => payoutFacts(settings, settings.named, coin))),
    h("p", { class: "quiet" }, "Ask the operator to change them."));
}
