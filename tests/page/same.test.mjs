// The browser comes to what the command line comes to: the same worlds, the same counts. The page's programs
// have 32 bits where the command line has 64.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { faultline, root, start } from "./harness.mjs";
import { runScript, sheet } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

/** One script for each protocol that has one outside the chapters, without a recipe's texts. */
function scripts() {
  const folder = join(root, "crates/lessons/src/scripts");
  const texts = readdirSync(folder).filter((name) => /^\D.*\.script$/.test(name)).map((name) => readFileSync(join(folder, name), "utf8"));
  const plain = texts.map((text) => text.replace(/^say\b.*/ms, "play until quiet\n"));
  return new Map(plain.map((text) => [/^run (\S+)/m.exec(text)[1], text]));
}

test("every protocol's run ends in the same world", async () => {
  const { page, context, close } = await site.open({ reducedMotion: "reduce", first: true });
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const ends = { page: {}, commandLine: {} };
  for (const [protocol, text] of scripts()) {
    const { stdout } = spawnSync(faultline, ["run", "-", "--json"], { input: text }); // 1: a law is broken
    ends.commandLine[protocol] = JSON.parse(stdout).fingerprint;

    await (await runScript(page, text)).waitFor({ state: "detached" });
    const share = await sheet(page, "Share");
    await share.getByRole("button", { name: "Copy as incident report" }).click();
    await page.getByText("Copied.").waitFor();
    const report = await page.evaluate(() => navigator.clipboard.readText());
    ends.page[protocol] = /Fingerprint:? *(\w+)/.exec(report)[1];
    await page.keyboard.press("Escape");
  }
  assert(Object.keys(ends.page).length > 30);
  assert.deepEqual(ends.page, ends.commandLine);
  await close();
});
