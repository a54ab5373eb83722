// Weak spots: the map that the worker paints, its fixes, its link and its picture.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { assertAccessible, expect, start } from "./harness.mjs";
import { explore, focusIs, headlineIs } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const WINDOW = "Pause worker-a after steps 4 to 6: Order 42 charged twice.";
const CLOSED = "closes this window";

const button = (page, name) => page.getByRole("button", { name }).first();
const open = (path, options) => site.open({ first: true, reducedMotion: "reduce", path, ...options });

for (const [device, size] of [
  ["laptop", { width: 1366, height: 650 }],
  ["phone", { width: 390, height: 664, touch: true }],
]) {
  test(`journey: on a ${device}, six presses see the lock's window, fall into it, and close it`, async () => {
    const { page, close } = await open("#playground/lock/redis", size);
    await explore(page, "Weak spots");
    await page.getByText("Without its fix").click();
    await button(page, WINDOW)[size.touch ? "tap" : "click"]();
    await headlineIs(page, "Order 42 charged twice");
    await page.locator("[name=undo]").click();
    await expect(page.locator(".spots-fix b")).toHaveText([CLOSED, CLOSED, "1.8 ms: smaller, but open", "still 2.0 s"]);
    await expect(page.locator(".spots-fix .fix-verdict")).toHaveText([/^Holds: /, /^Holds, but Redis/, /^The search breaks it/, /^Fails/]);
    await assertAccessible(page);
    await page.locator(".spots-fix:has([data-standing=holds])").click();
    await expect(page.locator(".spots-finding b")).toHaveText(/^No harm found in 36 runs, thanks to “Idempotency key/);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    await close();
  });
}

test("Tab comes to the worst mark, the arrows to the others, and then Play has the focus", async () => {
  const { page, close } = await open("#playground/lock/redis/weak-spots");
  await page.getByText("Without its fix").click();
  await expect(page.locator(".spot[tabindex='0']")).toHaveAccessibleName(new RegExp(WINDOW));
  await button(page, WINDOW).press("ArrowRight");
  await expect(page.locator(".spot[tabindex='-1']:focus")).toHaveCount(1);
  for (const key of ["ArrowLeft", "Enter"]) await page.keyboard.press(key);
  await headlineIs(page, "Order 42 charged twice");
  await focusIs(page.locator(".transport .primary"));
  await close();
});

test("a crash after the decision is on disk blocks the banks until the restart", async () => {
  const { page, close } = await open("#playground/commit/two-phase/weak-spots", { theme: "dark" });
  const mark = button(page, "Crash the coordinator after writing, before sending");
  await mark.focus();
  await expect(page.locator(".spots-tip")).toContainText("bank-north and bank-south are in doubt");
  await assertAccessible(page);
  await page.keyboard.press("Enter");
  await button(page, "Restart the coordinator").click();
  await page.keyboard.press("End");
  await expect(page.locator(".headline")).toContainText("done");
  await close();
});

test("a map comes back after Back and a reload, in its link, and as a picture", async () => {
  const { page, close } = await open("#playground/lock/redis/weak-spots");
  await page.getByText("Without its fix").click();
  await page.getByRole("combobox").selectOption("pause-15s");
  await expect(page.locator(".spots-finding b")).toHaveText("No harm found in 36 runs.");
  await page.getByRole("combobox").selectOption("pause-40s");
  await button(page, WINDOW).click();
  await page.goBack();
  await page.reload();
  await expect(button(page, WINDOW)).toBeVisible();
  await button(page, "Share").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Map as SVG").click()]);
  assert.match(readFileSync(await download.path(), "utf8"), /smaller, but open/);
  const other = await open(`?present${new URL(await page.locator("#share-link").inputValue()).hash}`);
  await expect(other.page.locator(".present .spots-finding b")).toHaveText(WINDOW);
  await other.close();
  await close();
});

test("a map takes any length, and says how to write one", async () => {
  const { page, close } = await open("#playground/cache/cache-aside/weak-spots");
  await page.getByRole("combobox").selectOption("");
  await page.getByRole("textbox").fill("soon");
  await page.keyboard.press("Enter");
  assert.match(await page.getByRole("textbox").evaluate((field) => field.validationMessage), /a number and a unit/);
  await page.getByRole("textbox").fill("333 ms");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("combobox")).toHaveValue("pause-333ms");
  await button(page, /^Delete again.*The search breaks it/).click();
  await expect(page.locator(".headline")).toContainText("Old balance in the cache");
  await explore(page, "Weak spots");
  await expect(page.locator(".spot-mine")).toHaveText("yours");
  await close();
});

for (const [protocol, harm] of [["lock/python", "charged twice"], ["commit/python", "half done"], ["wallet/sql", "overdrawn"]]) {
  test(`the address of ${protocol}'s map waits for its language`, async () => {
    const { page, close } = await open(`#playground/${protocol}/weak-spots`);
    await expect(page.locator(".spots-finding b")).toContainText(harm);
    await close();
  });
}
