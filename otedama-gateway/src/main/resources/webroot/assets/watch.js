// The page behind a watcher link. It signs this tab in with the link's secret, so that the account's workers and statements open too.
import { getAs, token, watcherCredential } from "./api.js";
import { fill, h } from "./dom.js";
import { minerPage } from "./miner.js";
import { loading } from "./parts.js";

export const INVALID_LINK = "This watcher link is incomplete or has been revoked. Ask the pool's operator for a new one.";
/** Other characters would not fit into a request header. */
const SECRET = /^[\w-]+$/;

export function watchPage(context, secret) {
  const credential = watcherCredential(secret);
  const subject = h("div", { class: "subject" });
  const body = h("div", { class: "column" }, loading());
  const showMessage = (...children) => fill(body, h("p", { class: "empty" }, children));
  const showAccount = ({ account }) => {
    if (token() === credential) {
      const miner = minerPage(context, account);
      fill(subject, miner.subject);
      fill(body, miner.node);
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
  return { title: "Miner", subject, node: body };
}
