// The headline, the counts and the list of problems. Severity and order are the supervisor's.

import { badge, button, disclosure, element } from "./dom.js";
import { duration, plural } from "./text.js";

const PROBLEMS_AT_FIRST = 3;
const MAX_PROBLEMS = 200;
const MAX_NAMES = 3;

/** Indexed by `health.rank`. */
export const STATES = ["Down", "Not writable", "At risk", "Degraded", "Healthy"];

export const isFault = (finding) => finding.severity !== "advice";

export const isPrimary = ({ role = "primary" }) => role === "primary";

/** Describes a group that is not a primary. */
export function roleOf({ role, standby }) {
  if (role === "stopped") return "a stopped source, and refuses writes";
  const start = standby.source ? `a standby of ${standby.source}` : "a standby";
  if (role === "seeding") return `${start}, before the end of its first sync`;
  return standby.lagMillis === null ? `${start}, lag unknown` : `${start}, ${duration(standby.lagMillis)} behind`;
}

/** The faults in the order of `sentinel status`. Rows that would read the same for several masters are one problem. */
export function problemsOf(status) {
  const all = [
    ...status.masters.flatMap(({ name, findings }) => findings.map((finding) => ({ finding, names: [name] }))),
    ...status.findings.map((finding) => ({ finding, names: [] })),
  ];
  const problems = new Map();
  for (const { finding, names } of all.filter((one) => isFault(one.finding)).sort((a, b) => a.finding.order - b.finding.order)) {
    const row = `${names.length} ${finding.code} ${finding.subject} ${finding.text}`;
    if (!problems.has(row)) problems.set(row, { finding, names: [] });
    problems.get(row).names.push(...names);
  }
  return [...problems.values()];
}

/** Returns the tone and text of the headline. */
export function headline({ masters }, [worst]) {
  if (worst?.names.length === 0) return [worst.finding.severity, `This supervisor: ${worst.finding.text}`];
  if (worst) {
    const others = worst.names.length > 1 ? ` and ${plural(worst.names.length - 1, "other master")}` : "";
    const { health } = masters.find((master) => master.name === worst.names[0]);
    return [health.severity, `${worst.names[0]}${others}: ${worst.finding.text}`];
  }
  if (masters.length === 0) return ["warning", "No master is monitored. Add one with 'sentinel monitor'."];
  const noted = masters.find(({ findings }) => findings.some(({ note }) => note));
  if (noted && (masters.length > 1 || isPrimary(noted))) return ["ok", `No problem found. A note on ${noted.name}: ${noted.findings.find(({ note }) => note).text}`];
  if (masters.length === 1 && !isPrimary(masters[0])) return ["ok", `${masters[0].name} is ${roleOf(masters[0])}.`];
  return ["ok", masters.length === 1 ? `${masters[0].name} is healthy.` : `All ${masters.length} masters are healthy.`];
}

const age = ({ forMillis }) => forMillis !== null && element("span.note", ` for ${duration(forMillis)}`);

/** A command that gives something up has no button: it is for an operator who has read the text. */
function remedy({ remedy: text, command, lastResort }, label = "What to do") {
  const prose = command ? text.slice(0, -command.length) : text; // A remedy ends with its command.
  return [
    element("p.remedy", element("b", `${label}: `), prose),
    command && element("div.command", element("code", command), !lastResort && button("", "copy", {}, "Copy")),
  ];
}

const namesMaster = (command, name) => command.arguments.some((word) => word === name || word === `--master=${name}`);

/** The remedy of a shared problem can name a master; it is the first one's. */
const remedyOf = ({ finding, names }) =>
  names.length > 1 && finding.steps.some((step) => step.commands.some((command) => namesMaster(command, names[0])))
    ? remedy(finding, `What to do, for example for ${names[0]}`)
    : remedy(finding);

function links({ finding, names }) {
  const filter = `${finding.code} ${finding.subject}`.trim();
  if (names.length === 0) return element("b", "This supervisor");
  if (names.length > MAX_NAMES) return button("link", "filter", { filter }, `${names.length} masters`);
  return names.map((name, index) => [index > 0 && ", ", button("link", "reveal", { name }, name)]);
}

export function headlineDetails([worst]) {
  if (!worst) return [];
  const since = worst.finding.forMillis !== null && `For ${duration(worst.finding.forMillis)}. `;
  return [remedyOf(worst), element("p.note", since, worst.names.length > 0 && ["Details: ", links(worst)])];
}

export function findingItem(finding) {
  const text = element("p", finding.text, age(finding));
  return element("li.problem", badge(finding.severity, finding.severity), element("div", text, remedy(finding)));
}

function problemItem(problem, open) {
  const { finding, names } = problem;
  const key = `problem ${finding.code} ${finding.subject} ${names[0]}`;
  const toggle = disclosure(key, open.has(key), "Remedy");
  const text = element("p", links(problem), ": ", finding.text, age(finding));
  const body = element("div", text, open.has(key) && remedyOf(problem));
  return element("li.problem", { "data-key": key }, badge(finding.severity, finding.severity), body, toggle);
}

/** All problems but the first, which is the headline. */
export function otherProblems([, ...problems], open) {
  if (problems.length === 0) return [];
  const isOpen = open.has("problems");
  const shown = problems.slice(0, isOpen ? MAX_PROBLEMS : PROBLEMS_AT_FIRST);
  const label = isOpen ? `Showing ${shown.length} of ${problems.length}` : `${problems.length - shown.length} more`;
  return [
    element("ol", shown.map((problem) => problemItem(problem, open))),
    problems.length > PROBLEMS_AT_FIRST && disclosure("problems", isOpen, label),
  ];
}

/** One button per state, which filters the table. */
export function counts(masters, selected) {
  const tile = (state, label, members, tone) => {
    const created = button(`count.${tone}`, "state", { state }, element("b", members.length), " ", element("span", label));
    created.setAttribute("aria-pressed", state === selected);
    return created;
  };
  const states = STATES.map((state, rank) => {
    const members = masters.filter((master) => master.health.rank === rank);
    const worst = members.find((master) => master.health.severity === "critical") ?? members[0];
    return tile(state, state, members, worst?.health.severity ?? "empty");
  });
  return [tile("", "Masters", masters, "all"), states];
}
