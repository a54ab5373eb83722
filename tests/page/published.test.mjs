// The recipes in circulation are short lessons: to the broken law and on to the cure, by keyboard and by slide remote.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, expect, showLaws, start } from "./harness.mjs";
import { goTo, headlineIs, place, tabTo } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const still = { reducedMotion: "reduce" };
const partIs = (page, number) => page.locator(`.lesson .dots[aria-label^="${number} of "]`).waitFor();

/** Opens a recipe from the map's appendix, without a mouse. */
async function open(page, recipe) {
  const gallery = (await goTo(page, "learn")).locator(".map-appendix");
  await tabTo(page, gallery.locator("summary").filter({ hasText: "As published" }));
  await page.keyboard.press("Enter");
  await tabTo(page, gallery.getByRole("link", { name: recipe }).first());
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: recipe, level: 2 }).waitFor();
}

/** Presses a key that leads to this part, and returns what is said there. */
async function go(page, key, number) {
  await page.keyboard.press(key);
  await partIs(page, number);
  return page.locator(".lesson-key").innerText();
}

for (const [recipe, books, again, forth, back] of [
  ["The reply nobody read", "Order 42 charged twice", "Once more", "n", "p"],
  ["The timestamp that never matches", "Order 42 given up, not charged", "The same faults again", "PageDown", "PageUp"],
]) {
  test(`${recipe} breaks in three presses of ${forth}, and its cure does not`, async () => {
    const { page, close } = await site.open(still);
    await open(page, recipe);
    await headlineIs(page, books);
    const said = new Set();
    let last = 0;
    for (const number of [1, 2, 3]) {
      said.add(await go(page, forth, number));
      const { step } = await place(page);
      assert(step > last, "each press goes on");
      last = step;
    }
    assert.equal(said.size, 3, "each part says something of its own");
    await page.waitForURL(/#learn\/the-[a-z-]+\/damage$/);
    await headlineIs(page, books);
    await showLaws(page);
    await page.locator(".laws li.broken").first().waitFor();
    await assertAccessible(page, "the broken law of a recipe");

    await page.keyboard.press(forth); // the recap
    await go(page, forth, 4);
    await page.getByText(new RegExp(`^${again}, now with the cure`)).waitFor();
    await go(page, forth, 5);
    await headlineIs(page, "Order 42 charged once");
    await expect(page.locator(".laws li.broken")).toHaveCount(0);
    await expect(page.locator(".stage > .comparison > div")).toHaveCount(2);
    await assertAccessible(page, "the end of a cure");
    await go(page, back, 4);
    await page.keyboard.press(back);
    await page.locator(".why-words.recap").waitFor();
    await go(page, back, 3);
    await headlineIs(page, books);
    await close();
  });
}
