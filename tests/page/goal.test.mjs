// Placing the fault of a lesson's goal: by mouse, by finger and by keyboard.
import { after, before, test } from "node:test";
import { assertAccessible, expect, start } from "./harness.mjs";
import { focusIs, stepIs, walk } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const BLOCKED = "#learn/in-doubt-for-ever/votes/goal";
const open = (path, options) => site.open({ first: true, reducedMotion: "reduce", path, ...options });
const inMenu = (page, name) => page.locator(".fault-menu").getByRole("button", { name });
const middle = (target) => target.evaluate((element) => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
});

for (const screen of [{ width: 1440, height: 900 }, { width: 390, height: 664, touch: true }]) {
  test(`at ${screen.width} px, a tap just before COMMIT wins, and one on it can`, async () => {
    const { page, close } = await open(BLOCKED, screen);
    for (const [aside, step, choice] of [[-3, 5, "Crash the coordinator here"], [3, 6, "after writing, before sending"]]) {
      await page.locator(".scrubber input").fill("6");
      const { x } = await middle(page.locator(".diagram-playhead"));
      const { y } = await middle(page.locator(".diagram-head", { hasText: "transfers" }).locator("rect"));
      if (!screen.touch) {
        await page.mouse.move(x + aside, y);
        await expect(page.locator(".diagram-aim")).toBeVisible();
      }
      await (screen.touch ? page.touchscreen.tap(x + aside, y) : page.mouse.click(x + aside, y));
      await stepIs(page, step);
      await inMenu(page, choice).click();
      await page.locator(".goal.won").getByRole("button", { name: "Try again" }).click();
    }
    await close();
  });
}

for (const [path, step, choice] of [
  [BLOCKED, 5, "Crash the coordinator here"],
  ["#learn/the-lock-that-expired/damage/goal", 8, "Delay “charge”"],
]) {
  test(`by keyboard, the playhead has the focus and leads to ${choice}`, async () => {
    const { page, close } = await open(path);
    const playhead = page.locator(".diagram-now");
    for (const key of "pn") await page.keyboard.press(key);
    await focusIs(playhead);
    await expect(page.getByText("← and → choose the step")).toBeVisible();
    await page.keyboard.press("Home");
    await walk(page, step);
    await expect(page.locator(".words .caption[aria-live]")).toContainText("bank");
    await page.keyboard.press("Enter");
    await focusIs(inMenu(page, choice));
    await assertAccessible(page);
    await page.keyboard.press("Enter");
    await page.locator(".goal.won").getByRole("button", { name: "Try again" }).press("Enter");
    await focusIs(playhead);
    await close();
  });
}
