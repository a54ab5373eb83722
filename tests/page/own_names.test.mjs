// Own names, typed in the Playground's Settings. src/page/shell/tests/player/naming.rs checks them under fixes, settings and Undo.
import { after, before, test } from "node:test";
import { assertAccessible, expect, saved, start } from "./harness.mjs";
import { headlineIs, sheet } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site.stop());

test("typed names reach the stage and the verdict, refuse a bad one, and survive a reload and a link", async () => {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: "#playground/lock/redisson/draft" });
  await page.getByRole("button", { name: "Hint" }).click();
  await page.getByRole("button", { name: "Show me" }).click();
  await page.locator(".board.bad").waitFor();
  await page.locator('button[name="settings"]').first().click();
  const fields = page.locator(".own-names");
  await fields.getByText("Your names").click();
  const field = (label) => fields.getByLabel(label, { exact: true });
  for (const [ours, theirs] of [["worker-a", "<b>pay</b>"], ["bank", "card-api"], ["order 42", "88123"]]) {
    await field(ours).fill(theirs);
    await field(ours).press("Enter");
    await expect(field(ours)).toBeFocused();
  }
  for (const [typed, reason] of [["Card-API", "taken by bank"], ["x".repeat(21), "at most 20 characters"]]) {
    await field("worker-b").fill(typed);
    await field("worker-b").press("Enter");
    await expect(field("worker-b")).toHaveAccessibleDescription(new RegExp(reason));
    await expect(field("worker-b")).toHaveValue(typed);
  }
  await assertAccessible(page, "a refused name");
  // Closing the dialog enters the name that is being typed.
  await field("alice").fill("buyer");
  await page.keyboard.press("Escape");

  const isNamed = async (shown) => {
    await headlineIs(shown, "Order 88123 charged twice");
    for (const name of ["<b>pay</b>", "worker-b", "card-api", "buyer"]) await expect(shown.locator(".stage-drawing")).toContainText(name);
    await expect(shown.locator(".stage-drawing")).not.toContainText(/worker-a|alice|order 42/);
  };
  await isNamed(page);
  await saved(page);
  await page.reload();
  await isNamed(page);
  const link = await (await sheet(page, "Share")).locator("#share-link").inputValue();
  const other = await site.open({ first: true, reducedMotion: "reduce", path: new URL(link).hash });
  await isNamed(other.page);
  await Promise.all([close(), other.close()]);
});
