// The operator's dialogs for the owner's link of one customer, and for the links of all customers.
import { post, saveFile } from "./api.js";
import { actionButton } from "./ask.js";
import { shownOnce } from "./credentials.js";
import { h } from "./dom.js";
import { factList } from "./dry-run.js";
import { checkField, selectField, textField } from "./fields.js";
import { integer } from "./format.js";
import { section } from "./parts.js";

const PATH = "admin/accounts/links";
const BULK_TIMEOUT_MS = 120_000;
const REVOCATION = "The current link stops working immediately, and its pending address requests are cancelled. Its other changes stay, so check the history.";

/** A reverse proxy may serve the dashboard below a path. */
function dashboardUrl() {
  return new URL(".", document.baseURI).href;
}

export function ownerLinkPanel({ name, owner: hasLink }, refresh) {
  const send = (options) => post(PATH, { kind: "OWNER", accounts: [name], ...options }).finally(refresh);
  const label = hasLink ? "Replace the owner's link" : "Create an owner's link";
  return section("Owner's link",
    h("p", null, hasLink ? "This account has an owner's link. " : null, "Whoever has the link can also set the minimum payout and the schedule, and request a new payout address."),
    h("p", { class: "toolbar" },
      actionButton(label, "create-owner", () => ({
        title: label,
        text: hasLink ? REVOCATION : "Send it only to the account's owner, and treat it like a password.",
        run: () => send({ replace: true, url: dashboardUrl() }),
        result: ({ links }) => shownOnce("link", links[name]),
      })),
      hasLink && actionButton("Revoke the owner's link", "revoke-owner", () => ({ title: "Revoke the owner's link", text: REVOCATION, run: () => send({ revoke: true }) }))));
}

export function allLinksButton() {
  const describe = ({ changed, revoked, cancelledRequests }) => factList([
    ["New links", integer(changed)], ["Links revoked", integer(revoked)], cancelledRequests > 0 && ["Address requests cancelled", integer(cancelledRequests)]]);
  return actionButton("Links", "issue-links", () => ({
    title: "Issue links for all customers",
    text: "Creates a link for each open account that has none, as a CSV file for a mail merge.",
    action: "Issue",
    fields: [
      selectField({ name: "kind", label: "Kind", choices: [["WATCHER", "Watcher links (read-only)"], ["OWNER", "Owner's links (self-service)"]], value: "WATCHER" }),
      textField({ name: "url", label: "Dashboard URL", value: dashboardUrl(), hint: "As your customers reach it." }),
      checkField({ name: "replace", label: "Replace existing links too", hint: "They stop working immediately." })],
    preview: async (request) => ({ request, summary: describe(await post(PATH, { ...request, dryRun: true }, BULK_TIMEOUT_MS)) }),
    run: (request) => post(PATH, { ...request, csv: true }, BULK_TIMEOUT_MS),
    ifUnconfirmed: "Preview it again. Links that were issued cannot be shown, so replace them.",
    result: (issued) => [describe(issued), issued.changed > 0 && [
      h("p", null, h("strong", null, "Save the links now."), " They cannot be shown again. Delete the file once you have sent them."),
      h("p", null, h("button", { type: "button", class: "primary", id: "save-links", click: () => saveFile(new Blob([issued.csv], { type: "text/csv" }), "links.csv") }, "Save links.csv"))]],
  }));
}
