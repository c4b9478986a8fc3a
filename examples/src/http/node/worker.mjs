// SPDX-License-Identifier: Apache-2.0
// Handles jobs until their queue is shut down. If the program fails, its job returns to the queue.
import { Refusal, withSession } from "./holdfast.mjs";

try {
  await withSession(async (call) => {
    for (;;) {
      const { items } = await call("queue/get", { name: "jobs", create: {}, deliver: true, timeout: "forever" });
      console.log(`done ${JSON.stringify(items[0].value)}`);
      await call("queue/ack", { name: "jobs", ids: [items[0].id] });
    }
  });
} catch (error) {
  if (!(error instanceof Refusal && error.code === "SHUT_DOWN")) throw error;
}
