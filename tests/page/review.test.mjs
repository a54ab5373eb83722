// A chapter's review: mark the line, break it by hand, choose the fix.
import { after, before, test } from "node:test";
import { assertAccessible, expect, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

test("on a phone, a review is won after a wrong line and all hints, and leads to the chapter's table", async () => {
  const phone = { width: 390, height: 844, touch: true };
  const { page, close } = await site.open({ ...phone, first: true, reducedMotion: "reduce", path: "#learn" });
  const tap = (name) => page.getByRole("button", { name, exact: true }).tap();
  const says = (hasText) => page.locator(".review-task p", { hasText }).waitFor();
  const row = page.locator(".map-row", { hasText: "Review: a lock on two rows" });
  await row.tap();

  await page.locator(".code-line", { hasText: "bank.is_paid(" }).tap();
  await says("Not that line. The answer may get old");
  await expect(page.locator(".blamed")).toHaveCount(0);
  await assertAccessible(page, "marking a line");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  await says("Yes, that line");
  await tap("Next");

  for (const hint of ["a lost message", "Watch what worker-a sends to bank", "The moment is", "There, do this: lose"]) {
    await tap("Give me a hint");
    await says(hint);
  }
  await assertAccessible(page, "breaking it");
  await tap("Go to that step");
  await page.locator(".stage-place").getByRole("button", { name: /^Envelope.*worker-a to bank/ }).tap();
  await tap(/^Lose/);
  await page.locator(".transport").getByRole("button", { name: /end/ }).tap();
  await says("You broke it.");
  await page.reload();
  await says("You broke it.");

  await page.getByRole("link", { name: "3 Fix it" }).tap();
  await tap(/token from a sequence/);
  await page.getByRole("link", { name: "✓ Fix it" }).waitFor();
  await page.locator(".lesson-nav .primary").tap();
  await page.waitForURL(/#learn\/locks\/table$/);
  await page.locator(".designs .crumb a").tap();
  await row.locator(".map-tick.done").waitFor();
  await close();
});
