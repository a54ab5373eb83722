// One idea a screen: goes through every screen of every lesson, and measures how full it is.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { density } from "./density.mjs";
import { root, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const SCRIPTS = join(root, "crates/lessons/src/scripts");
/** The lessons, each with the names of its parts. */
const LESSONS = readdirSync(SCRIPTS).flatMap((file) => {
  const id = /^\d+-(.+)\.script$/.exec(file)?.[1];
  return id ? [[id, readFileSync(join(SCRIPTS, file), "utf8").match(/(?<=^say\[)[^\]]+/gm)]] : [];
});

/** Runs in the page. Lists the lines of text that a pane cuts through, and what must be in sight but is not. */
function flaws() {
  const found = [];
  const walker = document.createTreeWalker(document.querySelector(".screen"), NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const [text, range] = [walker.currentNode, document.createRange()];
    if (text.parentElement.closest("svg") || !text.parentElement.checkVisibility({ visibilityProperty: true })) continue;
    range.selectNode(text);
    const panes = [];
    for (let above = text.parentElement; above !== document.body; above = above.parentElement) {
      if (getComputedStyle(above).overflow !== "visible") panes.push(above.getBoundingClientRect());
    }
    if (panes.some((pane) => pane.width < 3)) continue; // only for screen readers
    const isSliced = (line) => panes.some((pane) => [pane.top, pane.bottom].some((edge) => line.top + 3 < edge && edge < line.bottom - 3));
    if ([...range.getClientRects()].some(isSliced)) found.push(`sliced: ${text.data}`);
  }
  const blamed = document.querySelector(".blamed .code-text > code");
  const least = innerWidth < 700 || document.querySelector(".present") ? 12 : 13;
  if (blamed && parseFloat(getComputedStyle(blamed).fontSize) < least) found.push(`small: ${blamed.textContent}`);
  for (const part of document.querySelectorAll(".lesson-key, #asked, .choices button, .lesson-try, .blamed .code-text > code")) {
    const { left, right, top, bottom } = part.getBoundingClientRect();
    const isInSight = [top + 4, bottom - 4].every((y) => part.contains(document.elementFromPoint((left + right) / 2, y)));
    if (!isInSight) found.push(`out of sight: ${part.textContent}`);
  }
  return found;
}

/** Runs in the page. Measures each screen of a lesson, or on a projector each part. `isBilingual` asks in both languages. */
async function measureLesson([id, parts, isBilingual]) {
  const find = (selector) => document.querySelector(selector);
  const pause = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  const change = async (act) => {
    const [old, deadline] = [find(".lesson").innerHTML, Date.now() + 60_000];
    act();
    do {
      if (Date.now() > deadline) throw new Error(`${id} does not go on`);
      await pause();
    } while (find(".lesson").innerHTML === old || document.documentElement.dataset.busy?.includes("drawing"));
  };
  const press = (key) => change(() => document.dispatchEvent(new KeyboardEvent("keydown", { key })));
  const screens = [];
  const measure = () => {
    const { top, width, height } = find(".stage").getBoundingClientRect();
    const [isFixIt, hasStage] = [Boolean(find(".fix-it")), !find(".view-timeline, .at-goal")];
    const answer = find(".revealed");
    const hasTwoFigures = location.hash.endsWith("/window") || Boolean(find(".alike"));
    const screen = { at: location.hash, isFixIt, hasStage, hasTwoFigures, picture: `${width}×${height} at ${top + scrollY}`, flaws: window.flaws(), ...window.density() };
    // At its address, a part has no answer to the question before it.
    answer?.style.setProperty("visibility", "hidden");
    screens.push({ ...screen, words: answer ? window.density().words : screen.words, answered: screen.words });
    answer?.style.removeProperty("visibility");
  };
  if (find(".present")) {
    for (const part of parts) await change(() => (location.hash = `teach/${id}/${part}`)).then(measure);
    return screens;
  }
  await change(() => (location.hash = `lesson-${id}-1`)).then(measure);
  // An answer takes more room than a question that was skipped.
  while (!find(".dots :last-child.now") || find(".question, .lesson-maps")) {
    if (isBilingual && find(".question")) {
      await press("l");
      screens.at(-1).flaws.push(...window.flaws());
      await press("l");
    }
    await press(find(".question") ? "1" : "n").then(measure);
  }
  return screens;
}

/** Measures all lessons. Returns their screens, once none has a flaw. */
async function measureAll(t, { isBilingual, ...how }) {
  const prepare = (context) => context.addInitScript(`window.flaws = ${flaws}; window.density = ${density};`);
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: "#playground/lock/redis", prepare, ...how });
  const screens = [];
  for (const lesson of LESSONS) screens.push(...(await page.evaluate(measureLesson, [...lesson, isBilingual])));
  await close();
  // An address's first screen stands for it. Those between the parts mostly show a whole timeline, and have a figure of their own.
  const firsts = screens.filter((screen, nth) => !screen.isFixIt && screens.findIndex(({ at }) => at === screen.at) === nth);
  const [parts, interludes] = [false, true].map((isBetween) => firsts.filter(({ at }) => at.split("/").length > 3 === isBetween));
  const median = (name, among = parts) => among.map((screen) => screen[name]).sort((a, b) => a - b)[among.length >> 1];
  if (interludes.length > 0) t.diagnostic(`${interludes.length} screens between parts: ${median("words", interludes)} words`);
  const [words, answered, controls, label] = ["words", "answered", "controls", "label"].map((name) => median(name));
  t.diagnostic(`${parts.length} parts: ${words} words, ${answered} with answers, ${controls} controls, labels of ${label} px`);
  assert(parts.length > 400);
  assert.deepEqual(screens.flatMap(({ at, flaws }) => flaws.map((flaw) => `${at} ${flaw}`)), []);
  return { screens, words, answered, controls, label };
}

/** Fails if the picture is elsewhere, or of another size, than on the first screen: its machines would move. */
function assertStill(screens) {
  assert.deepEqual(screens.filter(({ picture }) => picture !== screens[0].picture).map(({ at, picture }) => `${at} ${picture}`), []);
}

/** Leaves out Fix it, and the screens on which the timeline has the stage's place or shares it. */
const withBand = (screens) => screens.filter(({ isFixIt, hasStage }) => hasStage && !isFixIt);

test("at 1440×900, a screen has at most 50 words and 22 controls outside the picture, labels of 16 px, and the stage one size", async (t) => {
  const { screens, words, answered, controls, label } = await measureAll(t, { width: 1440, height: 900 });
  assertStill(withBand(screens));
  assert(words <= 50 && answered <= 60 && controls <= 22 && label >= 16);
});

test("presented at 1280×720, labels have 18 px", async (t) => {
  const { label } = await measureAll(t, { width: 1280, height: 720, path: "?present#playground/lock/redis" });
  assert(label >= 18);
});

test("at 390×664, labels have 12 px, and the picture has one size", async (t) => {
  const { screens, label } = await measureAll(t, { width: 390, height: 664, touch: true, isBilingual: true });
  assert(label >= 12);
  assertStill(screens.filter(({ hasTwoFigures }) => !hasTwoFigures)); // two maps or runs need more room than a stage
});

test("on a small laptop and in Chinese, nothing is sliced or out of sight, and the stage has one size", async (t) => {
  const { screens } = await measureAll(t, { width: 1366, height: 650, language: "zh", isBilingual: true });
  assertStill(withBand(screens));
});

test("the Playground opens with at most 125 words outside the picture, and its drafts with at most 110", async (t) => {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: "#playground" });
  for (const protocol of ["lock/redis", "commit/two-phase", "agree/raft", "wallet/two-refunds", "checkout/webhooks"]) {
    for (const [route, most] of [[`${protocol}/draft`, 110], [protocol, 125]]) {
      await page.evaluate((route) => (location.hash = `playground/${route}`), route);
      await page.locator(".playground").waitFor();
      const { words, controls } = await page.evaluate(density);
      t.diagnostic(`${route}: ${words} words, ${controls} controls`);
      assert(words <= most, route);
      assert.deepEqual(await page.evaluate(flaws), []);
    }
  }
  await close();
});
