// The list of pinned difficulties, and the buttons that pin a worker's difficulty or return it to vardiff.
import { adminList } from "./admin-list.js";
import { Problem, put, remove } from "./api.js";
import { actionButton } from "./ask.js";
import { h } from "./dom.js";
import { textField } from "./fields.js";
import { encode, safeName, sanitize } from "./format.js";
import { workerLink } from "./parts.js";

export function pinsPanel(context) {
  return adminList(context, {
    title: "Pinned difficulties", path: "admin/pins", empty: "No worker has a pinned difficulty.", addButton: pinButton, rowButton: unpinButton,
    columns: [
      { label: "Worker", spot: "a", cell: ({ name }) => workerLink(name, name.split(".")[0], true) },
      { label: "Difficulty", spot: "e", hint: true, number: true, cell: (pin) => sanitize(pin.fixedDifficulty) },
    ],
  });
}

function difficultyPath(worker) {
  return "admin/workers/" + encode(worker) + "/difficulty";
}

/** Without a worker's `name`, the dialog asks for it. */
export function pinButton(refresh, { name, fixedDifficulty } = {}) {
  const atWorkerField = (problem) => Promise.reject(problem.status === 404 ? new Problem(404, problem.title, problem.detail, problem.type, [{ field: "worker", detail: problem.detail }]) : problem);
  return actionButton(fixedDifficulty ? "Change the difficulty" : "Pin a difficulty", "pin", () => ({
    title: "Pin a difficulty",
    text: "Replaces vardiff on all of the worker's connections to this server, from its next job until you remove the pin. The pool's minimum and maximum difficulty still apply.",
    action: "Pin",
    fields: [
      !name && textField({ name: "worker", label: "Worker", hint: "Its full name, as its page shows it: ACCOUNT.rig1." }),
      textField({ name: "difficulty", label: "Difficulty", value: fixedDifficulty, inputmode: "decimal", hint: "Some ASICs work only with a power of two, such as 65536." })],
    run: ({ worker = name, difficulty }) => put(difficultyPath(worker), { difficulty }).catch(atWorkerField).finally(refresh),
    result: (pin) => h("p", null, safeName(pin.name), " is pinned to difficulty " + sanitize(pin.fixedDifficulty) + "."),
  }));
}

export function unpinButton({ name }, refresh) {
  return actionButton("Remove the pin", "unpin", () => ({
    title: "Remove the pin",
    text: [safeName(name), " returns to vardiff with its next job."],
    run: () => remove(difficultyPath(name)).finally(refresh),
  }), { subject: "of " + name });
}
