// A class plays a lesson's goal: one phone is a real page, and the others send its requests.
import assert from "node:assert/strict";
import { test } from "node:test";
import { begin, catchUp, devices } from "./classroom.mjs";
import { ACTIVITIES, assertAccessible, expect, ignore } from "./harness.mjs";

const [WON, MISSED, CLOSED] = [204, 200, 409];
const statusIs = (trainer, text) => expect(trainer.locator(".class-goal")).toContainText(text);

/** Presents a screen of a lesson to one real phone. */
async function classAt(t, screen) {
  const open = await devices(t);
  let served = await begin();
  t.after(() => served.stop());
  const trainer = await open(served.trainer, 1280, 720);
  await trainer.getByRole("button", { name: "Begin" }).click();
  await trainer.evaluate((screen) => (location.hash = `teach/${screen}`), screen);
  const handIn = async (phone, move) => {
    const body = JSON.stringify({ device: `simulated${phone}`, drill: screen, solution: JSON.stringify(move) });
    return (await fetch(`${served.students}/solution`, { method: "POST", headers: { "Content-Type": "application/json" }, body })).status;
  };
  const whileDown = async (work) => {
    await served.stop();
    await work();
    served = await begin(served.port);
  };
  return { trainer, student: await open(served.students, 390, 664), handIn, whileDown };
}

async function moveSentBy(student, makeIt) {
  const [request] = await Promise.all([student.waitForRequest(/class\/solution$/), makeIt()]);
  return JSON.parse(request.postDataJSON().solution);
}

/** Lists the parts of a slide that would have to be scrolled. */
const overflowing = (trainer) =>
  trainer.locator("html, .story, .slide").evaluateAll((all) =>
    all.filter((part) => part.checkVisibility({ visibilityProperty: true }) && part.scrollHeight > part.clientHeight + 1).map((part) => part.className),
  );

test("30 phones place a crash, and the clicker shows their first tries, the window and a winning run", async (t) => {
  const { trainer, student, handIn, whileDown } = await classAt(t, "in-doubt-for-ever/votes/goal");
  await expect(student.locator("h1 + h2")).toContainText("Leave both banks waiting.");
  await student.getByRole("link", { name: "Make your move" }).click();
  await student.getByText("Each try is handed in.").waitFor();
  const crashAt = async (share) => {
    const ground = await student.locator(".hand-ground").boundingBox();
    const lane = await student.locator(".hand-ground text", { hasText: "coordinator" }).first().boundingBox();
    await student.mouse.click(ground.x + share * ground.width, lane.y + lane.height);
  };
  const { fault } = await moveSentBy(student, () => crashAt(0.85));
  await student.getByText("Your try is in.").waitFor();

  const steps = Array.from({ length: 29 }, (_, phone) => [1, 3, 5, 7, 9][phone % 5]);
  const crashAfter = (after) => ({ fault: { ...fault, after, target: "Lane", wait_us: 0 } });
  const answers = await Promise.all(steps.map((step, phone) => handIn(phone, crashAfter(step))));
  assert.deepEqual(answers, steps.map((step) => ([3, 5].includes(step) ? WON : MISSED)));
  await statusIs(trainer, "Tries: 30 · Wins: 12");
  await whileDown(async () => {
    await student.getByRole("button", { name: "Take “Crash”" }).click();
    await crashAt(0.42);
    await student.getByRole("button", { name: "Drop here" }).click();
    await student.getByText("Handing in your try").waitFor();
  });
  await student.getByText("Your win counts.").waitFor();
  await statusIs(trainer, "Tries: 31 · Wins: 13");
  const [marks, window] = [trainer.locator(".goal-try"), trainer.locator(".hand-ground .spot-pattern")];
  await expect(marks, "nobody can copy").toHaveCount(0);

  await trainer.keyboard.press("PageDown");
  await catchUp(student, trainer);
  assert.equal(await handIn(0, crashAfter(5)), CLOSED);
  await trainer.reload();
  await statusIs(trainer, "First tries: 12 of 30 won. In the end: 13 of 30.");
  assert.equal((await marks.allTextContents()).reduce((sum, count) => sum + Number(count || 1), 0), 30);
  await expect(window).toHaveCount(0);
  await assertAccessible(trainer, "the first tries");
  await trainer.keyboard.press("ArrowRight");
  await expect(window).not.toHaveCount(0);
  await trainer.keyboard.press("PageDown");
  await statusIs(trainer, "A winning run from the class.");
  await expect(trainer.locator(".goal.won")).toBeVisible();
  await expect(trainer.locator(".hand-ground"), "the timeline shows that run, too").toContainText("crashed");

  for (let back = 0; back < 3; back++) await trainer.keyboard.press("ArrowLeft");
  await expect(marks.or(window)).toHaveCount(0);
  await expect.poll(() => handIn(0, crashAfter(5))).toBe(WON);
  await statusIs(trainer, "Tries: 32 · Wins: 14");
  await trainer.keyboard.press("Escape");
  await trainer.getByRole("row", { name: /Leave both banks waiting.* 30 47$/ }).waitFor();
});

test("a class orders statements, and the projector lists its orders", async (t) => {
  const { trainer, student, handIn } = await classAt(t, "double-spend/first-read/goal");
  await student.getByRole("link", { name: "Make your move" }).click();
  await student.getByText("Each try is handed in.").waitFor();
  const turns = student.getByRole("button", { name: /run its next statement/ });
  const { order } = await moveSentBy(student, async () => {
    for (let turn = 0; await turns.count(); turn++) await turns.nth(turn % (await turns.count())).click();
  });
  await student.getByText("Your win counts.").waitFor();
  assert.equal(await handIn(0, { order: [order[1], order[0], ...order.slice(2)] }), WON);
  await statusIs(trainer, "Tries: 2 · Wins: 2");
  await trainer.keyboard.press("PageDown");
  await expect(trainer.locator(".class-orders")).toContainText("✓ 1 × app-a SELECT → app-b SELECT");
  await expect(trainer.locator(".class-orders")).toContainText("✓ 1 × app-b SELECT → app-a SELECT");
  assert.deepEqual(await overflowing(trainer), []);
  await trainer.keyboard.press("PageDown");
  await expect(trainer.locator(".goal-help")).toContainText("both servers must read");
  await trainer.keyboard.press("PageDown");
  await statusIs(trainer, "A winning run from the class.");
  await expect(trainer.locator(".goal.won")).toBeVisible();
});

test("“Two hours” runs by clicker in a class, and fits its time and the screen", async (t) => {
  const open = await devices(t);
  const served = await begin();
  t.after(() => served.stop());
  const trainer = await open(served.trainer, 1280, 720);
  await trainer.getByRole("button", { name: "Two hours" }).click();
  const agenda = await trainer.locator(".slide .agenda").innerText();
  const tooHigh = [];
  let goalSlides = 0;
  for (let presses = 0; !(await trainer.getByRole("heading", { name: "One task each for tomorrow" }).isVisible()); presses++) {
    assert(presses < 140, "the course does not end");
    await trainer.keyboard.press("PageDown");
    goalSlides += await trainer.locator(".class-goal").count();
    tooHigh.push(...(await overflowing(trainer)).map((part) => `${new URL(trainer.url()).hash} ${part}`));
  }
  assert.deepEqual(tooHigh, []);
  assert.equal(goalSlides, 3 * 4);
  assert.match(agenda, /1:(4\d|5[0-5])\s+One task each/, "the last five minutes begin in time");
});

test("while a goal loads, the phone says so, and offers no way out of it", async (t) => {
  const { student } = await classAt(t, "in-doubt-for-ever/votes/goal");
  const address = await student.getByRole("link", { name: "Make your move" }).evaluate((link) => link.href);
  ignore(student, ...ACTIVITIES);
  await student.route(/\.wasm$/, () => {});
  await student.goto(address, { waitUntil: "commit" });
  await expect(student.locator(".strip[inert]")).toHaveText("Loading the exercise…");
});
