// The first minute: the damage is seen without a click, one button leads to its explanation, and nothing moves
// from under the pointer.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { expect, installClock, languages, start } from "./harness.mjs";
import { BEGIN, headline, headlineIs, place, sheet, showLanes, stepIs, turnTo, walk } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const still = { reducedMotion: "reduce" };
const screens = [
  { width: 1920, height: 1080 },
  { width: 1440, height: 900 },
  { width: 1024, height: 768 },
  { width: 844, height: 390, touch: true },
  { width: 390, height: 844, touch: true },
];
const how = (page) => page.getByRole("button", { name: BEGIN });
const next = (page) => page.locator(".lesson-nav .primary");

/** Where it is, and whether all of it can be seen there. */
const seen = (target) =>
  target.evaluate((it) => {
    const { x, y, width, height } = it.getBoundingClientRect();
    const [left, top] = [x + scrollX, y + scrollY].map(Math.round);
    const inside = x >= 0 && y >= 0 && x + width <= innerWidth + 1 && y + height <= innerHeight + 1;
    const shown = document.elementFromPoint(x + width / 2, y + height / 2);
    return { at: [left, top], inside: inside && (it.contains(shown) || shown.contains(it)) };
  });

/** The labels of both charges, in sight. */
const charges = (page) =>
  page.locator("text.diagram-said", { hasText: /−100.00$/ }).evaluateAll((labels) => {
    const room = document.querySelector(".diagram-place").getBoundingClientRect();
    return labels.filter((it) => {
      const { x, y, width, height } = it.getBoundingClientRect();
      return width > 0 && x >= room.x && y >= room.y && x + width <= room.right && y + height <= room.bottom;
    }).length;
  });

for (const { width, height, touch } of screens) {
  for (const reducedMotion of ["no-preference", "reduce"]) {
    test(`at ${width} × ${height}, motion: ${reducedMotion}, Alice has paid twice without a click, on screen`, async () => {
      const { page, close } = await site.open({ width, height, touch, reducedMotion, first: true, prepare: installClock });
      for (let turn = 0; turn < 80 && (await page.locator(".beat").count()); turn++) await page.clock.runFor(250);
      await headlineIs(page, "Order 42 charged twice");
      await page.getByRole("button", { name: "Play again", exact: true }).waitFor();
      await expect.poll(async () => (await seen(how(page))).inside, "the one button is in sight").toBe(true);
      await expect.poll(async () => (await seen(headline(page))).inside, "and what the ledger says").toBe(true);
      await showLanes(page);
      await expect.poll(() => charges(page)).toBe(2);

      // Nothing moves on by itself, neither now nor when the lesson begins.
      const end = await place(page);
      await page.clock.runFor(2000);
      await expect.poll(() => place(page)).toStrictEqual(end);
      await how(page).click();
      await stepIs(page, 0);
      await page.clock.runFor(2000);
      await stepIs(page, 0);
      await close();
    });
  }

  for (const language of languages) {
    test(`at ${width} × ${height}, ${language}, Next and Previous never move, and story and stage stay in sight`, async () => {
      const { page, close } = await site.open({ ...still, width, height, touch, language, first: true });
      await next(page).click();
      const buttons = [next(page), page.locator(".lesson-nav > button").first()];
      const places = async () => Promise.all(buttons.map(async (it) => (await seen(it)).at));
      const first = await places();
      for (let beat = 1; beat < 9; beat++) {
        await expect.poll(places, `beat ${beat}`).toStrictEqual(first);
        await expect.poll(async () => (await seen(next(page))).inside, `Next is in sight at beat ${beat}`).toBe(true);
        for (const part of [".lesson-key", ".stage-place"]) {
          const [visible, whole] = await page.locator(part).first().evaluate((it) => {
            const { top, bottom } = it.getBoundingClientRect();
            return [Math.min(bottom, innerHeight) - Math.max(top, 0), bottom - top];
          });
          const isShortText = part === ".lesson-key" && visible > 0 && visible === whole;
          assert(visible > 60 || isShortText, `${part} at beat ${beat}: ${visible} pixels`);
        }
        await turnTo(page, beat + 1);
      }
      await close();
    });
  }
}

test("a double click on a button of the lesson counts once", async () => {
  const { page, close } = await site.open({ ...still, first: true });
  const beatIs = (number) => expect(page.locator(`.lesson .dots[aria-label="${number} of 9"]`)).toBeVisible();
  await how(page).dblclick();
  await beatIs(1);
  await next(page).dblclick();
  await beatIs(2);
  await close();
});

test("Tab comes to Next, Play and the stage before anything of the bar", async () => {
  const { page, close } = await site.open({ ...still, first: true });
  const stops = [];
  for (let stop = 1; stop <= 19; stop++) {
    await page.keyboard.press("Tab");
    stops.push(await page.evaluate(() => `${document.activeElement.className?.baseVal ?? ""} ${document.activeElement.ariaLabel ?? ""} ${document.activeElement.textContent}`));
  }
  for (const wanted of [BEGIN, / Play /, /^s-/]) {
    assert(stops.some((stop) => wanted.test(stop)), `${wanted} in ${stops.join(" | ")}`);
  }
  await close();
});

test("playing goes on from what was done in a lesson", async () => {
  const { page, close } = await site.open({ ...still, prepare: installClock });
  for (let beat = 2; beat <= 3; beat++) await next(page).click();
  await page.locator(".diagram-head", { hasText: "worker-b" }).click();
  await page.getByRole("button", { name: "Crash", exact: true }).click();
  const { step } = await place(page);
  await page.getByRole("button", { name: "Play", exact: true }).click();
  for (let ticks = 0; ticks < 50 && (await place(page)).step === step; ticks++) await page.clock.runFor(100);
  await stepIs(page, step + 1);
  await page.locator(".diagram-head", { hasText: "worker-b" }).getByText("crashed", { exact: true }).waitFor();
  await close();
});

test("a name in a text has the colour of its lane, and points it out", async () => {
  const { page, close } = await site.open(still);
  await next(page).click();
  const name = page.locator(".lesson-key .who", { hasText: "worker-a" }).first();
  const lane = page.locator(".diagram-head", { hasText: "worker-a" });
  const colour = (it, property) => it.evaluate((it, property) => getComputedStyle(it)[property], property);
  const own = (it) => it.evaluate((it) => getComputedStyle(it).getPropertyValue("--own"));
  assert.deepEqual([await own(lane), await own(page.locator(".s-card", { hasText: /^worker-a/ }))], Array(2).fill(await own(name)));
  assert.notEqual(await colour(name, "color"), await colour(page.locator(".lesson-key").first(), "color"));
  const ground = lane.locator(".diagram-head-ground");
  const before = await colour(ground, "stroke");
  await name.hover();
  await expect.poll(() => colour(ground, "stroke")).not.toBe(before);
  await close();
});

test("a message is dragged by its label, too", async () => {
  const { page, close } = await site.open(still);
  await walk(page, 1);
  const { x, y, width, height } = await page.locator(".diagram-under-way .diagram-wire").boundingBox();
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2 + 60, y + height / 2, { steps: 4 });
  await page.mouse.up();
  await page.locator(".caption").getByText(/is delayed by/).waitFor();
  await close();
});

for (const { width, height } of screens.slice(0, 3)) {
  test(`at ${width} × ${height} settings do not cover the ledger`, async () => {
    const { page, close } = await site.open({ ...still, width, height });
    const dialog = await sheet(page, "All settings");
    const right = await dialog.evaluate((it) => it.getBoundingClientRect().right);
    const left = await headline(page).evaluate((it) => it.getBoundingClientRect().left);
    assert(right <= left, `the sheet ends at ${right}, the headline begins at ${left}`);
    await close();
  });
}

test("when the cure begins, the text says at once what is different", async () => {
  const { page, close } = await site.open();
  await page.getByLabel("Speed").selectOption("8×");
  await how(page).click();
  for (let beat = 2; beat <= 6; beat++) {
    await turnTo(page, beat);
    await page.getByRole("button", { name: "Play", exact: true }).waitFor();
  }
  for (const screen of [".goal", ".recap", ".fix-it"]) {
    await page.keyboard.press("n");
    await page.locator(screen).waitFor();
    await page.getByRole("button", { name: /^Play( again)?$/ }).waitFor();
  }
  await page.getByLabel("Speed").selectOption("0.5×");
  await next(page).click();
  await page.locator(".lesson-change").getByText("The same faults again, now with the cure.").waitFor();
  await close();
});

test("Esc closes what is open, in the order in which it lies there", async () => {
  const { page, close } = await site.open(still);
  await page.keyboard.press("End");
  await page.locator(".board").getByRole("button", { name: "Why?" }).click();
  await page.locator(".why-words li").first().waitFor();
  await page.locator(".diagram-head").first().click();
  await page.locator(".fault-menu").waitFor();
  await page.keyboard.press("Escape");
  await page.locator(".fault-menu").waitFor({ state: "detached" });
  await page.locator(".why-head").waitFor();
  await page.keyboard.press("Escape");
  await page.locator(".why-head").waitFor({ state: "detached" });
  await close();
});

test("on a phone the lanes fit beside the story, and a lane’s menu in the window", async () => {
  const { page, close } = await site.open({ ...still, width: 390, height: 844, touch: true, first: true });
  await showLanes(page);
  const lanes = page.locator(".diagram-head");
  await expect(lanes).toHaveCount(5);
  for (const lane of await lanes.all()) assert((await seen(lane)).inside, await lane.textContent());
  await lanes.nth(1).tap();
  const menu = page.locator(".fault-menu");
  await menu.waitFor();
  await menu.getByRole("button", { name: "More" }).tap();
  const { x, y, width, height } = await menu.boundingBox();
  assert(x >= 0 && y >= 0 && x + width <= 390 && y + height <= 844);
  await page.touchscreen.tap(1, 1);
  await menu.waitFor({ state: "detached" });
  await close();
});

test("in a low window, what has just happened is in sight", async () => {
  const { page, close } = await site.open({ ...still, width: 844, height: 390, touch: true, first: true });
  await showLanes(page);
  await expect.poll(async () => (await seen(page.locator(".diagram-head", { hasText: "bank" }))).inside).toBe(true);
  await how(page).tap();
  await walk(page, 1);
  await showLanes(page);
  await expect.poll(async () => (await seen(page.locator(".diagram-head", { hasText: "gateway" }))).inside).toBe(true);
  await close();
});
