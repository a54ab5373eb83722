// "Break it yourself", from the cover of a lesson, doing only what the page suggests.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, expect, start } from "./harness.mjs";
import { focusIs, headline, headlineIs } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const DEVICES = { "a desktop": {}, "a phone": { width: 390, height: 844, touch: true } };
const button = (scope, name) => scope.getByRole("button", { name, exact: true });
const onStage = (page, name) => page.locator(".stage-drawing").getByRole("button", { name });

/** Notes the waits after which the run goes on, and cuts all short: their sum does not depend on the machine. */
function noteWaits() {
  const setTimer = window.setTimeout;
  let last = 0;
  window.waits = [];
  window.setTimeout = (then, ms) => setTimer(() => ((last = ms || last), then()), ms / 4);
  const steps = new MutationObserver(() => (window.waits.push(last), (last = 0)));
  steps.observe(document.querySelector(".clock .count"), { subtree: true, childList: true, characterData: true });
}

/** Tells whether the middle of an element can be pressed without scrolling. */
function isInSight(element) {
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}

const MORE = "More to try";
const DAMAGE = [
  ["a pause charges twice", "the-lock-that-expired", [/^As in the lesson/], /charged twice/],
  ["a delay charges twice", "the-lock-that-expired", [MORE, /delay one charge/], /charged twice/],
  ["a crash blocks 2PC", "in-doubt-for-ever", [/^As in the lesson/], /blocked: waiting for a decision/],
  ["two payments overdraw a wallet", "double-spend", [/^As in the lesson/], /Wallet overdrawn/],
];

for (const [device, how] of Object.entries(DEVICES)) {
  for (const [what, lesson, task, damage] of DAMAGE) {
    const presses = ["Break it yourself", ...task];
    test(`on ${device}, ${what} after ${presses.length} presses and about 15 s`, async (t) => {
      const { page, close } = await site.open({ ...how, first: true, path: `#lesson-${lesson}-0` });
      for (const name of presses) {
        const target = name === MORE ? page.getByText(MORE) : button(page, name);
        // A phone has only the one suggestion in sight.
        if (how.touch && task.includes(MORE)) await target.evaluate((element) => element.scrollIntoView({ block: "center" }));
        await page.waitForFunction(isInSight, await target.elementHandle());
        if (name === presses.at(-1)) await page.evaluate(noteWaits);
        await (how.touch ? target.tap() : target.click());
      }
      await headline(page).getByText(damage).waitFor();
      const played = await page.evaluate(() => window.waits.reduce((sum, ms) => sum + ms));
      t.diagnostic(`${played} ms of playing`);
      assert(played > 3_000 && played < 17_000, `${played} ms`);
      await button(page, "Play").waitFor();
      await close();
    });
  }
}

test("a wire is slowed on the stage, by a length that names what it outlasts", async () => {
  const { page, close } = await site.open({ reducedMotion: "reduce", first: true });
  await button(page, "Break it yourself").click();
  await page.getByText(MORE).click();
  await button(page, /delay one charge/).click();
  await button(page, /^Remove: delay/).click();
  await page.locator(".scrubber input").fill("7");
  await onStage(page, /worker-a and bank/).press("Enter");
  const menu = page.locator(".fault-menu");
  await menu.getByText(/^Outlasts the lease \(30 s\).*Does not outlast the .* timer \(bank time-out\)/).waitFor();
  await button(menu, "5 s").click();
  await menu.getByText(/Does not outlast the lease \(30 s\)/).waitFor();
  await assertAccessible(page, "the menu of a wire");
  await button(menu, "Slow").click();
  await onStage(page, /5 s slower from worker-a to bank/).waitFor({ state: "attached" });
  await button(page, "To the end").click();
  await headlineIs(page, "Order 42 charged once");
  await expect(page.locator(".tries .done"), "no tick without damage").toHaveCount(0);
  await page.getByLabel("How long: slow worker-a ↔ bank").fill("40000000");
  await headlineIs(page, "Order 42 charged twice");
  await page.reload();
  await headlineIs(page, "Order 42 charged twice");
  await page.locator(".tries .done").getByText("delay one charge").waitFor();
  await page.locator(".tries summary").evaluate((summary) => (summary.parentElement.open = true));
  await button(page, /^As in the lesson.*This task changes settings \(.*Bank time-out: 10 s/).waitFor();
  await close();
});

test("Enter alone leads from free play's first task to the damage, and to its cure", async () => {
  const { page, close } = await site.open({ reducedMotion: "reduce", first: true });
  await button(page, "Break it yourself").press("Enter");
  for (const name of [/^As in the lesson/, "on"]) {
    await focusIs(button(page, name));
    await page.keyboard.press("Enter");
  }
  await headlineIs(page, "Order 42 charged once");
  await close();
});
