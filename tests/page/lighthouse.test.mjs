// What Lighthouse says of the built page, as far as that does not depend on the machine's speed. `make bench` has the rest.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { serve } from "./harness.mjs";
import { audit, machines } from "./lighthouse.mjs";

let server;
before(async () => (server = await serve()));
after(() => server?.stop());

for (const machine of Object.keys(machines)) {
  test(`Lighthouse, ${machine}: the page is accessible, and follows best practices`, async () => {
    const { categories, audits } = await audit(server.url, machine, { onlyCategories: ["accessibility", "best-practices"] });
    const counted = Object.values(categories).flatMap(({ auditRefs }) => auditRefs.filter(({ weight }) => weight > 0));
    const failed = counted.map(({ id }) => audits[id]).filter(({ score }) => score !== null && score < 1);
    assert.deepEqual(failed.map(({ id, title }) => `${id}: ${title}`), []);
    assert.deepEqual(Object.values(categories).map(({ score }) => score), [1, 1]);
  });
}
