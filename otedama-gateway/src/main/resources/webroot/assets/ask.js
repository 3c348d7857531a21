// The confirmation dialog for an operator action. An error is shown in the dialog, so nothing that was typed is lost.
import { h, uniqueId } from "./dom.js";

/** `fields` are `{name, label, optional}`; `run(values)` performs the action, and the dialog closes when it succeeds. */
export function confirmAction({ title, text, fields = [], action, run }) {
  const titleId = uniqueId("ask");
  const inputs = fields.map((field) => h("input", { type: "text", name: field.name, required: !field.optional, maxlength: "200", autocomplete: "off", spellcheck: "false" }));
  const error = h("p", { class: "error", role: "alert" });
  const confirmButton = h("button", { type: "submit", class: "primary" }, action);
  const submit = async (event) => {
    event.preventDefault();
    confirmButton.disabled = true;
    try {
      await run(Object.fromEntries(inputs.map((input) => [input.name, input.value.trim() || undefined])));
      dialog.close();
    } catch (problem) {
      error.textContent = problem.message;
      confirmButton.disabled = false;
    }
  };
  const dialog = h("dialog", { class: "ask", "aria-labelledby": titleId, close: () => dialog.remove() },
    h("form", { class: "dialog", submit },
      h("h2", { id: titleId }, title), h("p", null, text),
      fields.map((field, index) => h("label", null, field.label, inputs[index])),
      error,
      h("div", { class: "dialog-buttons" }, h("button", { type: "button", click: () => dialog.close() }, "Back"), confirmButton)));
  document.body.append(dialog);
  dialog.showModal();
}
