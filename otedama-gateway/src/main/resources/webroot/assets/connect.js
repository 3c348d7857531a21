// What a miner needs first: its own page, and the lines to copy into a machine.
import { h, redraw } from "./dom.js";
import { minerHref, plain } from "./format.js";
import { copyButton, fact, loading, section } from "./parts.js";

const KEY = "address";
/** As the pool tells a port: without a host when it listens on all addresses of its machine. */
const PORT = /^(?:port |(\S+):)(\d+)( \(TLS\))?$/;

function remembered() {
  try {
    return localStorage.getItem(KEY) ?? "";
  } catch (blocked) {
    return "";
  }
}

function remember(account) {
  try {
    localStorage.setItem(KEY, account);
  } catch (blocked) {
    // typed again next time
  }
}

/** The field has the address that was last typed in this browser. */
export function findMe(value = remembered()) {
  const input = h("input", { id: "lookup", type: "text", value, autocomplete: "off", spellcheck: "false", placeholder: "Address", maxlength: "128" });
  const submit = (event) => {
    event.preventDefault();
    const account = input.value.trim();
    remember(account);
    if (account) {
      location.hash = minerHref(account);
    }
  };
  return section("Find me", h("form", { class: "lookup", submit },
    h("label", { for: "lookup" }, "Your payout address"), h("div", { class: "joined" }, input, h("button", { type: "submit", class: "primary" }, "Show"))));
}

function stratumLine(port) {
  const [known, host, number, tls] = PORT.exec(port) ?? [];
  return known ? "stratum+" + (tls ? "ssl" : "tcp") + "://" + (host ?? location.hostname) + ":" + number : port;
}

export function copyLine(text, what) {
  return h("span", { class: "copy-line" }, h("code", null, plain(text)), copyButton(text, what));
}

/** With an account, the user name is ready to be copied too. */
export function connect(context, account) {
  const body = h("div", null, loading());
  context.onPool(({ stratum = [], payout }) => redraw(body, [stratum, payout], () => h("dl", { class: "facts connect" },
    fact("Pool URL", stratum.length > 0 ? stratum.map((port) => copyLine(stratumLine(port), "pool URL")) : "No port is open to miners."),
    fact("User name", account ? copyLine(account + ".rig1", "user name") : "your address, a dot, a name for the machine"),
    fact("Password", "x, unless you were given one"),
    fact("Payout", plain(payout || "none is promised to miners")))));
  return section("Connect", body);
}
