// The status page. Data from the supervisor is always inserted as text, never as markup.

const REFRESH_MILLIS = 1000;
const PATIENCE_MILLIS = 5000;
const MOST_MASTERS = 50;
const MOST_EVENTS = 200;
const OPEN_AT_FIRST = 3;
const TONES = ["critical", "warning", "ok"];
const TONE_WORDS = { critical: "needs attention now", warning: "degraded", ok: "healthy" };
const MILESTONES = {
  down: "marked down",
  agreed: "quorum agreed",
  voted: "voted",
  elected: "elected",
  selected: "replica chosen",
  promoted: "promoted",
  saved: "clients notified",
  switched: "switched",
  aborted: "aborted",
};

const byId = (id) => document.getElementById(id);
const wait = (millis) => new Promise((done) => setTimeout(done, millis));
const isFrozen = () => byId("hold").getAttribute("aria-pressed") === "true";
const cards = new Map();
let events = [];
let isListening = false;

function element(tag, className, ...children) {
  const made = document.createElement(tag);
  made.className = className;
  made.append(...children);
  return made;
}

/** Replaces content only if it changed, to keep text selection and screen reader position. */
function show(parent, ...children) {
  const next = parent.cloneNode(false);
  next.append(...children);
  if (!next.isEqualNode(parent)) parent.replaceChildren(...next.childNodes);
}

function duration(millis) {
  if (millis < 1000) return `${millis} ms`;
  if (millis < 120_000) return `${(millis / 1000).toFixed(1)} s`;
  if (millis < 7_200_000) return `${Math.floor(millis / 60_000)} min`;
  return `${Math.floor(millis / 3_600_000)} h`;
}

async function request(path, signal) {
  const token = sessionStorage.getItem("token");
  const headers = token ? { Authorization: `Bearer ${token}` } : {};
  const response = await fetch(path, { headers, signal });
  if (!response.ok) throw new Error(await response.text(), { cause: response.status });
  return response;
}

const get = async (path) => (await request(path, AbortSignal.timeout(PATIENCE_MILLIS))).json();

const faults = (of) => of.findings.filter((finding) => finding.severity !== "advice");
const tone = (of) => faults(of)[0]?.severity ?? "ok";

function findings(of, prefix = "") {
  return faults(of).map(({ severity, text, forMillis, remedy }) => {
    const since = forMillis === null ? "" : ` (for ${duration(forMillis)})`;
    return element(
      "div",
      `finding ${severity}`,
      element("p", "state", prefix + text + since),
      element("p", "", `What to do: ${remedy}`),
    );
  });
}

function box(classes, name, state) {
  return element("li", `node ${classes}`, element("span", "", name), " ", element("span", "state", state));
}

function dataNode({ role, address, state, lagBytes }) {
  const name = `${role} ${address}`;
  if (state === "down") return box(`${role} critical`, name, "down");
  if (state === "unlinked") return box(`${role} warning`, name, "not replicating");
  return box(`${role} ok`, name, lagBytes === null ? "up" : `lag ${lagBytes.toLocaleString()} B`);
}

function supervisor({ address, state, findsMasterDown }) {
  if (state === "down") return box("warning", address, "not reachable");
  return findsMasterDown ? box("critical", address, "sees the master down") : box("ok", address, "up");
}

function timeline(account) {
  const moments = account.timeline.filter((moment) => moment.what in MILESTONES).slice(-12);
  const times = moments.map((moment) => Date.parse(moment.at));
  const wasDown = moments[0]?.what === "down" && account.lastSignOfLife;
  const start = wasDown ? Date.parse(account.lastSignOfLife) : times[0];
  const percent = (millis) => `${(100 * millis) / Math.max(1, times.at(-1) - start)}%`;
  const steps = moments.map((moment, index) => {
    const from = times[index - 1] ?? start;
    const bar = element("span", "bar");
    bar.style.marginLeft = percent(from - start);
    bar.style.width = percent(times[index] - from);
    const at = element("span", "", `${times[index] - start} ms`);
    return element("li", "step", element("span", "", MILESTONES[moment.what]), bar, at);
  });
  return element("ol", "", ...steps);
}

function lossInWords({ certainty, atLeastBytes }) {
  if (!certainty) return "";
  if (certainty === "unknown") return "Whether writes were lost is not known.";
  if (atLeastBytes === 0) return "No write was lost.";
  return `${certainty === "exact" ? "" : "At least "}${atLeastBytes} bytes of writes were lost.`;
}

async function lastFailover(path) {
  const [last] = (await get(`${path}/history?count=1`)).items;
  if (!last) return [element("p", "note", "None on record.")];
  const account = await get(`${path}/explain`);
  const what = account.to ? `From ${account.from} to ${account.to}` : `${account.outcome}: ${account.reason}`;
  const when = new Date(last.began).toLocaleString();
  return [
    element("p", "", `${what}. ${lossInWords(account.loss)}`),
    element("p", "note", `${when} · cause: ${account.cause} · seen here as ${account.standing}`),
    timeline(account),
  ];
}

function newCard(name, isOpen) {
  const card = { state: element("span", "state"), findings: element("div", "") };
  const part = (key, title, tag) => {
    card[key] = element(tag, key);
    return element("div", "", element("h3", "", title), card[key]);
  };
  const columns = element(
    "div",
    "columns",
    part("nodes", "Data nodes", "ul"),
    part("supervisors", "Supervisors", "ul"),
    part("failover", "Last failover", "div"),
    part("forecast", "If the master died now", "div"),
  );
  const summary = element("summary", "", element("h2", "", name), " ", card.state);
  card.root = element("details", "", summary, card.findings, columns);
  card.root.open = isOpen;
  return card;
}

async function fill(card, master) {
  const self = { address: "this one", findsMasterDown: master.state !== "ok" };
  card.root.className = tone(master);
  show(card.state, TONE_WORDS[tone(master)]);
  show(card.findings, ...findings(master));
  show(card.nodes, ...master.nodes.map(dataNode));
  show(card.supervisors, ...[self, ...master.supervisors].map(supervisor));
  if (!card.root.open) return;
  const path = `masters/${encodeURIComponent(master.name)}`;
  const [forecast] = (await get(`${path}/what-if`)).items;
  const votes = `${master.usable} of ${master.voters} supervisors can vote; the quorum is ${master.settings.quorum}.`;
  show(card.forecast, element("p", "", `It ${forecast.headline}.`), element("p", "note", votes));
  show(card.failover, ...(await lastFailover(path)));
}

async function showMasters(masters) {
  const wanted = byId("filter").value.toLowerCase();
  const found = masters.filter((master) => master.name.toLowerCase().includes(wanted));
  const shown = found.slice(0, MOST_MASTERS);
  byId("search").hidden = masters.length <= OPEN_AT_FIRST && !wanted;
  show(byId("more"), shown.length < masters.length ? `${shown.length} of ${masters.length} masters shown.` : "");
  for (const [name, card] of cards) {
    if (shown.some((master) => master.name === name)) continue;
    card.root.remove();
    cards.delete(name);
  }
  const list = byId("masters");
  for (const [index, master] of shown.entries()) {
    if (!cards.has(master.name)) cards.set(master.name, newCard(master.name, index < OPEN_AT_FIRST));
    const card = cards.get(master.name);
    if (list.children[index] !== card.root) list.insertBefore(card.root, list.children[index] ?? null);
    await fill(card, master);
  }
}

function announce(className, text) {
  byId("summary").className = className;
  show(byId("summary"), text);
  document.title = `${className === "ok" ? "" : "⚠ "}Sentinel HA`;
}

function summarize(status) {
  const [worst] = status.masters;
  if (!worst) announce("warning", "No master is monitored.");
  else if (tone(worst) !== "ok") announce(tone(worst), `${worst.name}: ${faults(worst)[0].text}`);
  else if (tone(status) !== "ok") announce(tone(status), `This supervisor ${faults(status)[0].text}`);
  else if (status.masters.length === 1) announce("ok", `${worst.name} is healthy.`);
  else announce("ok", `All ${status.masters.length} masters are healthy.`);
}

function showEvents() {
  if (isFrozen()) return;
  const line = ({ timeMillis, event, details }) => {
    const time = element("time", "", new Date(timeMillis).toLocaleTimeString());
    return element("li", "", time, " ", element("b", "", event), ` ${details}`);
  };
  show(byId("events"), ...events.map(line));
}

/** Not an EventSource, which cannot send the token. The stream begins with the recent events. */
async function listen() {
  const reader = (await request("events")).body.pipeThrough(new TextDecoderStream()).getReader();
  events = [];
  let rest = "";
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const frames = (rest + part.value).split("\n\n");
    rest = frames.pop();
    const news = frames.filter((frame) => frame.startsWith("data:")).map((frame) => JSON.parse(frame.slice(5)));
    events = [...news.reverse(), ...events].slice(0, MOST_EVENTS);
    showEvents();
  }
}

async function refresh() {
  const status = await get("status");
  status.masters.sort((a, b) => TONES.indexOf(tone(a)) - TONES.indexOf(tone(b)));
  byId("login").hidden = true;
  byId("masters").className = "";
  show(byId("source"), `as supervisor ${status.id.slice(0, 8)} sees it · ${status.version}`);
  show(byId("own"), ...findings(status, "This supervisor "));
  summarize(status);
  if (!isListening) {
    isListening = true;
    const ended = () => (isListening = false);
    listen().then(ended, ended);
  }
  await showMasters(status.masters);
}

async function askForToken() {
  const wasWrong = sessionStorage.getItem("token") !== null;
  announce("warning", wasWrong ? "Wrong token." : "Enter the token of metrics-token-file.");
  byId("login").hidden = false;
  byId("token").focus();
  await new Promise((done) => byId("login").addEventListener("submit", done, { once: true }));
  sessionStorage.setItem("token", byId("token").value.trim());
}

async function run() {
  for (;;) {
    try {
      if (!isFrozen()) await refresh();
    } catch (failure) {
      byId("masters").className = "stale";
      if (failure.cause === 401) await askForToken();
      else if (failure.cause) announce("critical", `The supervisor says: ${failure.message}`);
      else announce("critical", "The supervisor does not answer. What is shown is outdated.");
    }
    await wait(REFRESH_MILLIS);
  }
}

byId("login").addEventListener("submit", (event) => event.preventDefault());
byId("hold").addEventListener("click", () => {
  byId("hold").setAttribute("aria-pressed", String(!isFrozen()));
  showEvents();
});
run();
