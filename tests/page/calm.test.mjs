// The Playground before and after the first fault: few controls, and nothing clipped.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { density } from "./density.mjs";
import { assertAccessible, expect, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site.stop());

const LAPTOP = { first: true, reducedMotion: "reduce", width: 1280, height: 800 };
const button = (page, name) => page.getByRole("button", { name, exact: true });

/** Opens each of the Playground's cards in turn. */
async function eachCard(look) {
  const { page, close } = await site.open({ ...LAPTOP, path: "#playground" });
  const cards = await page.locator(".featured a").evaluateAll((links) => links.map((link) => link.hash));
  assert.equal(cards.length, 8);
  for (const card of cards) await look(page, card);
  await close();
}

async function show(page, hash) {
  await page.evaluate((hash) => (location.hash = hash), hash);
  await page.locator(".story.playground").waitFor();
}

async function assertUnclipped(page, what) {
  const hidden = await page.locator(".story").evaluate((story) => story.scrollHeight - story.clientHeight);
  assert(hidden <= 1, `${what}: ${hidden} px are clipped`);
}

test("each card opens with at most 35 controls besides Raft’s “Edit logs”, equal faults, and no Why?", (t) =>
  eachCard(async (page, card) => {
    await show(page, card);
    const { controls } = await page.evaluate(density);
    t.diagnostic(`${card}: ${controls} controls`);
    assert(controls - (await button(page, "Edit logs").count()) <= 35, card);
    const sizes = await page.locator(".story .tray button").evaluateAll((all) => all.map((it) => [it.offsetWidth, it.offsetHeight]));
    assert(sizes.every(([width, height]) => Math.abs(width - sizes[0][0]) <= 1 && height === sizes[0][1]), `${card}: ${sizes}`);
    await expect(button(page, "Why?")).toHaveCount(0);
  }));

test("after a fault, Why? is there and the whole column is in sight", () =>
  eachCard(async (page, card) => {
    for (const hash of [card, card.replace("/draft", "")]) {
      await show(page, hash);
      await page.locator(".stage-drawing .s-card").nth(1).click();
      await button(page.locator(".fault-menu"), "Crash").click();
      await expect(button(page, "Why?")).toBeVisible();
      await assertUnclipped(page, hash);
      await page.keyboard.press("End");
      await assertUnclipped(page, `${hash} at its end`);
    }
  }));

test("the whole column is in sight when a fault has exposed a draft's mistake", () =>
  eachCard(async (page, card) => {
    await show(page, card);
    for (const name of ["Hint", "Show me"]) await button(page, name).click();
    await page.locator(".draft .at-fault").waitFor();
    await assertUnclipped(page, card);
  }));

test("Explore has the three tools, and closes by Escape, by a press elsewhere and by Tab", async () => {
  const { page, close } = await site.open({ ...LAPTOP, path: "#playground/commit/two-phase/draft" });
  const [opener, tools] = [button(page, "Explore"), page.locator(".explore li > :is(button, a)")];
  await opener.press("Enter");
  await expect(tools).toHaveText(["Weak spots", "Compare with…", "Rush hour"]);
  await assertAccessible(page);
  await tools.first().press("Escape");
  await expect(tools).toHaveCount(0);
  await expect(opener).toBeFocused();
  for (const leave of [() => page.locator(".lesson-title").click(), () => tools.last().press("Tab")]) {
    await opener.click();
    await leave();
    await expect(tools).toHaveCount(0);
  }
  await close();
});
