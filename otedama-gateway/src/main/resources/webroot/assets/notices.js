// Dismissible messages above the page.
import { h } from "./dom.js";

const MAX_NOTICES = 3;

const notices = new Map();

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

export function dismiss(text) {
  notices.get(text)?.remove();
  notices.delete(text);
}

export function dismissAll() {
  [...notices.keys()].forEach(dismiss);
}
