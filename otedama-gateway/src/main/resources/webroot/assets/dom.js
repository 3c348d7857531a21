// Builds the page. Miner-supplied strings reach the document as text or as a checked attribute, never as markup.

const ATTRIBUTES = /^(aria-[a-z]+|class|colspan|data-[a-z-]+|datetime|dir|disabled|download|for|hidden|href|id|inputmode|maxlength|name|open|placeholder|required|role|scope|selected|spellcheck|autocomplete|tabindex|title|type|value)$/;

const renderedStates = new WeakMap();

/** Creates an element. A function property becomes an event listener; null and false omit the attribute. */
export function h(tag, props, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(props ?? {})) {
    if (value === null || value === undefined || value === false) {
      continue;
    }
    if (typeof value === "function") {
      element.addEventListener(name, value);
    } else {
      setAttribute(element, name, value);
    }
  }
  append(element, children);
  return element;
}

/** The only way to link to another site: a web or e-mail address that the operator configured. */
export function outLink(url, text) {
  const link = h("a", { class: "out" }, text);
  if (/^(https?|mailto):/i.test(url)) {
    link.href = url;
  }
  return link;
}

function setAttribute(element, name, value) {
  if (!ATTRIBUTES.test(name)) {
    throw new Error("Attribute not allowed: " + name);
  }
  // Only links within the dashboard, so that a link can never be a script.
  if (name === "href" && !String(value).startsWith("#/")) {
    throw new Error("Use outLink for external links");
  }
  element.setAttribute(name, value === true ? "" : String(value));
}

function append(element, children) {
  for (const child of children.flat(Infinity)) {
    if (child !== null && child !== undefined && child !== false) {
      element.append(child instanceof Node ? child : String(child));
    }
  }
}

/** Replaces the children of an element. */
export function fill(element, ...children) {
  renderedStates.delete(element);
  element.replaceChildren();
  append(element, children);
  return element;
}

export function setText(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

let lastId = 0;

export function uniqueId(prefix) {
  lastId += 1;
  return prefix + "-" + lastId;
}

/** Redraws only when `state` has changed, which preserves focus, selections and open details. */
export function redraw(element, state, children) {
  const text = JSON.stringify(state ?? null);
  if (renderedStates.get(element) !== text) {
    fill(element, children());
    renderedStates.set(element, text);
  }
}

export function debounce(milliseconds, action) {
  let timer = 0;
  return (...args) => {
    clearTimeout(timer);
    timer = setTimeout(() => action(...args), milliseconds);
  };
}
