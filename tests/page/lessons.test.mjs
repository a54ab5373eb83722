// The first lessons from start to end, by keyboard alone and by touch alone; then the others.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, expect, start } from "./harness.mjs";
import { BEGIN, headline, headlineIs, isAtInterlude, tabTo, turnTo } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const ONCE = "Order 42 charged once";
const TWICE = "Order 42 charged twice";
const CREDITED = "Top-up 1 credited; Top-up 2 credited; Top-up 3 credited";
const paid = /Order 42 charged once[^]*alice\s*400\.00/;
const chargedTwice = { mistake: TWICE, sides: [/Order 42 charged twice[^]*alice\s*300\.00/, paid] };
const notPaid = {
  mistake: "Order 42 not charged yet",
  sides: [/Order 42 given up, not charged[^]*alice\s*500\.00/, paid],
};

// What is said of the money when the mistake is made, and how both runs end: the cured one with an order
// that is charged once, if nothing else is said.
const lessons = [
  { title: "The lock that expired", ...chargedTwice },
  { title: "Whose lock did you delete?", ...chargedTwice },
];
const further = [
  { title: "SETNX, then the lights went out", ...notPaid },
  { title: "A row, a file, and an owner who died", ...notPaid },
  {
    title: "Two locks, opposite order",
    mistake: ONCE,
    sides: [/Order 42 given up, yet charged[^]*alice\s*400\.00/, paid],
  },
  { title: "The ephemeral node and the sleeping client", ...chargedTwice },
  { title: "The herd", mistake: ONCE, sides: [/charged once[^]*messages\s+170/, /charged once[^]*messages\s+114/] },
  {
    title: "The coordinator who never came back",
    mistake: "Transfer 7 blocked: waiting for a decision",
    cured: "Transfer 7 done",
    sides: [/blocked[^]*alice\s*1000\.00/, /Transfer 7 done[^]*alice\s*900\.00/],
  },
  {
    title: "Forget nothing you promised",
    mistake: "Transfer 7 half done; 100.00 vanished",
    cured: "Transfer 7 done",
    sides: [/100\.00 vanished[^]*bob\s*0\.00/, /Transfer 7 done[^]*bob\s*100\.00/],
  },
  {
    title: "Undoing a payment",
    mistake: "Transfer 7 half done so far",
    cured: "Transfer 7 aborted",
    sides: [/overdrawn[^]*bob\s*-100\.00/, /aborted[^]*bob\s*0\.00/],
  },
  {
    title: "Did the charge go through?",
    mistake: "Transfer 7 debited twice; 100.00 vanished",
    cured: "Transfer 7 done",
    sides: [/debited twice[^]*alice\s*800\.00/, /Transfer 7 done[^]*alice\s*900\.00/],
  },
  {
    title: "The Try that came late",
    mistake: "A bank is left waiting",
    cured: "Transfer 7 aborted",
    sides: [/bank is left waiting[^]*alice\s*1000\.00/, /aborted[^]*alice\s*1000\.00/],
  },
  {
    title: "Nobody waits: Paxos Commit",
    mistake: "Transfer 7 blocked: waiting for a decision",
    cured: "Transfer 7 done",
    sides: [/blocked[^]*bob\s*0\.00/, /Transfer 7 done[^]*bob\s*100\.00/],
  },
  {
    title: "The task that died with its worker",
    mistake: "Top-up 1 lost",
    cured: CREDITED,
    sides: [/Top-up 1 lost[^]*alice\s*0\.00/, /credited[^]*alice\s*100\.00/],
  },
  {
    title: "Slow is not dead",
    mistake: "Top-up 1 credited twice",
    cured: CREDITED,
    sides: [/credited twice[^]*alice\s*200\.00/, /credited[^]*alice\s*100\.00/],
  },
  {
    title: "An hour ahead",
    mistake: "Top-up 1 credited twice",
    cured: "Top-up 1 credited",
    sides: [/credited twice[^]*alice\s*200\.00/, /credited[^]*alice\s*100\.00/],
  },
  {
    title: "The job and the money in one transaction",
    mistake: "Top-up 2 credited twice",
    cured: CREDITED,
    sides: [/credited twice[^]*bob\s*200\.00/, /credited[^]*bob\s*100\.00/],
  },
];

/** Without a mouse: Tab, Enter, and the page's own keys. */
const keyboard = (page) => ({
  press: async (target) => {
    await tabTo(page, target);
    await page.keyboard.press("Enter");
  },
  next: () => page.keyboard.press("n"),
  previous: () => page.keyboard.press("p"),
});

/** The same, without the way there by Tab. */
const quick = (page) => ({ ...keyboard(page), press: (target) => target.press("Enter") });

/** On a phone: taps, and nothing else. */
function touch(page) {
  let last = 0;
  const tap = async (target, keepsAway) => {
    const { x, width, height } = await target.boundingBox();
    const farEnd = last > x + width / 2 ? 4 : width - 4;
    const position = { x: keepsAway ? farEnd : width / 2, y: height / 2 };
    last = x + position.x;
    await target.tap({ position });
  };
  // Near the last tap, these buttons would take a tap for the second half of a double tap.
  return {
    press: (target) => tap(target, false),
    next: () => tap(page.locator(".lesson-nav .primary"), true),
    previous: () => tap(page.getByRole("button", { name: "Previous", exact: true }), true),
  };
}

const beat = (page) => page.locator(".lesson .dots").getAttribute("aria-label");
const beatIs = (page, number) => page.locator(`.lesson .dots[aria-label^="${number} of "]`).waitFor();
/** On a phone, a question takes the room of the buttons. */
const standsStill = (page) =>
  page.getByRole("button", { name: "Play", exact: true, includeHidden: true }).waitFor({ state: "attached" });

const fixIt = (page) => page.locator(".fix-it");

/** Leaves Fix it and the interludes, if the lesson is there. */
async function pass(page, press) {
  while ((await fixIt(page).count()) || (await isAtInterlude(page))) await press();
}

/** On to the next beat, to the end of its way. */
async function onward(page, hands, number) {
  await turnTo(page, number, hands.next);
  await standsStill(page);
}

/** Finds a lesson on the map: the first of that name. */
const listed = (page, title) => page.locator(".map-row").filter({ hasText: title }).first();

/** Opens the map, with every fold. */
async function openList(page, hands) {
  await hands.press(page.locator('.places a[href="#learn"]'));
  await page.locator(".map-chapters").waitFor();
  await page.locator(".map-fold").evaluateAll((all) => all.forEach((fold) => (fold.open = true)));
}

async function open(page, hands, { title }) {
  if ((await page.locator("#lesson-title").innerText()) !== title) {
    await openList(page, hands);
    await hands.press(listed(page, title));
    await page.locator("main.home").waitFor({ state: "detached" });
  }
  await page.getByRole("heading", { name: title, level: 2 }).waitFor();
  const begin = page.getByRole("button", { name: BEGIN });
  if (await begin.isVisible()) await hands.press(begin);
}

async function takeLesson(page, hands, story) {
  await beatIs(page, 1);
  await pass(page, hands.next);
  const count = Number((await beat(page)).split(" ").at(-1));

  // Forwards: every question is answered, and every answer is seen.
  const headlines = [await headline(page).innerText()];
  let asked = 0;
  for (let number = 2; number <= count; number++) {
    const choices = page.locator(".question .choices button");
    const further = choices.first().or(page.locator(`.lesson .dots[aria-label^="${number} of "]`));
    await hands.next();
    await pass(page, hands.next);
    await further.waitFor();
    if ((await choices.count()) > 0) {
      await expect(page.locator(".revealed"), "a question has its own screen").toHaveCount(0);
      asked++;
      await expect.poll(() => choices.count(), "a question has a choice").toBeGreaterThanOrEqual(2);
      const choice = await choices.first().innerText();
      await hands.press(choices.first());
      await beatIs(page, number);
      await standsStill(page);
      const revealed = await page.locator(".revealed").innerText();
      assert.match(revealed, /^.+\s*(Right:|Not quite. The answer:) /, "the truth is told");
      if (revealed.includes("Not quite")) assert(revealed.includes(`You said: ${choice}.`), revealed);
      await pass(page, hands.next);
    }
    await standsStill(page);
    headlines.push(await headline(page).innerText());
  }
  assert(asked >= 1, `${asked} questions`);

  // The mistake was made on the way, and the cure has cured it: both ledgers stand side by side.
  assert(headlines.some((one) => one.startsWith(story.mistake)), headlines.join("\n"));
  assert.equal(headlines.at(-1), story.cured ?? ONCE);
  const sides = page.locator(".comparison > div");
  await expect(sides).toHaveCount(2);
  for (const [nth, side] of story.sides.entries()) await expect(sides.nth(nth)).toHaveText(side, { useInnerText: page.viewportSize().width >= 700 });
  await page.getByRole("button", { name: "Next lesson" }).or(page.getByRole("button", { name: "Next", exact: true, disabled: true })).waitFor();
  return headlines;
}

/** Back to the start, beat by beat, and forwards again: the same run. */
async function takeItAgain(page, hands, headlines) {
  const count = headlines.length;
  for (let number = count - 1; number >= 1; number--) {
    await hands.previous();
    await pass(page, hands.previous);
    await beatIs(page, number);
    await headlineIs(page, headlines[number - 1]);
  }
  await expect(page.getByRole("button", { name: "Previous", exact: true })).toBeDisabled();
  for (let number = 2; number <= count; number++) {
    await onward(page, hands, number);
    await headlineIs(page, headlines[number - 1]);
  }
}

test(`journey: ${lessons[0].title}: by keyboard alone`, async () => {
  const { page, close } = await site.open();
  // Watched, but fast.
  await tabTo(page, page.getByLabel("Speed"));
  await page.keyboard.press("8");
  const hands = keyboard(page);
  await open(page, hands, lessons[0]);
  await takeItAgain(page, hands, await takeLesson(page, hands, lessons[0]));
  await close();
});

test(`${lessons[1].title}: by touch alone, on a phone`, async () => {
  // Without motion: nothing is waited for, and a lesson opens still, on its first beat.
  const phone = { width: 390, height: 844, touch: true, reducedMotion: "reduce" };
  const { page, close } = await site.open(phone);
  const hands = touch(page);
  await open(page, hands, lessons[1]);
  await takeItAgain(page, hands, await takeLesson(page, hands, lessons[1]));
  await close();
});

test("every other lesson, one after the other", async (t) => {
  const { page, close } = await site.open({ reducedMotion: "reduce" });
  const hands = quick(page);
  await openList(page, hands);
  await assertAccessible(page, "every lesson, and the recipes as published");
  await page.goBack();
  for (const story of further) {
    await t.test(story.title, async () => {
      await open(page, hands, story);
      await takeLesson(page, hands, story);
    });
  }
  // A reload comes back to where it was.
  const { title, cured } = further.at(-1);
  await page.reload();
  await page.getByRole("heading", { name: title, level: 2 }).waitFor();
  await headlineIs(page, cured ?? ONCE);
  await close();
});

test("a held button keeps the worker paused while its lease drains, and to let go early wakes it", async () => {
  const { page, close } = await site.open({ path: "#learn/the-lock-that-expired/lease", first: true });
  const hold = async () => {
    await page.locator(".move.held").hover();
    await page.mouse.down();
    await page.getByText("Keep holding").waitFor();
  };
  await hold();
  await page.waitForFunction(() => document.querySelector(".move progress").value >= 2);
  await page.mouse.up();
  await page.getByText("The right fault, but too short.").waitFor();
  await page.getByRole("button", { name: "Try again" }).click();
  await hold();
  await page.waitForURL(/expiry$/);
  await page.mouse.up();
  await page.getByText("A garbage collection outlasts the lease").waitFor();
  await close();
});

test("a lease is dragged until Alice pays twice, and its slider stays under the pointer", async () => {
  const { page, close } = await site.open({ path: "#learn/how-a-redis-lock-works/too-short", first: true });
  const slider = page.getByRole("slider", { name: /^Drag the lease/ });
  const place = await slider.boundingBox();
  await slider.hover();
  await page.mouse.down();
  await page.mouse.move(place.x + place.width / 10, place.y + place.height / 2, { steps: 8 });
  await page.mouse.up();
  await headlineIs(page, TWICE);
  assert.deepEqual(await slider.boundingBox(), place);
  await assertAccessible(page, "a dragged lease");
  await page.keyboard.press("End");
  await headlineIs(page, ONCE);
  await close();
});

test("a lesson ends with before and after", async () => {
  const { page, close } = await site.open({ path: "#learn/in-doubt-for-ever/advice", first: true, reducedMotion: "reduce" });
  await expect(page.locator(".comparison .close-up")).toHaveCount(2);
  await assertAccessible(page, "a lesson’s end");
  await close();
});

test("an introduction ends on its figure, and its challenge ticks itself off in the Playground", async () => {
  const { page, close } = await site.open({ path: "#learn/how-two-phase-commit-works/summary", first: true, reducedMotion: "reduce" });
  const press = (name) => page.getByRole("button", { name }).click();
  await expect(page.locator(".diagram .diagram-wire")).toHaveCount(10);
  await assertAccessible(page, "an introduction’s end");
  await page.locator(".lesson [name=more]").click();
  await press(/^Challenge: Keep both accounts locked/);
  await expect(page.locator(".faults li")).toHaveCount(0);
  await press("Show a solution");
  await page.locator(".tries .done", { hasText: "Keep both accounts locked" }).waitFor();
  await close();
});
