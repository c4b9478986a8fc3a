// SPDX-License-Identifier: Apache-2.0
// Retries and sessions for Node.js 26, without a dependency.
import { setTimeout as sleep } from "node:timers/promises";

const url = process.env.HOLDFAST_URL ?? "http://127.0.0.1:4701";
const PATIENCE_MS = 60_000; // a key lasts for two minutes

/** Error that the cluster has answered. */
export class Refusal extends Error {
  /** @param {{code: string, detail: string}} answer */
  constructor({ code, detail }) {
    super(`${code}: ${detail}`);
    this.code = code;
  }
}

/**
 * Returns the status and the text of one request. The status is 0 if the connection fails.
 * @param {string} route
 * @param {string} body
 * @param {Record<string, string>} headers
 */
async function post(route, body, headers) {
  try {
    const response = await fetch(`${url}/v1/${route}`, {
      method: "POST",
      body,
      headers: { "Content-Type": "application/json", ...headers },
      signal: AbortSignal.timeout(30_000),
    });
    return { status: response.status, text: await response.text() };
  } catch (error) {
    return { status: 0, text: String(error) };
  }
}

/**
 * Repeats a request with one key until it has an outcome, so that it takes effect once.
 * @param {string} route
 * @param {object} fields
 */
export async function call(route, fields, headers = {}) {
  const keyed = { ...headers, "Idempotency-Key": crypto.randomUUID() };
  const body = JSON.stringify(fields);
  let failure = "";
  for (let deadline = Date.now() + PATIENCE_MS; Date.now() < deadline; ) {
    const { status, text } = await post(route, body, keyed);
    if (status === 200) {
      return JSON.parse(text);
    } else if (status === 202) {
      deadline = Date.now() + PATIENCE_MS; // the request still waits
    } else if ([0, 429, 502, 503, 504].includes(status)) {
      failure = text;
      await sleep(1_000);
    } else {
      throw new Refusal(JSON.parse(text));
    }
  }
  throw new Error(`the outcome of ${route} is unknown: ${failure}`);
}

/**
 * Runs a task in a session, whose end frees all that the task holds.
 * @param {(callInSession: typeof call) => Promise<void>} task
 */
export async function withSession(task) {
  const headers = { "Holdfast-Session": (await call("sessions/open", { ttl: "10s" })).session };
  // Keep-alives overlap, so that a node that hangs does not delay the next one.
  const keeper = setInterval(() => post("sessions/keep-alive", "{}", headers), 2_000);
  try {
    await task((route, fields) => call(route, fields, headers));
  } finally {
    clearInterval(keeper);
    await post("sessions/close", "{}", headers); // if this fails, the TTL ends the session
  }
}
