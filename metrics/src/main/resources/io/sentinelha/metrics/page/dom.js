// Builds and updates the DOM. Strings always become text nodes or attribute values, never markup.

export const byId = (id) => document.getElementById(id);

const isContent = (child) => child !== null && child !== undefined && child !== false && child !== "";

/** Creates "tag.class.class". The first argument may be an object of attributes. */
export function element(selector, ...children) {
  const [tag, ...classes] = selector.split(".");
  const created = document.createElement(tag);
  if (classes.length > 0) created.className = classes.join(" ");
  if (children[0]?.constructor === Object) {
    for (const [name, value] of Object.entries(children.shift())) created.setAttribute(name, value);
  }
  created.append(...children.flat(Infinity).filter(isContent));
  return created;
}

/** A button whose click runs the handler `action` of status.js with `data`. */
export function button(className, action, data, ...children) {
  const created = element(className ? `button.${className}` : "button", { type: "button" }, ...children);
  Object.assign(created.dataset, { do: action, ...data });
  return created;
}

/** A button that opens or closes the details with this key. */
export function disclosure(key, isOpen, ...children) {
  const created = button("disclosure", "toggle", { target: key }, ...children);
  created.setAttribute("aria-expanded", isOpen);
  return created;
}

/** Each column is a title, or a title and a class for its header cell. */
export function table(className, columns, bodies) {
  const header = ([title, columnClass]) => element(columnClass ? `th.${columnClass}` : "th", { scope: "col" }, title);
  const head = element("thead", element("tr", columns.map((column) => header([column].flat()))));
  return element(`table.${className}`, head, bodies);
}

export const badge = (tone, text) => element(`span.badge.${tone}`, text);
export const note = (...children) => element("p.note", ...children);

/** Makes these the children of `parent`, reusing its nodes so that focus and selection survive. */
export function show(parent, ...children) {
  const focused = document.activeElement;
  const box = parent.contains(focused) && focused.getBoundingClientRect();
  const wasVisible = box && box.bottom > 0 && box.top < innerHeight;
  updateChildren(parent, element("div", ...children));
  // Moving a row takes the focus from it.
  if (box && focused.isConnected && focused !== document.activeElement) {
    focused.focus({ preventScroll: !wasVisible });
  }
}

/** Identifies children by data-key, or else by their position among those with the same tag. */
function keyed(parent) {
  const seen = new Map();
  const children = new Map();
  for (const child of parent.childNodes) {
    const kind = `${child.nodeName} ${child.dataset?.key ?? ""}`;
    seen.set(kind, (seen.get(kind) ?? 0) + 1);
    children.set(`${seen.get(kind)} ${kind}`, child);
  }
  return children;
}

function updateChildren(parent, model) {
  const present = keyed(parent);
  const wanted = keyed(model);
  for (const [key, child] of present) if (!wanted.has(key)) child.remove();
  let next = parent.firstChild;
  for (const [key, child] of wanted) {
    const node = present.get(key) ?? child;
    if (node === next) next = next.nextSibling;
    else parent.insertBefore(node, next);
    if (!node.isEqualNode(child)) update(node, child);
  }
}

function update(node, model) {
  if (node.nodeType === Node.TEXT_NODE) {
    node.data = model.data;
    return;
  }
  for (const name of node.getAttributeNames()) if (!model.hasAttribute(name)) node.removeAttribute(name);
  for (const { name, value } of model.attributes) {
    if (node.getAttribute(name) === value) continue;
    // The content security policy forbids the style attribute, but not the style object.
    if (name === "style") node.style.cssText = value;
    else node.setAttribute(name, value);
  }
  updateChildren(node, model);
}
