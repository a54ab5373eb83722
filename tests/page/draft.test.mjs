// A first draft, from its card to its end. src/page/sections/playground/draft/tests.rs has the rules.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { middle, pickUp, place } from "./dragging.mjs";
import { assertAccessible, expect, start } from "./harness.mjs";
import { explore, goTo, headlineIs } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site.stop());

const SCREENS = { "a small laptop": { width: 1366, height: 650 }, "a phone": { width: 390, height: 664, touch: true } };
const open = (protocol, how) => site.open({ first: true, reducedMotion: "reduce", path: `#playground/${protocol}/draft`, ...how });
const button = (page, name) => page.getByRole("button", { name, exact: true });

for (const [name, screen] of Object.entries(SCREENS)) {
  test(`journey: on ${name}, two-phase commit goes from its draft to Paxos Commit, and its card shows that`, async () => {
    const { page, close } = await open("commit/two-phase", screen);
    for (const isLast of [false, true]) {
      for (const label of ["Hint", "Show me", "See why, and fix it"]) await button(page, label).click();
      await page.locator(".fix-card.open:has([data-standing=holds]) [name=apply]").click();
      if (!isLast) await button(page, "Clear the faults, and go on").click();
    }
    await page.reload();
    await expect(page.locator(".draft-end [role=status]")).toContainText("blocking");
    if (!screen.touch) await expect(page.locator(".draft-end")).toBeInViewport({ ratio: 0.98 });
    await assertAccessible(page, "a finished draft");
    await page.getByRole("link", { name: "Go on to Paxos Commit" }).click();
    await expect(page).toHaveURL(/paxos-commit\/draft$/);
    await expect((await goTo(page, "playground")).locator(".featured .draft-badge")).toHaveText("2 of 2 fixed");
    await close();
  });

  test(`on ${name}, Back takes a fix back, Forward applies it again, and a wrong one can go at the end`, async () => {
    const { page, close } = await open("commit/two-phase", screen);
    const fixed = page.locator(".draft li.fixed");
    const apply = () => page.locator(".fix-card.open [name=apply]").click();
    for (const label of ["Hint", "Show me", "See why, and fix it"]) await button(page, label).click();
    await expect(page.locator(".fix-card.open [data-standing=holds]").first()).toBeVisible();
    await apply();
    await page.goBack();
    await expect(page.locator(".fix-card.open")).toBeVisible();
    await page.goForward();
    await expect(fixed).toHaveCount(1);
    await page.goBack();
    await page.goBack();
    await expect(fixed).toHaveCount(0);
    await page.goForward();
    await page.goForward();
    await expect(fixed).toHaveCount(1);

    for (const label of ["Clear the faults, and go on", "Hint", "Show me", "See why, and fix it"]) await button(page, label).click();
    await page.getByRole("button", { name: /presume commit/ }).click();
    await apply();
    await button(page, "See why, and fix it").click();
    await page.locator(".fix-card.open:has([data-standing=holds]) [name=apply]").click();
    await button(page, "Watch").click();
    await expect(page.locator(".draft .unlisted")).not.toContainText("draft’s mistakes");
    await button(page, "Take back the changes that fixed nothing").click();
    await expect(button(page, "Take back the changes that fixed nothing")).toHaveCount(0);
    await expect(fixed).toHaveCount(2);
    await close();
  });

  test(`on ${name}, the machines stand still when a drag begins`, async () => {
    for (const route of ["lock/redis", "wallet/check-then-debit", "agree/raft"]) {
      const { page, close } = await open(route, screen);
      const cards = () => page.locator(".stage-drawing .s-card .s-ground").evaluateAll((all) => all.map((card) => card.getBoundingClientRect().toJSON()));
      const before = await cards();
      await pickUp(page, button(page, "Take “Pause”"));
      const moved = (await cards()).filter((card, nth) => Math.hypot(card.x - before[nth].x, card.y - before[nth].y) > 2);
      assert.deepEqual(moved, [], route);
      await close();
    }
  });
}

test("a drag finds the stale holder, and the column says so", async () => {
  const { page, close } = await open("lock/redis", SCREENS["a small laptop"]);
  await pickUp(page, button(page, "Take “Pause”"));
  await page.mouse.move(...(await place(page, "worker-a", "unpaid")));
  await page.mouse.up();
  await expect(button(page, "See why, and fix it")).toBeInViewport({ ratio: 1 });
  await assertAccessible(page, "a mistake that was found");
  await close();
});

test("a fix that is taller than its list keeps its title in sight when it opens", async () => {
  const { page, close } = await open("lock/redis", SCREENS["a small laptop"]);
  for (const label of ["Hint", "Show me", "See why, and fix it"]) await button(page, label).click();
  const title = page.locator(".fix-card > button", { hasText: "Fencing tokens" });
  await title.click();
  await expect(title).toBeInViewport({ ratio: 0.9 });
  await close();
});

test("a pause dropped on a machine after the run's end goes back, and the page says so", async () => {
  const { page, close } = await open("lock/redis");
  await button(page, "To the end").click();
  await pickUp(page, button(page, "Take “Pause”"));
  await page.mouse.move(...(await middle(page.locator(".s-target", { hasText: /^worker-a/ }))));
  await page.mouse.up();
  await headlineIs(page, "Order 42 charged twice");
  await expect(page.locator(".moved-note")).toContainText("went back");
  await close();
});

test("while a crash is held, the messages that it would prevent fade", async () => {
  const { page, close } = await open("commit/two-phase");
  await pickUp(page, button(page, "Take “Crash”"));
  await page.mouse.move(...(await place(page, "coordinator", "YES")));
  const faded = page.locator(".hand .diagram-lapsed .diagram-wire");
  await expect(faded.filter({ hasText: "COMMIT" })).toHaveCount(2);
  await expect(faded.filter({ hasText: "PREPARE" })).toHaveCount(0);
  await close();
});

test("a long run lacks some labels, and pointing or zooming gives them", async () => {
  const { page, close } = await open("agree/raft");
  for (const label of ["Hint", "Show me"]) await button(page, label).click();
  /** Lists the drawn messages that have no label, by the code with which they are pressed. */
  const unlabelled = () => page.evaluate(() => {
    const codes = (part) => [...document.querySelectorAll(`.diagram .diagram-arrow ${part}`)].map((drawn) => drawn.closest("[data-press]").dataset.press);
    return codes(".diagram-shaft").filter((code) => !codes(".diagram-wire").includes(code));
  });
  const before = await unlabelled();
  await page.locator(`.diagram-arrow[data-press="${before[0]}"]`).dispatchEvent("pointerover");
  await expect(page.locator(".diagram-pointed")).toHaveText("may I stand?");
  await button(page, "Zoom in").click();
  assert((await unlabelled()).length < before.length);
  await close();
});

test("dragging a pause's end to before the expiry makes it harmless, and Undo takes that back", async () => {
  const { page, close } = await open("lock/redis");
  for (const label of ["Hint", "Show me"]) await button(page, label).click();
  const [[from, y], [to]] = [await middle(page.locator(".diagram-end")), await middle(page.locator(".diagram-block-text", { hasText: "paused" }))];
  await page.mouse.move(from, y);
  await page.mouse.down();
  await page.mouse.move(to, y, { steps: 4 });
  const length = await page.locator(".diagram-pointed").textContent();
  await page.mouse.up();
  await expect(page.locator(".faults .lasts")).toHaveText(length);
  await headlineIs(page, "Order 42 charged once");
  await button(page, "Undo").click();
  await headlineIs(page, "Order 42 charged twice");
  await close();
});

test("closing Weak spots returns the focus to its button", async () => {
  const { page, close } = await open("lock/redis");
  await explore(page, "Weak spots");
  for (const key of ["?", "Escape", "Escape"]) await page.keyboard.press(key);
  await expect(button(page, "Explore")).toBeFocused();
  await close();
});

test("TalkBack's double tap, which has a pointerdown without pressure, takes a fault and aims it", async () => {
  const prepare = (context) => context.addInitScript(() => Object.defineProperty(navigator, "userAgent", { value: "Android" }));
  const { page, close } = await open("lock/redis", { ...SCREENS["a phone"], prepare });
  const [pause, press] = [button(page, "Take “Pause”"), { pointerType: "mouse", isPrimary: true, pressure: 0 }];
  for (const type of ["pointerdown", "pointerup"]) await pause.dispatchEvent(type, press);
  await pause.dispatchEvent("click", { detail: 1 });
  await expect(button(page, "Drop here")).toBeEnabled();
  await close();
});
