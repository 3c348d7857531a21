// The fields of a dialog's form. A field is `{name, node, read()}`; `read` returns its value, or throws an InvalidInput.
// An optional field that was left empty reads as undefined, which omits it from a request.
import { coinsAsInput, parseCoins, parseDecimal, symbolOf } from "./amounts.js";
import { h, uniqueId } from "./dom.js";
import { basisPointsAsInput, sanitize } from "./format.js";

const MAX_TEXT_CHARS = 200;
const WHOLE_BASIS_POINTS = 10_000n;

/** A value that cannot be sent. `input` is the element to correct. */
export class InvalidInput extends Error {
  constructor(message, input) {
    super(message);
    this.input = input;
  }
}

/**
 * Restates the pool's rejection of a field, `{field, detail}`, with the label of its input. Returns null if the form has no such input.
 * The field is a path such as `payouts.BTC.payTo[1].address`, whose parts are the names of groups, rows and inputs.
 */
export function asInvalidInput(form, { field: path, detail }) {
  let element = form;
  for (const [, name, row] of path.matchAll(/([^.[\]]+)(?:\[(\d+)])?/g)) {
    element = row === undefined ? element?.querySelector('[name="' + CSS.escape(name) + '"]') : element?.querySelectorAll(".row")[row];
  }
  const label = element?.dataset.label;
  return label ? new InvalidInput(label + ": " + detail, element) : null;
}

/** Marks the input of an InvalidInput, and returns the message that is shown under it. A row's inputs are too narrow, so theirs follows the row. */
export function showFieldError({ message, input }) {
  const node = h("p", { class: "error", role: "alert", id: uniqueId("error") }, sanitize(message));
  (input.closest(".row") ?? input.closest(".field")).append(node);
  input.setAttribute("aria-invalid", "true");
  input.setAttribute("aria-errormessage", node.id);
  return node;
}

export function clearFieldErrors(form) {
  form.querySelectorAll(".error").forEach((node) => node.remove());
  form.querySelectorAll("[aria-invalid]").forEach((input) => ["aria-invalid", "aria-errormessage"].forEach((name) => input.removeAttribute(name)));
}

export function readFields(fields) {
  return Object.fromEntries(fields.map((field) => [field.name, field.read()]));
}

/** Labels an input. `parse(text)` converts what was typed, or throws an Error that says what is expected. */
function field(input, { name, label, hint, optional, parse = (text) => text }) {
  const hintNode = hint ? h("span", { class: "hint", id: uniqueId("hint") }, hint) : null;
  input.name = name;
  input.dataset.label = label;
  input.required = !optional;
  if (hintNode) {
    input.setAttribute("aria-describedby", hintNode.id);
  }
  return {
    name,
    node: h("div", { class: "field" }, h("label", null, label + (optional ? " (optional)" : ""), input), hintNode),
    read() {
      const text = input.value.trim();
      if (!text && !optional) {
        throw new InvalidInput(label + ": enter a value.", input);
      }
      try {
        return text ? parse(text) : undefined;
      } catch (invalid) {
        throw new InvalidInput(label + ": " + invalid.message, input);
      }
    },
  };
}

export function textField({ value, inputmode, ...options }) {
  return field(h("input", { type: "text", value, inputmode, maxlength: MAX_TEXT_CHARS, autocomplete: "off", spellcheck: "false" }), options);
}

export function linesField(options) {
  return field(h("textarea", { autocomplete: "off", spellcheck: "false" }), options);
}

/** Reads as 2026-01-31. */
export function dateField({ value, ...options }) {
  return field(h("input", { type: "date", value }), options);
}

/** `choices` are `[value, label]`. Reads as the chosen value, whatever its type. */
export function selectField({ choices, value, ...options }) {
  const select = h("select", null, choices.map(([choice, label], index) => h("option", { value: index, selected: choice === value }, label)));
  return field(select, { ...options, parse: (index) => choices[index][0] });
}

export function checkField({ name, label, hint, value = false }) {
  const hintId = hint ? uniqueId("hint") : null;
  const input = h("input", { type: "checkbox", name, "aria-describedby": hintId });
  input.checked = value;
  return { name, node: h("div", { class: "field" }, h("label", { class: "check" }, input, label), hint ? h("span", { class: "hint", id: hintId }, hint) : null), read: () => input.checked };
}

/** Returns the base units of a positive amount that was typed in coins. */
export function requireCoins(text, coin) {
  const value = parseCoins(text, coin);
  if (value === null) {
    throw new Error("enter a positive amount such as 1.5, with at most " + coin.decimals + " decimal places and no thousands separators.");
  }
  return value;
}

/** Typed in coins; `value` and the result are base units. */
export function amountField({ coin, label, value, ...options }) {
  return textField({ ...options, label: label + " in " + sanitize(symbolOf(coin)), value: coinsAsInput(value, coin), inputmode: "decimal", parse: (text) => requireCoins(text, coin) });
}

/** Typed in percent; `value` and the result are basis points. */
export function percentField({ label, value, ...options }) {
  const parse = (text) => {
    const basisPoints = parseDecimal(text.replace(/%$/, ""), 2);
    if (basisPoints === null || basisPoints > WHOLE_BASIS_POINTS) {
      throw new Error("enter a number from 0 to 100 such as 2.5, with at most two decimal places.");
    }
    return Number(basisPoints);
  };
  return textField({ ...options, label: label + " in %", value: basisPointsAsInput(value), inputmode: "decimal", parse });
}

export function reasonField(options) {
  return textField({ name: "reason", label: "Reason", ...options });
}

/** Several fields under one legend. Reads as an object. */
export function fieldGroup({ name, legend, fields }) {
  return { name, node: h("fieldset", { name }, h("legend", null, legend), fields.map((member) => member.node)), read: () => readFields(fields) };
}

/** Up to `max` rows that the operator adds and removes. `rowFields(value, index)` creates the fields of one. Reads as an array of objects. */
export function rowsField({ name, noun, hint, values, max, rowFields }) {
  const rows = new Set();
  const list = h("div", { class: "rows" });
  const addButton = h("button", { type: "button", class: "add", click: () => addRow().querySelector("input").focus() }, "Add " + noun);
  const addRow = (value) => {
    const fields = rowFields(value, rows.size);
    const remove = () => {
      rows.delete(fields);
      row.remove();
      addButton.disabled = false;
      addButton.focus();
    };
    const row = h("div", { class: "row" }, fields.map((member) => member.node), h("button", { type: "button", "aria-label": "Remove this " + noun, click: remove }, "Remove"));
    rows.add(fields);
    list.append(row);
    addButton.disabled = rows.size >= max;
    return row;
  };
  values.forEach((value) => addRow(value));
  return { name, node: h("div", { class: "field" }, list, addButton, hint ? h("span", { class: "hint" }, hint) : null), read: () => [...rows].map(readFields) };
}
