// Shows current problems above every page. Miners read the effect on them; the operator reads cause, remedy and details.
// The health probe is the fallback source, because it responds when nothing else does.
import { get, token } from "./api.js";
import { h, redraw } from "./dom.js";
import { plain, sentence, time } from "./format.js";

const AGAIN_MS = 10_000;
const HEALTH = "../../health/live";
const STATES = { NEW: "standby", STARTING: "starting", DRAINING: "stopping", STOPPED: "stopped", FAILED: "failed" };

function stateWord({ state, hasWork }) {
  return STATES[state] ?? (hasWork === false ? "no work" : "running");
}

/** Keeps `node` current. `told(state)` receives the pool's state as a word, or null when the pool does not respond. */
export function followTroubles(node, told) {
  let heardAt = 0;
  let details = new Map();
  const key = (one) => one.component + "\n" + one.cause;
  const show = (health) => {
    // The API sends details only to an operator's credential, so they tell the two audiences apart.
    const troubles = token() ? (health.troubles ?? []).map((one) => ({ ...one, detail: details.get(key(one)) })).filter((one) => one.detail) : [];
    const notices = troubles.length > 0 ? [] : health.notices ?? [];
    told(stateWord(health));
    redraw(node, [troubles, notices], () => [troubles.map(forOperator), notices.map(forMiners)]);
  };
  const ask = async () => {
    try {
      const health = await get(HEALTH);
      details = new Map((health.troubles ?? []).map((one) => [key(one), one.detail]));
      show(health);
    } catch (problem) {
      if (problem.isTemporary) {
        told(null);
      }
    }
  };
  // Without a token there are no details to fetch, so live updates are enough while they arrive.
  setInterval(() => document.hidden || (!token() && Date.now() - heardAt < AGAIN_MS) || ask(), AGAIN_MS);
  return {
    ask,
    show(pool) {
      heardAt = Date.now();
      const unseen = token() ? (pool.troubles ?? []).filter((one) => !details.has(key(one))) : [];
      unseen.forEach((one) => details.set(key(one), ""));
      show(pool);
      if (unseen.length > 0) {
        ask();
      }
    },
  };
}

function since(one) {
  return one.sinceAt ? ["Started ", time(one.sinceAt), "."] : null;
}

function forMiners(notice) {
  return h("p", { class: "trouble", "data-status": plain(notice.status) }, h("strong", null, plain(notice.text)), " ", since(notice));
}

function forOperator(one) {
  return h("div", { class: "trouble", "data-status": plain(one.status) },
    h("p", null, h("strong", null, one.status === "DOWN" ? "Down: " : "Warning: ", sentence(plain(one.cause))), " ", plain(one.remedy)),
    h("p", { class: "trouble-more" }, sentence(plain(one.detail)), " ", since(one)));
}
