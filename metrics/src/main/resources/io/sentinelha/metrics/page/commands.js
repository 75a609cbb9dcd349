// The dialog that confirms a switchover, pause or resume, asks for the token and sends the command.

import { get, masterPath, post, token } from "./api.js";
import { byId, element, show } from "./dom.js";
import { replicasOf } from "./masters.js";
import { bytes } from "./text.js";

const RESULT_MILLIS = 10_000;
/** The first word of a RESP error, such as NOGOODSLAVE. */
const ERROR_CODE = /^[A-Z]{3,} /;

function target({ address, zone, state, lagBytes }) {
  const facts = [zone, state !== "ok" && state, lagBytes !== null && `lag ${bytes(lagBytes)}`].filter(Boolean);
  return [address, facts.length > 0 ? `${address} (${facts.join(", ")})` : address];
}

const COMMANDS = {
  switchover: (master) => ({
    title: `Switch over ${master.name}?`,
    text: `The supervisor first checks that the replica can take over. Writes on ${master.address} then pause until the replica has caught up. It becomes the master, and clients reconnect.`,
    choice: { label: "New master", parameter: "to", options: [["", "The best replica"], ...replicasOf(master).map(target)] },
    verb: "Switch over",
    done: `The switchover of ${master.name} is complete.`,
  }),
  pause: (master) => ({
    title: `Pause automatic failover of ${master.name}?`,
    text: "If the master fails during the pause, no replica is promoted. The pause applies to all Sentinel HA supervisors of this master.",
    choice: { label: "Duration", parameter: "seconds", options: [[300, "5 minutes"], [900, "15 minutes"], [3600, "1 hour"], [14_400, "4 hours"], [86_400, "24 hours"]] },
    verb: "Pause",
    done: `Automatic failover of ${master.name} is paused.`,
  }),
  resume: (master) => ({
    title: `Resume automatic failover of ${master.name}?`,
    text: "If the master is down, a failover starts at once.",
    verb: "Resume",
    done: `Automatic failover of ${master.name} is resumed.`,
  }),
};

const dialog = byId("confirm");
let isSending = false;
let resultTimer;

export function report(text) {
  show(byId("result"), text);
  clearTimeout(resultTimer);
  resultTimer = setTimeout(() => show(byId("result")), RESULT_MILLIS);
}

function showTokenField(isNeeded = token.get() === null) {
  byId("token").value = "";
  byId("token-field").hidden = byId("token").disabled = !isNeeded;
}

function setSending(value, label) {
  isSending = value;
  show(byId("submit"), label);
  // Unlike `disabled`, this keeps the focus.
  for (const id of ["submit", "cancel"]) byId(id).setAttribute("aria-disabled", value);
}

/** Returns why the command was not carried out, or nothing. */
async function send(name, master, choice) {
  const bearer = byId("token").disabled ? token.get() : byId("token").value.trim();
  const query = new URLSearchParams(name === "switchover" ? { check: 1 } : {});
  if (choice && byId("choice").value) query.set(choice.parameter, byId("choice").value);
  try {
    if (name === "switchover") {
      // A failover may have happened while the dialog was open.
      const [{ address }] = (await get(masterPath(master.name, "status"))).masters;
      if (address !== master.address) return `Nothing was done: the master is now ${address}. Cancel and check the group.`;
    }
    await post(masterPath(master.name, `${name}?${query}`), bearer);
    token.set(bearer);
    return undefined;
  } catch (failure) {
    if (!failure.cause) return "The supervisor did not answer. Check whether the command took effect before you repeat it.";
    // The tab keeps a token that can only view, so that the page stays live.
    if (failure.cause === 401 && bearer === token.get()) token.forget();
    if (failure.cause === 401 || failure.cause === 403) {
      showTokenField(true);
      byId("token").focus();
    }
    return failure.cause === 401 ? "Wrong token." : `Refused: ${failure.message.replace(ERROR_CODE, "")}`;
  }
}

export function confirmCommand(name, master, onDone) {
  if (isSending) return report("The previous command is still running.");
  const { title, text, choice, verb, done } = COMMANDS[name](master);
  show(byId("confirm-title"), title);
  show(byId("confirm-text"), text);
  show(byId("confirm-error"));
  show(byId("choice-label"), choice?.label);
  byId("choice").replaceChildren(...(choice?.options ?? []).map(([value, label]) => element("option", { value }, label)));
  byId("choice-field").hidden = !choice;
  showTokenField();
  setSending(false, verb);
  dialog.onsubmit = async (event) => {
    event.preventDefault();
    if (isSending) return;
    show(byId("confirm-error"));
    setSending(true, "Waiting…");
    const error = await send(name, master, choice);
    setSending(false, verb);
    if (error && dialog.open) return show(byId("confirm-error"), error);
    dialog.close();
    report(error ?? done);
    onDone();
  };
  dialog.showModal();
}

byId("cancel").addEventListener("click", () => isSending || dialog.close());
