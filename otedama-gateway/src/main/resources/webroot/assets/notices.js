// Dismissible messages above the page.
import { h } from "./dom.js";
import { sanitize } from "./format.js";

const MAX_NOTICES = 3;
/** How long a temporary error is displayed; longer than the interval at which pages retry. */
const TEMPORARY_ERROR_MS = 35_000;

const notices = new Map();
const connectionErrors = new Set();
const dismissTimers = new Map();

/** Shows a message once, however often it is reported. */
export function showNotice(text, action) {
  if (notices.has(text)) {
    return;
  }
  if (notices.size >= MAX_NOTICES) {
    dismiss(notices.keys().next().value);
  }
  const node = h("div", { class: "notice" }, h("p", null, text), action,
    h("button", { type: "button", "aria-label": "Dismiss: " + text, click: () => dismiss(text) }, "Dismiss"));
  notices.set(text, node);
  document.getElementById("notices").append(node);
}

/** Shows a failed request. A temporary failure disappears by itself. */
export function showFailure(problem) {
  const text = problem.title && problem.title !== problem.message ? sanitize(problem.title) + ": " + sanitize(problem.message) : sanitize(problem.message);
  if (problem.status === 0) {
    connectionErrors.add(text);
  } else if (problem.isTemporary) {
    // Other requests may succeed while this one still fails, so the message is dismissed only once the error stops recurring.
    clearTimeout(dismissTimers.get(text));
    dismissTimers.set(text, setTimeout(() => dismiss(text), TEMPORARY_ERROR_MS));
  }
  showNotice(text);
}

export function clearConnectionErrors() {
  connectionErrors.forEach(dismiss);
  connectionErrors.clear();
}

export function dismiss(text) {
  notices.get(text)?.remove();
  notices.delete(text);
}

export function dismissAll() {
  [...notices.keys()].forEach(dismiss);
}
