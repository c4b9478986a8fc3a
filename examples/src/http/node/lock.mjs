// SPDX-License-Identifier: Apache-2.0
// Counts its runs under a lock.
import { withSession } from "./holdfast.mjs";

await withSession(async (call) => {
  await call("objects/open", { name: "runs", parameters: { dict: {} } });
  const { hold } = await call("lock/acquire", { name: "report", create: {}, timeout: "forever" });
  const { value = 0 } = await call("dict/get", { name: "runs", key: "report" });
  // If the lock was lost, the guard refuses this write.
  await call("dict/put", { name: "runs", key: "report", value: value + 1, guards: [hold] });
  await call("lock/release", { hold });
  console.log(`run ${value + 1}`);
});
