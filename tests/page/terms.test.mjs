// A lesson's first use of a term opens its explanation.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, expect, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const LEASE = { first: true, reducedMotion: "reduce", path: "#learn/the-lock-that-expired/lease" };

/** Opens the part that explains the lease. */
async function open(how, word) {
  const opened = await site.open({ ...LEASE, ...how });
  const card = opened.page.locator(".term-card");
  return { ...opened, card, term: opened.page.locator(".term", { hasText: word }) };
}

test("a term opens by mouse and keyboard, and closes when the lesson goes on", async () => {
  const { page, card, term, close } = await open({ path: "#learn/did-the-charge-go-through/damage" }, /^law$/);
  await page.locator(".lesson-key [name=more]").click();
  await term.click();
  await expect(card).toHaveText(/must always be true.*Also called: invariant/s, { useInnerText: true });
  await assertAccessible(page, "an open term");
  for (const [key, isOpen] of [
    ["Escape", false],
    ["Space", true],
    ["Enter", false],
    ["Enter", true],
  ]) {
    await page.keyboard.press(key);
    await expect(card, key).toBeVisible({ visible: isOpen });
    await expect(term, key).toHaveAttribute("aria-expanded", String(isOpen));
  }
  await page.keyboard.press("PageDown");
  await card.waitFor({ state: "hidden" });
  await close();
});

test("on a phone a tap opens the whole explanation, and marks take no room", async () => {
  const { page, card, term, close } = await open({ width: 390, height: 844, touch: true, language: "zh-CN" }, "租约");
  await term.tap();
  await expect(card).toHaveText(/有期限的锁/, { useInnerText: true });
  const { x, y, width, height } = await card.boundingBox();
  assert(x >= 0 && y >= 0 && x + width <= 390 && y + height <= 844);
  await term.tap();
  await expect(card).toBeHidden();

  const [marked, plain] = await page.locator(".lesson-key").evaluate((text) => {
    const end = text.appendChild(document.createElement("span"));
    const before = [end.offsetLeft, end.offsetTop];
    for (const mark of text.querySelectorAll(".term")) mark.replaceWith(...mark.childNodes);
    return [before, [end.offsetLeft, end.offsetTop]];
  });
  assert.deepEqual(marked, plain);
  await close();
});
