// Presents the settings of a customer account, for its owner and for the operator.
import { amount } from "./amounts.js";
import { h } from "./dom.js";
import { basisPointsAsPercent, dateTime, sanitize } from "./format.js";
import { explorerLink, fact, section } from "./parts.js";

export const SCHEDULES = { EVERY_RUN: "Every payout run", DAILY: "At most once a day", WEEKLY: "At most once a week", MONTHLY: "At most once a month" };

/** With a `coin`, an account that has no fee of its own also shows the pool's rate. */
export function feeLabel({ feeBasisPoints }, coin) {
  if (feeBasisPoints !== null) {
    return basisPointsAsPercent(feeBasisPoints);
  }
  const poolFee = coin?.feeBasisPoints ?? null;
  return poolFee === null ? "Default" : "Default (" + basisPointsAsPercent(poolFee) + ")";
}

/** For the account's owner, who is told the rate even if it is the pool's. */
export function withEffectiveFee(settings, coin) {
  return { ...settings, feeBasisPoints: settings?.feeBasisPoints ?? coin?.feeBasisPoints ?? null };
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
export function addressChangeAlert({ addressChange: { previous, effectiveAt, awaitsWarning }, payTo = [] }, coin, action) {
  const ticker = sanitize(coin.ticker);
  return h("div", { class: "trouble address-change" },
    h("p", null, h("strong", null, "New " + ticker + " payout addresses take effect on " + dateTime(effectiveAt) + "."), " No " + ticker + " is paid or settled until then.",
      awaitsWarning && " They also wait until the warning about them has reached every contact under Alerts, or the operator approves them. A late warning restarts the delay."),
    payTo.length > 0 ? [h("p", null, h("strong", null, "It will then be paid to:")), addressList(payTo, coin)] : h("p", null, h("strong", null, "The account will then have no payout address.")),
    action,
    previous.length > 0 ? [h("p", null, "Before the change, it was paid to:"), addressList(previous, coin)] : h("p", null, "Before the change, there was no address."));
}

/** The same warning for the account's owner, if its `settings` for this coin have such a change. */
export function ownersAddressAlert(settings, coin) {
  return settings?.addressChange && addressChangeAlert(settings, coin, h("p", null, "If you did not ask for this change, contact the operator now."));
}

/** What the miner of an address must know about its `terms`, which need no credential. */
export function termsAlerts(terms, coin) {
  const ticker = sanitize(coin?.ticker);
  return terms && [
    terms.feeBasisPoints !== null && h("p", { class: "trouble" }, h("strong", null, "Your " + ticker + " fee is " + basisPointsAsPercent(terms.feeBasisPoints) + "."),
      " The operator has set it above the pool's fee for this address."),
    terms.held && holdAlert(ticker + " payouts")];
}

function holdAlert(subject) {
  return h("p", { class: "trouble" }, h("strong", null, subject + " are on hold."), " Your balance is kept. Ask the operator why.");
}

/** What the owner of a named account must know about its `settings`. */
export function settingsAlerts(settings, coin) {
  return [
    ownersAddressAlert(settings, coin),
    settings.held && holdAlert("Payouts"),
    settings.closed && h("p", { class: "trouble" }, h("strong", null, "This account is closed."), " Its miners cannot log in.")];
}

/** The owner's view of the settings. `byCoin` are `{settings, coin}`, the pool's own coin first. */
export function settingsPanel(byCoin) {
  const [{ settings: common }] = byCoin;
  return section("Account settings",
    h("dl", { class: "facts wide-facts" }, fact("Pool fee", feeLabel(withEffectiveFee(common, byCoin[0].coin))), common.named && fact("Schedule", scheduleLabel(common)),
      byCoin.map(({ settings, coin }) => payoutFacts(settings, settings.named, coin))),
    h("p", { class: "quiet" }, "Ask the operator to change them."));
}
