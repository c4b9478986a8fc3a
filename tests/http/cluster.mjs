// SPDX-License-Identifier: Apache-2.0
// Three nodes behind nginx, with the settings of docs/http.md. Their files go to the working directory.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { openSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

/**
 * Returns the code blocks of a page.
 * @param {string} page
 * @param {string} language
 */
export function blocks(page, language) {
  const text = readFileSync(`${process.env.CHECKOUT}/${page}`, "utf8");
  return [...text.matchAll(new RegExp("^```" + language + "\n(.*?)^```", "gms"))].map((match) => match[1]);
}

/**
 * Waits for a condition, at most for two minutes.
 * @param {() => unknown} condition
 */
export async function until(condition) {
  for (const deadline = Date.now() + 120_000; !(await condition()); await sleep(100)) {
    if (Date.now() > deadline) throw new Error(`still false: ${condition}; the logs are in ${process.cwd()}`);
  }
}

/** @param {string} url */
async function get(url) {
  const response = await fetch(url).catch(() => null);
  return response?.ok ? response.text() : null;
}

let port = 14_700; // below the ports of outgoing connections

async function freeAddress() {
  for (;;) {
    const server = createServer().listen(port++, "127.0.0.1");
    if (await once(server, "listening").catch(() => null)) {
      await once(server.close(), "close");
      return `127.0.0.1:${port - 1}`;
    }
  }
}

/**
 * Starts a process that ends with this one.
 * @param {string} name
 * @param {string} program
 * @param {string[]} args
 */
function start(name, program, ...args) {
  const log = openSync(`${name}.log`, "a");
  const env = { ...process.env, HOLDFAST_WARM_UP: "off", HOLDFAST_JAVA_OPTS: "-XX:TieredStopAtLevel=1" };
  const child = spawn(program, args, { stdio: ["ignore", log, log], env });
  child.unref();
  process.on("exit", () => child.kill("SIGKILL"));
  return child;
}

export async function startCluster() {
  /** @type {Record<string, {client: string, raft: string, http: string, data: string}>} */
  const nodes = {};
  for (const name of ["n1", "n2", "n3"]) {
    nodes[name] = { client: await freeAddress(), raft: await freeAddress(), http: await freeAddress(), data: name };
  }
  const raft = { "election-min": "2s", "election-max": "4s" }; // the tools load the machine, and do not retry
  writeFileSync("holdfast.yaml", JSON.stringify({ cluster: "http", raft, nodes }, null, 2));
  const members = Object.entries(nodes).map(([name, { http }]) => ({
    url: `http://${http}`,
    child: start(name, `${process.env.CHECKOUT}/bin/holdfast`, "node", "--config", "holdfast.yaml", "--node", name),
  }));

  const address = await freeAddress();
  const site = blocks("docs/http.md", "nginx")[0]
    .replace("*:4700", address)
    .replace(/(n\d):4701/g, (_, name) => nodes[name].http);
  const folders = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((each) => `${each}_temp_path nginx-temp;`);
  writeFileSync(
    "nginx.conf",
    `daemon off; master_process off; pid nginx.pid; events {} http { access_log off; ${folders.join(" ")} ${site} }`,
  );
  start("nginx", "nginx", "-p", process.cwd(), "-c", "nginx.conf", "-e", "stderr");
  for (const member of members) await until(async () => (await get(`${member.url}/health/ready`)) !== null);

  async function killLeader() {
    for (const member of members) {
      const metrics = await get(`${member.url}/metrics`);
      if (metrics?.match(/^holdfast_leader\b.* 1\.0$/m)) return member.child.kill("SIGKILL");
    }
    return false;
  }
  return { url: `http://${address}`, killLeader: () => until(killLeader) };
}
