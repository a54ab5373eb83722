// No text in a picture is small, clipped or covered, on the screens that a class has.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { start } from "./harness.mjs";
import { illegibleTexts } from "./legibility.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const SCREENS = {
  "a small laptop": { width: 1366, height: 650 },
  "a projector": { width: 1280, height: 720 },
  "a phone": { width: 390, height: 664, touch: true },
  "a small phone": { width: 360, height: 600, touch: true },
  "a phone held sideways": { width: 740, height: 360, touch: true },
};
const TWO_HOURS = ["double-spend", "the-lock-that-expired", "how-two-phase-commit-works", "in-doubt-for-ever"];
const MOST_SCREENS = 140;
/** A folder for a picture of each screen, to look at. */
const SHOTS = process.env.FAULTLINE_SHOTS;

/** Opens a page, and returns `look`, which measures its current screen, and `finish`, which fails on anything found. */
async function inspect(name, how) {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", ...how });
  const found = [];
  let count = 0;
  async function look() {
    const at = `${++count} ${new URL(page.url()).hash.split("/with/")[0]}`;
    found.push(...(await page.evaluate(illegibleTexts)).map((flaw) => `${at} ${flaw}`));
    if (SHOTS) await page.screenshot({ path: join(SHOTS, `${name}-${how.width}-${how.language}-${count}.png`) });
  }
  async function finish(leastCount) {
    await close();
    assert(count >= leastCount, `only ${count} screens`);
    assert(found.length === 0, found.join("\n"));
  }
  return { page, look, finish };
}

const follow = (page, route) => page.evaluate((route) => (location.hash = route), route);

for (const [name, screen] of Object.entries(SCREENS)) {
  const isPresented = name === "a projector";
  for (const language of ["en", "zh"]) {
    test(`on ${name}, in ${language}, the pictures of “Two hours” are legible`, async () => {
      const { page, look, finish } = await inspect("course", { ...screen, language, path: isPresented ? "#teach" : "#learn" });
      if (isPresented) {
        await page.getByRole("button", { name: /Two hours|两小时/ }).first().click();
        const end = page.getByRole("heading", { name: /One task each for tomorrow|明天/ });
        for (let presses = 0; !(await end.isVisible()); presses++) {
          assert(presses < MOST_SCREENS, "the course does not end");
          await page.keyboard.press("PageDown");
          await look();
        }
      }
      for (const lesson of isPresented ? [] : TWO_HOURS) {
        await follow(page, `learn/${lesson}`);
        await look();
        while (!(await page.locator(".dots :last-child.now").count()) || (await page.locator(".question, .lesson-maps").count())) {
          await page.keyboard.press((await page.locator(".question").count()) ? "1" : "n");
          await look();
        }
      }
      await finish(50);
    });

    test(`on ${name}, in ${language}, the eight cards are legible at their damage and in Why?`, async () => {
      const { page, look, finish } = await inspect("cards", { ...screen, language, path: "#playground", ignores: ["computing"] });
      const routes = await page.locator(".featured a").evaluateAll((cards) => cards.map((card) => card.hash));
      await look();
      for (const route of routes) {
        await follow(page, route);
        for (const label of [/^(Hint|提示)$/, /^(Show me|演示给我看)$/]) await page.getByRole("button", { name: label }).first().click();
        await page.locator(".board.bad").waitFor();
        await look();
        await page.keyboard.press("w");
        await page.locator(".why-open .diagram-drawing").waitFor();
        await look();
      }
      await finish(16);
    });
  }
}

for (const [width, height, path] of [
  [740, 360, "#playground/queue/kafka/draft"],
  [320, 568, "#playground/queue/kafka/draft"],
  [1280, 800, "#learn/in-doubt-for-ever/damage"],
]) {
  test(`at ${width}x${height}, Why? has its figure, and no words over others`, async () => {
    const { page, look, finish } = await inspect("why", { width, height, touch: width < 1000, path, ignores: ["computing"] });
    for (const name of path.endsWith("draft") ? ["Hint", "Show me"] : []) await page.getByRole("button", { name, exact: true }).first().click();
    await page.locator(".board.bad").waitFor();
    await page.keyboard.press("w");
    await page.locator(".why-open .why-words li").first().waitFor();
    await look();
    await finish(1);
  });
}
