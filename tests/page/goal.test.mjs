// Placing the fault of a lesson's goal: by mouse, by finger and by keyboard.
import { after, before, test } from "node:test";
import { middle, pickUp } from "./dragging.mjs";
import { assertAccessible, expect, start } from "./harness.mjs";
import { focusIs, stepIs } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const BLOCKED = "#learn/in-doubt-for-ever/votes/goal";
const open = (path, options) => site.open({ first: true, reducedMotion: "reduce", path, ...options });
const button = (page, name) => page.getByRole("button", { name, exact: true });

/** Finds a point of the coordinator's lane, at a share of the timeline's width. */
async function onLane(page, share) {
  const ground = await page.locator(".hand-ground").boundingBox();
  const name = await page.locator(".hand-ground text", { hasText: "coordinator" }).first().boundingBox();
  return [ground.x + share * ground.width, name.y + name.height];
}

test("journey: a goal is missed twice by mouse, and won on its map", async () => {
  const { page, close } = await open(BLOCKED);
  const lanes = await page.locator(".hand-ground").boundingBox();
  await button(page, "Take “Crash”").hover();
  await page.mouse.down();
  await page.mouse.move(...(await onLane(page, 0.8)), { steps: 4 });
  await stepIs(page, Number(await page.locator(".hand-ground").getAttribute("aria-valuenow")));
  await expect(page.locator(".goal.missed")).toHaveCount(0);
  await page.mouse.up();
  await expect(page.locator(".goal.missed")).toContainText("Too late.");
  await expect(page.locator(".goal")).not.toContainText("must");
  await expect(page.locator(".hand-ground .diagram-down").first(), "the lanes show the run that resulted").toBeVisible();

  await button(page, "Take “Crash”").hover();
  await page.mouse.down();
  await page.mouse.move(...(await onLane(page, 0.98)), { steps: 4 });
  await expect(page.locator(".goal-try")).toHaveCount(1);
  await page.mouse.up();
  await button(page, "Show where it works").click();
  await expect(page.locator(".goal-try")).toHaveCount(2);
  const mark = await page.locator(".hand-ground .spot-pattern").first().boundingBox();
  await page.mouse.click(mark.x + mark.width / 2, mark.y + mark.height / 2);
  await expect(page.locator(".goal.won")).toBeVisible();
  await expect(page.locator(".hand-ground"), "no COMMIT arrives under the blocked banks").not.toContainText("COMMIT");
  expect(await page.locator(".hand-ground").boundingBox()).toEqual(lanes);
  await page.reload();
  await button(page, "Take “Crash”").click();
  await expect(page.locator(".goal-try")).toHaveCount(3);
  await close();
});

test("a finger's tap aims, and the button drops", async () => {
  const { page, close } = await open(BLOCKED, { width: 390, height: 664, touch: true });
  await page.touchscreen.tap(...(await onLane(page, 0.42)));
  await expect(page.locator(".hand-bar .place")).toContainText("coordinator");
  await button(page, "Drop here").tap();
  await expect(page.locator(".goal.won")).toBeInViewport();
  await close();
});

for (const [path, place] of [[BLOCKED, /YES/], ["#learn/the-lock-that-expired/damage/goal", /“charge”/]]) {
  test(`by keyboard, the lanes have the focus, and name each place up to ${place}`, async () => {
    const { page, close } = await open(path);
    const lanes = page.locator(".hand-ground");
    for (const key of "pn") await page.keyboard.press(key);
    await focusIs(lanes);
    await expect(page.getByText("Enter takes it.")).toBeVisible();
    await page.keyboard.press("Enter");
    await expect(page.getByText("Left and right move it")).toBeVisible();
    for (let presses = 0; presses < 20 && !place.test(await lanes.getAttribute("aria-valuetext")); presses++) {
      await page.keyboard.press("ArrowRight");
    }
    await assertAccessible(page);
    await page.keyboard.press("Enter");
    await expect(page.locator(".goal.won")).toBeVisible();
    await focusIs(button(page, "Next"));
    await close();
  });
}

for (const [path, ...labels] of [[BLOCKED, "PREPARE", "YES", "COMMIT"], ["#learn/the-lock-that-expired/damage/goal", "paid?", "unpaid", "charge"]]) {
  test(`on a phone, a goal has one picture, which names ${labels.join(", ")}`, async () => {
    const { page, close } = await open(path, { width: 390, height: 664, touch: true });
    await expect(page.locator(".stage-drawing")).toBeHidden();
    for (const label of labels) await expect(page.locator(".hand-ground").getByText(label, { exact: true }).first()).toBeVisible();
    await close();
  });
}

test("Break it has a tray, and tells the outcome only after the drop", async () => {
  const { page, close } = await open("#learn/review-locks/break");
  await pickUp(page, button(page, "Take “Lose”"));
  await page.mouse.move(...(await middle(page.locator(".hand .diagram-wire", { hasText: "charge #1" }))));
  await expect(page.locator(".hand-bar .place")).toContainText("charge #1");
  await expect(page.locator(".board.bad, .hand .spot-harm")).toHaveCount(0);
  await page.mouse.up();
  await expect(page.locator(".review-task")).toContainText("You broke it.");
  await close();
});

test("in Break it, the machines stay for someone who has stepped into the run", async () => {
  const { page, close } = await open("#learn/review-locks/break", { width: 390, height: 664, touch: true });
  for (let step = 0; step < 4; step++) await page.keyboard.press("ArrowRight");
  const worker = await middle(page.locator(".s-card", { hasText: /^worker-a/ }));
  await page.mouse.move(...(await middle(button(page, "Take “Pause”"))));
  await page.mouse.down();
  await page.mouse.move(...worker, { steps: 8 });
  await expect(page.locator(".hand-bar .place")).toContainText("worker-a");
  await expect(page.locator(".s-aimed")).toContainText("worker-a");
  await close();
});
