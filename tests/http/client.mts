// SPDX-License-Identifier: Apache-2.0
// Uses the types that openapi-typescript generates, without a cast.
import assert from "node:assert/strict";
import createClient from "openapi-fetch";
import type { paths } from "./holdfast.js";

const { POST } = createClient<paths>({ baseUrl: process.env.HOLDFAST_URL });
const entry = { name: "ts/dict", key: "k" };
const lock = { name: "ts/lock", create: {} };
const value = { list: [1, 2.5, "three", null, true] };

const session = (await POST("/v1/sessions/open", { body: { ttl: "60s" } })).data?.session;
assert.ok(session);
const header = { "Holdfast-Session": session };
const acquire = { body: lock, params: { header: { ...header, "Idempotency-Key": "ts" } } };
const grant = (await POST("/v1/lock/acquire", acquire)).data;
assert.ok(grant && "hold" in grant && grant.hold);
assert.deepEqual((await POST("/v1/lock/acquire", acquire)).data, grant);
assert.equal((await POST("/v1/lock/acquire", { body: lock, params: { header } })).error?.code, "TIMED_OUT");

const put = { body: { ...entry, create: {}, value, guards: [grant.hold] } };
await POST("/v1/dict/put", put);
assert.deepEqual((await POST("/v1/dict/get", { body: entry })).data?.value, value);
await POST("/v1/lock/release", { body: { hold: grant.hold }, params: { header } });
assert.equal((await POST("/v1/dict/put", put)).error?.code, "STALE_TOKEN");

await POST("/v1/transaction", { body: { then: [{ op: "dict/put", ...entry, value: 7 }] } });
assert.equal((await POST("/v1/dict/get", { body: entry })).data?.value, 7);

// @ts-expect-error The types refuse a wrong field, as the node does.
assert.equal((await POST("/v1/dict/get", { body: { name: 1, key: "k" } })).error?.field, "name");
