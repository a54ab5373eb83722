// A run of the Playground becomes a lesson. src/page/sections/code/run_lesson/tests.rs checks such lessons in all arenas.
import { after, before, test } from "node:test";
import { assertAccessible, expect, start } from "./harness.mjs";
import { goTo, headlineIs, setSwitch, sheet, walk } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site.stop());

const MAKE = "Make a lesson of this run";
const PHONE = { width: 390, height: 664, touch: true };
const open = (path, how) => site.open({ first: true, reducedMotion: "reduce", path, ...how });
const button = (page, name) => page.getByRole("button", { name, exact: true });

test("a hand-made incident and its fix become a presented lesson, without typing", async () => {
  const { page, close } = await open("#playground/lock/redis");
  await setSwitch(page, "fencing", "off");
  await walk(page, 4);
  await sheet(page, "Share");
  await expect(button(page, MAKE)).toHaveCount(0);
  await page.keyboard.press("Escape");
  await button(page, "Take “Pause”").hover();
  await page.mouse.down();
  await page.mouse.move(400, 300);
  await page.locator(".hand-ground svg").waitFor();
  await page.locator(".s-target", { hasText: /^worker-a/ }).first().hover({ force: true });
  await headlineIs(page, "Order 42 charged twice");
  await page.mouse.up();
  await setSwitch(page, "fencing", "on");
  await headlineIs(page, "Order 42 charged once");
  await sheet(page, "Share");
  await expect(button(page, MAKE)).toBeInViewport({ ratio: 1 });
  await assertAccessible(page, "a run that can become a lesson");
  await button(page, MAKE).click();
  await button(page, "Present").click();
  await expect(page).toHaveURL(/present.*#teach\/own-/);
  for (const words of [/worker-a .*for 40.s/, "How does this end?", "The result: order charged twice", "Under the same faults: Order 42 charged once"]) {
    await expect(async () => {
      await page.keyboard.press("PageDown");
      await expect(page.locator(".story")).toContainText(words, { timeout: 1000 });
    }).toPass({ timeout: 20_000 });
  }
  await close();
});

test("Teach offers the Playground's run, also one in SQL", async () => {
  const { page, close } = await open("#playground/wallet/check-then-debit");
  await page.locator(".tries .line").first().click();
  await page.locator(".board.bad").waitFor();
  await goTo(page, "teach");
  await button(page, "Make a lesson of your Playground run").click();
  const slides = page.getByRole("navigation", { name: "Slides" });
  await expect(slides).toContainText(/Our setup: two servers.*How does this end\?.*wallet overdrawn.*Why: .*The fix: /s);
  await close();
});

test("on a phone, the task and a challenge's par stand above the bar", async () => {
  const { page, close } = await open("#learn/double-spend/advice", PHONE);
  const overlap = async () => {
    const [task, bar] = await Promise.all(["section.tries", ".controls"].map((part) => page.locator(part).boundingBox()));
    return task.y + task.height - bar.y;
  };
  await page.locator(".closing").tap();
  await expect(page.locator(".par")).toHaveText("Faults: 0 · possible with: 0");
  await expect.poll(overlap).toBeLessThanOrEqual(1);
  for (const protocol of ["commit/two-phase", "queue/kafka"]) {
    await page.evaluate((protocol) => (location.hash = `playground/${protocol}`), protocol);
    await expect.poll(overlap).toBeLessThanOrEqual(1);
    await page.locator("section.tries button.line").tap();
    await sheet(page, "Share");
    await expect(button(page, MAKE)).toBeInViewport({ ratio: 1 });
    await page.keyboard.press("Escape");
  }
  await close();
});
