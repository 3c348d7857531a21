// The page behind a watcher link or an owner's link. It signs this tab in with the link's secret, so that the account's workers and statements open too.
import { getAs, linkCredential, token } from "./api.js";
import { fill, h } from "./dom.js";
import { minerPage } from "./miner.js";
import { loading, loadOnDemand } from "./parts.js";

export const INVALID_LINK = "This link is incomplete or has been revoked. Ask the pool's operator for a new one.";
export const LINK_ROUTE = /^#\/(watch|owner)\/(.*)/;
/** Other characters would not fit into a request header. */
const SECRET = /^[\w-]+$/;

/** The credential of the link in the address bar; null on other pages, and if it is malformed. */
export function credentialInUrl() {
  const [, page, secret = ""] = LINK_ROUTE.exec(location.hash) ?? [];
  return SECRET.test(secret) ? linkCredential(page, secret) : null;
}

export function watchPage(context, secret) {
  return linkPage(context, "watch", secret);
}

export function ownerPage(context, secret) {
  return linkPage(context, "owner", secret);
}

/** The parts of the miner's page that its owner gets with buttons. */
function ownerParts(context) {
  const alerts = h("div", { class: "alerts" });
  return { alerts, settings: loadOnDemand(context, import("./owner.js"), ({ ownerPanels }) => ownerPanels(context, alerts)) };
}

function linkPage(context, page, secret) {
  const credential = linkCredential(page, secret);
  const subject = h("div", { class: "subject" });
  const body = h("div", { class: "column" }, loading());
  const showMessage = (...children) => fill(body, h("p", { class: "empty" }, children));
  const showAccount = async ({ account }) => {
    if (token() === credential) {
      // Where self-service is unavailable, an owner's link still reads.
      const problem = page === "owner" ? await getAs(credential, "owner", context.signal).then(() => null, (failure) => failure) : null;
      if (context.signal.aborted) {
        return;
      }
      const miner = minerPage(context, account, page === "owner" && !problem ? ownerParts(context) : null);
      fill(subject, miner.subject);
      fill(body, problem && h("p", { class: "trouble" }, "You cannot change settings now: ", problem.message), miner.node);
    } else {
      context.signIn(credential); // Builds this page again.
    }
  };
  const showError = (problem) => (problem.status === 401 ? showMessage(INVALID_LINK) : showMessage(problem.message, " ", h("button", { type: "button", click: open }, "Try again")));
  // The secret is checked first, so that an invalid link does not sign the visitor out.
  const open = () => getAs(credential, "watcher", context.signal).then(showAccount, showError);
  if (SECRET.test(secret)) {
    open();
  } else {
    showMessage(INVALID_LINK);
  }
  return { title: "Account", subject, node: body };
}
