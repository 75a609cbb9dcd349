// Requests to the supervisor. An error's `cause` is the HTTP status, if there was a response.

const READ_TIMEOUT_MILLIS = 5000;
const COMMAND_TIMEOUT_MILLIS = 30_000;

/** The token lasts as long as the tab. */
export const token = {
  get: () => sessionStorage.getItem("token"),
  set: (value) => sessionStorage.setItem("token", value),
  forget: () => sessionStorage.removeItem("token"),
};

export const masterPath = (name, route) => `master/=${encodeURIComponent(name)}/${route}`;

/** False if the supervisor has no token that could authorize a command. */
export let takesCommands = true;

async function request(path, options, bearer = token.get()) {
  const response = await fetch(path, { ...options, headers: bearer ? { Authorization: `Bearer ${bearer}` } : {} });
  if (!response.ok) throw new Error((await response.text()).trim(), { cause: response.status });
  if (path === "status") takesCommands = response.headers.get("sentinel-takes-commands") !== "no";
  return response;
}

export async function get(path) {
  return (await request(path, { signal: AbortSignal.timeout(READ_TIMEOUT_MILLIS) })).json();
}

export async function post(path, bearer) {
  await request(path, { method: "POST", signal: AbortSignal.timeout(COMMAND_TIMEOUT_MILLIS) }, bearer);
}

/** Yields batches of events, starting with the recent ones. An EventSource could not send the token. */
export async function* events(signal) {
  const reader = (await request("events", { signal })).body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const frames = (rest + part.value).split("\n\n");
    rest = frames.pop();
    yield frames.filter((frame) => frame.startsWith("data:")).map((frame) => JSON.parse(frame.slice(5)));
  }
}
