// The tutorial of the manual.
import { test } from "node:test";
import { start } from "./harness.mjs";
import { followTutorial } from "./tutorial.mjs";

test("journey: each step of the tutorial gives what it says", async (t) => {
  const site = await start();
  t.after(() => site.stop());
  await followTutorial(site);
});
