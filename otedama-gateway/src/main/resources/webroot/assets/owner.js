// What the owner of an account can change through an owner's link. The pool enforces every rule; this page only explains them.
import { accountAddressAlert, accountFacts, forCoin, nullIfEmpty } from "./account-form.js";
import { SCHEDULES, settingsAlerts, withEffectiveFee } from "./account-settings.js";
import { amount } from "./amounts.js";
import { put } from "./api.js";
import { actionButton } from "./ask.js";
import { ownerContacts } from "./contacts.js";
import { h, redraw } from "./dom.js";
import { amountField, fieldGroup, readFields, selectField, textField } from "./fields.js";
import { sanitize } from "./format.js";
import { load, loading, section } from "./parts.js";

const REFRESH_MS = 15_000;
const WHOLE_BASIS_POINTS = 10_000;
const OWNER_ACTION = { scope: null };

/** Returns the owner's panels, and keeps the warnings in `alerts` up to date. */
export function ownerPanels(context, alerts) {
  const coins = context.coins().filter(Boolean);
  const settings = h("div", { class: "column" }, loading());
  const refresh = () => {
    load(context, settings, "owner", (owned) => {
      const { account } = owned;
      const save = (changes) => put("owner", { version: account.version, ...changes }).catch(explainStale).finally(refresh);
      redraw(alerts, account, () => [coins.map((coin) => pendingChange(account, coin, save)), settingsAlerts(account)]);
      redraw(settings, owned, () => settingsPanel(owned, coins, save));
    });
  };
  refresh();
  context.every(REFRESH_MS, refresh);
  return [settings, ownerContacts(context)];
}

function explainStale(problem) {
  throw problem.type?.endsWith(":stale-version") ? new Error("Your account has changed in the meantime, so nothing was saved. Close this dialog and check its settings.") : problem;
}

function payTo(coin, parts) {
  return { payouts: { [coin.ticker.toUpperCase()]: { payTo: parts } } };
}

function isOperatorsChange(account, coin) {
  return Boolean(forCoin(account.addressChanges, coin)) && !account.ownerRequests.includes(coin.ticker.toUpperCase());
}

function pendingChange(account, coin, save) {
  const change = forCoin(account.addressChanges, coin);
  return change && accountAddressAlert(account, coin, isOperatorsChange(account, coin)
    ? h("p", null, "The operator made this change. If you did not ask for it, contact the operator now.")
    : [h("p", null, "If you did not request this, somebody else has your link. Cancel the request, and ask the operator for a new link now."),
      h("p", { class: "toolbar" }, actionButton("Cancel the request", "cancel-request", () => ({
        title: "Cancel the " + sanitize(coin.ticker) + " address request",
        text: "Your account returns to its previous setting at once.",
        run: () => save(payTo(coin, change.previous)),
      }), OWNER_ACTION))]);
}

function settingsPanel(owned, coins, save) {
  const { account } = owned;
  const paidCoins = coins.filter((coin) => forCoin(owned.thresholds, coin));
  const isSplit = (coin) => forCoin(account.payouts, coin)?.payTo.length > 1;
  return section("Account settings", accountFacts(withEffectiveFee(account, coins[0]), coins),
    !account.closed && h("p", { class: "toolbar" }, payoutButton(owned, paidCoins, save),
      paidCoins.filter((coin) => !isSplit(coin) && !isOperatorsChange(account, coin)).map((coin) => addressButton(coin, save))),
    h("p", { class: "quiet" }, coins.some(isSplit) ? "Only the operator can change a split. " : null, "Keep this page's link as secret as a password: whoever has it can change where you are paid."));
}

function payoutButton({ account, schedules, thresholds }, coins, save) {
  const group = (coin) => {
    const { min, max } = forCoin(thresholds, coin);
    const hint = "From " + amount(min, coin) + " to " + amount(max, coin) + ". Leave it empty for the pool's minimum.";
    const threshold = amountField({ name: "threshold", label: "Minimum payout", coin, optional: true, value: forCoin(account.payouts, coin)?.threshold, hint });
    return fieldGroup({ name: coin.ticker.toUpperCase(), legend: sanitize(coin.ticker) + " payouts", fields: [nullIfEmpty(threshold)] });
  };
  return actionButton("Change when you are paid", "edit-payouts", () => {
    const groups = coins.map(group);
    const choices = Object.entries(SCHEDULES).filter(([value]) => value === account.schedule || schedules.includes(value));
    return {
      title: "Change when you are paid",
      text: "You are paid once your balance has reached the minimum and your schedule allows it.",
      action: "Save",
      fields: [
        selectField({ name: "schedule", label: "Schedule", choices, value: account.schedule }),
        { name: "payouts", node: h("div", { class: "fields", name: "payouts" }, groups.map(({ node }) => node)), read: () => readFields(groups) }],
      run: save,
    };
  }, OWNER_ACTION);
}

function addressButton(coin, save) {
  const label = "Request a new " + sanitize(coin.ticker) + " address";
  // The form has one field, where the request has a list in a map.
  const locate = (problem) => {
    problem.errors = problem.errors?.map((error) => ({ ...error, field: "address" }));
    throw problem;
  };
  return actionButton(label, "request-address", () => ({
    title: label,
    text: "Your payouts pause until the address takes effect, after a safety delay or the operator's approval. You can cancel it until then.",
    action: "Request",
    fields: [textField({ name: "address", label: "Address" })],
    async preview({ address }) {
      const request = payTo(coin, [{ address, basisPoints: WHOLE_BASIS_POINTS }]);
      const account = await save({ ...request, dryRun: true }).catch(locate);
      return { request, summary: forCoin(account.addressChanges, coin) ? accountAddressAlert(account, coin) : h("p", null, "You have been paid at this address so far, so there is no delay.") };
    },
    // The pending request appears at the top of the page. The dialog closes first, because that scrolls to its button.
    run: (request) => save(request).then(() => setTimeout(() => scrollTo(0, 0))),
  }), OWNER_ACTION);
}
