// What the page says about a run is what it shows. tests/app/ checks the same over many runs, without a browser.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, expect, start } from "./harness.mjs";
import { headlineIs, runScript, sheet } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const LATE_CHARGE = "run lock/redis\nset fencing off\nat 0s submit order 42\nplay 7 steps\ndelay worker-a -> bank 40s\nplay until quiet\n";
const visit = (path = "") => site.open({ reducedMotion: "reduce", first: true, path });

test("a late charge is harmless for its key, and a slider follows the run that is opened", async () => {
  const { page, close } = await visit();
  await runScript(page, LATE_CHARGE);
  await page.locator(".saviour").getByText(/^No harm done.*the same idempotency key/).waitFor();
  await sheet(page, "All settings");
  await page.getByText("No difference here. Tried 2, 3, 4, 5, 6").waitFor();
  await page.locator(".number-field:has(#set-lease) button", { hasText: "up to 10 s" }).click();
  await headlineIs(page, "Order 42 charged twice");
  await expect(page.getByRole("textbox", { name: "Lease" })).toHaveValue("10s");
  await expect(page.getByRole("slider", { name: "Lease" })).toHaveValue("10000000");
  await assertAccessible(page, "settings");
  await close();
});

test("on a phone, the verdict stays above the settings and follows a slider", async () => {
  const { page, close } = await site.open({ reducedMotion: "reduce", first: true, width: 390, height: 664 });
  await runScript(page, LATE_CHARGE);
  const settings = await sheet(page, "All settings");
  await settings.getByRole("slider", { name: "Lease" }).fill("10000000");
  await headlineIs(page, "Order 42 charged twice");
  const verdict = await page.locator(".headline").boundingBox();
  assert(verdict.y >= 0 && verdict.y + verdict.height < (await settings.boundingBox()).y);
  await close();
});
