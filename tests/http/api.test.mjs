// SPDX-License-Identifier: Apache-2.0
// .ci/http runs a copy of this folder. All requests pass nginx.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { Ajv } from "ajv";
import { EventSource } from "eventsource";
import { blocks, startCluster, until } from "./cluster.mjs";

/**
 * Runs a script, and returns its output.
 * @param {string} script
 * @returns {Promise<string>}
 */
function sh(script) {
  return new Promise((resolve, reject) =>
    execFile("bash", ["-euo", "pipefail", "-c", script], { timeout: 600_000 }, (error, output) =>
      error ? reject(new Error(error.message + output)) : resolve(output),
    ),
  );
}

/** @param {number} count */
const upTo = (count) => Array.from({ length: count }, (_, index) => index + 1);

/** @param {string[]} outputs */
const numbers = (outputs) => (outputs.join("").match(/\d+/g) ?? []).map(Number).sort((a, b) => a - b);

/** @param {string} name */
const recipes = (name) => [`recipes/curl/${name}.sh`, `node recipes/node/${name}.mjs`, `recipes/go/recipes ${name}`];

const [{ url, killLeader }] = await Promise.all([startCluster(), sh("cd recipes/go; go build; go vet")]);
process.env.HOLDFAST_URL = url;
const { call } = await import("./recipes/node/holdfast.mjs");
const document = await (await fetch(`${url}/v1/openapi.json`)).text();
writeFileSync("openapi.json", document);

test("outside tools", { concurrency: 2 }, async (t) => {
  await Promise.all([
    t.test("a generated client for Go runs", async () => {
      await sh(`"\${JAVA_HOME:+$JAVA_HOME/bin/}java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$GENERATOR" \
          generate -g go -i openapi.json -o go/holdfast -p packageName=holdfast,withGoMod=false \
          --global-property apiTests=false,apiDocs=false,modelDocs=false >generator.log
        cd go; go vet .; go run .`);
    }),
    t.test("Redocly accepts the document", async () => {
      await sh("redocly lint --extends recommended-strict --format stylish openapi.json");
    }),
    t.test("a generated client for TypeScript runs, and all scripts have the right types", async () => {
      await sh("openapi-typescript openapi.json -o holdfast.d.ts; tsc; node out/client.mjs");
    }),
  ]);
});

test("the commands of the manual work", async () => {
  const readme = blocks("README.md", "sh").filter((block) => block.startsWith("curl"));
  const script = [...blocks("docs/http.md", "sh"), ...readme].join("");
  const output = await sh(script.replaceAll("http://127.0.0.1:4701", url));
  assert.match(output, /"value":"blue".*"value":1.*"reserved":true.*"succeeded":true.*"token":/s);
});

test("the lock recipes exclude each other", async () => {
  const outputs = await Promise.all(upTo(3).flatMap(() => recipes("lock").map(sh)));
  assert.deepEqual(numbers(outputs), upTo(9));
});

test("the answer to each example of the document has its schema", async () => {
  const { paths, components } = JSON.parse(document);
  const ajv = new Ajv({ strict: false, validateFormats: false }).addSchema({ components }, "api");
  const { session } = await call("sessions/open", { ttl: "60s" });
  let successes = 0;
  for (const [path, { post }] of Object.entries(paths)) {
    if (!post?.requestBody || path.startsWith("/v1/sessions/")) continue;
    const { example } = post.requestBody.content["application/json"];
    const response = await fetch(url + path, {
      method: "POST",
      headers: { "Content-Type": "application/json", "Holdfast-Session": session },
      body: JSON.stringify({
        ...example,
        name: example.name && `examples/${example.name}`,
        timeout: example.timeout && "0s",
      }),
    });
    const answer = await response.json();
    const seen = `${path}: ${response.status} ${JSON.stringify(answer)}`;
    assert.ok(response.status < 500, seen);
    const listed = post.responses[response.status] ?? post.responses["4XX"];
    const { content } = listed.$ref ? components.responses[listed.$ref.split("/").pop()] : listed;
    assert.ok(ajv.validate(`api${content["application/json"].schema.$ref}`, answer), `${seen} ${ajv.errorsText()}`);
    successes += Number(response.ok);
  }
  assert.ok(successes > 50, `only ${successes} examples have succeeded`);
});

test("watches and the worker recipes continue across a killed leader", async (t) => {
  const watches = upTo(3).map(() => ({ opens: 0, hasId: false, values: /** @type {number[]} */ ([]) }));
  for (const watch of watches) {
    // nginx takes the nodes in turn, so one watch is at the leader.
    const source = new EventSource(`${url}/v1/watch?name=ticks`);
    t.after(() => source.close());
    source.onopen = () => watch.opens++;
    source.addEventListener("progress", () => (watch.hasId = true));
    source.onmessage = ({ data }) => {
      for (const event of JSON.parse(data).events) if (event.put) watch.values.push(event.put.value);
    };
  }
  await until(() => watches.every((watch) => watch.hasId));
  await call("objects/open", { name: "jobs", parameters: { queue: {} } });
  const workers = Promise.all(recipes("worker").map(sh));
  await until(async () => JSON.stringify(await call("objects/inspect", { name: "jobs" })).includes('"total":3'));

  for (const value of upTo(30)) {
    await Promise.all([
      call("dict/put", { name: "ticks", create: {}, key: "last", value }),
      call("queue/put", { name: "jobs", values: [value] }),
      value === 10 && killLeader(),
    ]);
  }
  await call("queue/shutdown", { name: "jobs" });
  await until(() => watches.every((watch) => watch.values.includes(30)));

  for (const watch of watches) assert.deepEqual(watch.values, upTo(30));
  assert.ok(watches.some((watch) => watch.opens > 1), "no watch had to resume");
  assert.deepEqual(numbers(await workers), upTo(30));
  for (const output of await workers) assert.match(output, /^done/);
});
