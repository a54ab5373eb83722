// See as: a run as one machine sees it, and the runs that it cannot tell apart.
import { after, before, test } from "node:test";
import { assertAccessible, expect, saved, start } from "./harness.mjs";
import { runScript } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const button = (page, name) => page.getByRole("button", { name, exact: true });
const LOST_COMMIT = `run commit/two-phase
at 0s submit transfer 7
when transfers commits crash transfers
when transfers commits drop transfers -> bank-north
play until bank-north promises
`;

test("journey: a bank that has voted cannot tell two runs apart, until COMMIT rules one out", async () => {
  const { page, close } = await site.open({ reducedMotion: "reduce", first: true, path: "#playground/commit/two-phase" });
  await runScript(page, LOST_COMMIT);
  const [title, seen] = [page.locator(".alike-title"), page.locator(".seen li")];
  await page.locator(".diagram-head", { hasText: "bank-north" }).click();
  await button(page, "See as bank-north").click();
  await page.keyboard.press("ArrowRight");
  await expect(seen).toHaveText(["Got PREPARE from the coordinator, and answered YES.", /^Nothing for 5 s/]);
  await expect(title).toHaveText("bank-north cannot tell these runs apart.");
  await assertAccessible(page, "See as");

  await button(page, "Open this run").first().click();
  await expect(title).toHaveCount(0);
  await page.goBack();
  await expect(title).toHaveText(/^bank-north cannot tell/);
  await saved(page);
  await page.reload();
  await expect(seen).toHaveCount(2);

  await button(page, "One step").click();
  await expect(page.locator(".ruled-out li").first()).toContainText("COMMIT");
  await page.keyboard.press("Escape");
  await page.locator(".s-card").first().waitFor();
  await close();
});
