// The status page: holds its state, polls the supervisor and handles input.

import { get, token } from "./api.js";
import { confirmCommand, report } from "./commands.js";
import { byId, note, show } from "./dom.js";
import { eventsView, listen, stopListening } from "./events.js";
import { failoversView } from "./failovers.js";
import { inventoryView } from "./inventory.js";
import { masterKey, mastersView } from "./masters.js";
import { counts, headline, headlineDetails, otherProblems, problemsOf } from "./problems.js";
import { dateAndTime } from "./text.js";

const VIEWS = { masters: mastersView, failovers: failoversView, inventory: inventoryView, events: eventsView };

/** With at most this many masters, rows start open and there are no counts. */
const SMALL_FLEET = 3;

/** The status document grows with the fleet, so a large one is polled less often. */
const pollMillis = (masters) => (document.hidden ? 10_000 : Math.min(5000, 1000 + 2 * masters));

/** The width below which status.css hides the columns of class "wide". */
const narrow = matchMedia("(max-width: 68rem)");

const page = { status: null, view: "masters", filter: "", state: "", open: new Set(), load };
let updatedAt;
let failure = null;
let isFrozen = false;
let isRenderPending = false;
let pollTimer;
let latestPoll = 0;

/** The documents that the current view needs besides the status, by path. */
const documents = new Map();

/** Renders a document with `view`, and requests it if it is new or older than the status. */
function load(path, view) {
  if (!documents.has(path)) documents.set(path, {});
  const entry = documents.get(path);
  entry.isUsed = true;
  if (!entry.isLoading && !failure && entry.status !== page.status) {
    Object.assign(entry, { isLoading: true, status: page.status });
    get(path)
      .then((value) => ({ value, error: null }), (error) => ({ error }))
      .then((result) => {
        Object.assign(entry, result, { isLoading: false });
        renderSoon();
      });
  }
  if (entry.error?.cause || (entry.error && !entry.value)) return note(`Could not be loaded: ${entry.error.message}`);
  return entry.value ? view(entry.value) : note(failure ? "Not available." : "Loading…");
}

function renderSoon() {
  if (isRenderPending) return;
  isRenderPending = true;
  requestAnimationFrame(() => {
    isRenderPending = false;
    render();
  });
}

function announce(tone, text, ...details) {
  byId("headline").className = `card ${tone}`;
  show(byId("summary"), text);
  show(byId("remedy"), details);
  document.title = tone === "ok" && !failure ? "Sentinel HA" : `⚠ ${failure && page.status ? "No answer" : text} · Sentinel HA`;
}

function renderConnection() {
  const problem = failure && (failure.cause ? `The supervisor replies: ${failure.message}.` : "The supervisor does not answer.");
  const reason = problem || (isFrozen && "The view is frozen.");
  const needsLogin = failure?.cause === 401;
  show(byId("outdated"), page.status && reason && `${reason} This is the state of ${dateAndTime(updatedAt)}.`);
  document.body.classList.toggle("stale", Boolean(failure && page.status));
  byId("freeze").setAttribute("aria-pressed", isFrozen);
  byId("forget").hidden = token.get() === null;
  byId("fleet").hidden = !page.status;
  const wasHidden = byId("login").hidden;
  byId("login").hidden = !needsLogin;
  if (needsLogin && wasHidden) byId("login-token").focus();
  if (needsLogin) announce("warning", `${token.get() === null ? "" : "Wrong token. "}Enter the token from metrics-view-token-file or metrics-token-file.`);
  else if (failure && !page.status) announce("critical", problem);
}

function render() {
  renderConnection();
  const { status } = page;
  if (status && page.view === "events" && !failure && !isFrozen) listen(renderSoon);
  else stopListening();
  if (!status) return;
  page.isSmall = status.masters.length <= SMALL_FLEET;
  page.isNarrow = narrow.matches;
  page.isOffline = Boolean(failure);
  const problems = problemsOf(status);
  announce(...headline(status, problems), headlineDetails(problems));
  show(byId("source"), [`Supervisor ${status.id.slice(0, 8)}`, status.zone, status.version].filter(Boolean).join(" · "));
  show(byId("counts"), !page.isSmall && counts(status.masters, page.state));
  show(byId("problems"), otherProblems(problems, page.open));
  for (const tab of document.querySelectorAll("nav button")) tab.setAttribute("aria-current", tab.dataset.view === page.view);
  for (const entry of documents.values()) entry.isUsed = false;
  show(byId("view"), VIEWS[page.view](page));
  for (const [path, entry] of documents) if (!entry.isUsed) documents.delete(path);
}

async function poll() {
  clearTimeout(pollTimer);
  const number = ++latestPoll;
  const result = await get("status").then((status) => ({ status }), (error) => ({ error }));
  if (number !== latestPoll) return;
  failure = result.error ?? null;
  const isFirst = !page.status && result.status;
  if (isFirst && result.status.masters.length <= SMALL_FLEET) {
    for (const { name } of result.status.masters) page.open.add(masterKey(name));
  }
  if (isFirst || (result.status && !isFrozen)) [page.status, updatedAt] = [result.status, Date.now()];
  if (failure?.cause === 401) page.status = null;
  else pollTimer = setTimeout(poll, pollMillis(page.status?.masters.length ?? 0));
  render();
  if (isFirst) performance.mark("usable");
}

/** The URL holds the view and the filters, so that it can be reloaded and shared. */
function readUrl() {
  const saved = new URLSearchParams(location.hash.slice(1));
  page.view = Object.hasOwn(VIEWS, saved.get("view")) ? saved.get("view") : "masters";
  page.filter = byId("filter").value = saved.get("filter") ?? "";
  page.state = saved.get("state") ?? "";
  render();
}

function navigate(changes) {
  const { view, filter, state } = Object.assign(page, changes);
  if (byId("filter").value !== filter) byId("filter").value = filter;
  render();
  history.replaceState(null, "", `#${new URLSearchParams(Object.entries({ view, filter, state }).filter(([, value]) => value))}`);
}

/** Click handlers by data-do. Each gets the element's dataset and the element. */
const handlers = {
  view: ({ view }) => navigate({ view }),
  state: ({ state }) => navigate({ view: "masters", state: state === page.state ? "" : state }),
  filter({ filter, view = "masters" }) {
    navigate({ view, filter, state: "" });
    document.querySelector("nav [aria-current=true]").focus();
  },
  reveal({ name }) {
    page.open.add(masterKey(name));
    navigate({ view: "masters", filter: "", state: "" });
    const row = [...byId("view").querySelectorAll("tbody")].find((body) => body.dataset.key === name);
    row.querySelector("button").focus();
    row.scrollIntoView({ block: "nearest" });
  },
  toggle({ target }, clicked) {
    // Selecting an address in a row ends with a click.
    if (clicked.tagName === "TR" && !getSelection().isCollapsed) return;
    if (!page.open.delete(target)) page.open.add(target);
    render();
  },
  command({ command, name }) {
    confirmCommand(command, page.status.masters.find((master) => master.name === name), resume);
  },
  copy(_, clicked) {
    // navigator.clipboard exists only with HTTPS and on localhost.
    getSelection().selectAllChildren(clicked.previousElementSibling);
    report(document.execCommand("copy") ? "The command is copied." : "The command is selected; copy it with the keyboard.");
  },
  freeze() {
    if (isFrozen) return resume();
    isFrozen = true;
    render();
  },
  forget() {
    token.forget();
    byId("freeze").focus();
    poll();
  },
};

function resume() {
  isFrozen = false;
  poll();
}

document.addEventListener("click", ({ target }) => {
  const clicked = target.closest("[data-do]");
  if (clicked) handlers[clicked.dataset.do](clicked.dataset, clicked);
});
document.addEventListener("keydown", (event) => {
  if (event.key !== "/" || event.target.closest("input, dialog")) return;
  event.preventDefault();
  byId("filter").focus();
});
byId("filter").addEventListener("input", ({ target }) => navigate({ filter: target.value }));
byId("login").addEventListener("submit", (event) => {
  event.preventDefault();
  token.set(byId("login-token").value.trim());
  byId("login-token").value = "";
  poll();
});
document.addEventListener("visibilitychange", () => document.hidden || poll());
addEventListener("hashchange", readUrl);
narrow.addEventListener("change", render);
readUrl();
poll();
