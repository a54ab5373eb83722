// A class votes: a trainer at the projector and three phones, one of which sleeps, one is reloaded, and the server is
// started anew in the middle.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { begin, catchUp, setLockExercise } from "./classroom.mjs";
import { assertAccessible, expect, launch } from "./harness.mjs";

let browser;
before(async () => (browser = await launch()));
after(() => browser?.close());

async function open(address, { locale = "en-US", prepare = () => {}, ...more } = {}) {
  const context = await browser.newContext({ locale, reducedMotion: "reduce", serviceWorkers: "block", ...more });
  await context.addInitScript(prepare);
  const page = await context.newPage();
  await page.goto(address);
  return page;
}

const phone = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };
const deny = () => Object.defineProperty(window, "localStorage", { get: () => { throw new Error("denied"); } });

const [BEFORE, AFTER] = ["One right before the check", "One right after the check"];

test("journey: the class votes, the votes stand there, the run answers", async () => {
  let served = await begin();
  try {
    const trainer = await open(served.trainer, { viewport: { width: 1920, height: 1080 } });
    assert(!trainer.url().includes("#"), "the projector shows the address");
    await trainer.getByText(served.students).first().waitFor();
    await trainer.getByText("Only this computer can open this address.").waitFor();
    await assertAccessible(trainer, "the invitation");

    const phones = [
      await open(served.students, phone),
      await open(served.students, { ...phone, locale: "zh-CN" }),
      await open(served.students, { ...phone, prepare: deny }),
    ];
    await trainer.getByText("Phones here: 3").waitFor();
    const press = (key) => trainer.keyboard.press(key);
    await press("PageDown"); // the invitation closes
    await trainer.getByRole("dialog").waitFor({ state: "detached" });
    for (let screen = 1; screen <= 6; screen++) await press("PageDown");
    await trainer.getByText("Votes: 0. Phones: 3.").waitFor();

    const choose = async (page, choice) => {
      const counted = page.waitForResponse(/class\/vote$/);
      await page.getByRole("button", { name: choice, exact: true }).click();
      await counted;
    };
    await choose(phones[0], BEFORE);
    await choose(phones[0], AFTER); // the last one counts
    await choose(phones[1], "检查后暂停");
    await choose(phones[2], BEFORE);
    await trainer.getByText("Votes: 3. Phones: 3.").waitFor();
    await catchUp(phones[1], trainer);
    await expect(phones[1].locator("progress"), "nobody sees what the others say").toHaveCount(0);
    for (const page of phones) await assertAccessible(page, "a phone that votes");

    // One sleeps, one is reloaded, the trainer too; then the server begins a new class, and forgets all of it.
    const asleep = await phones[2].context().newCDPSession(phones[2]);
    await asleep.send("Page.setWebLifecycleState", { state: "frozen" });
    await phones[2].context().setOffline(true); // a frozen page of a headless browser still asks
    await phones[0].reload();
    await phones[0].locator("[aria-pressed=true]", { hasText: AFTER }).waitFor();
    await served.stop();
    served = await begin(served.port, "--new-class");
    await trainer.getByText("The server has started a new class").waitFor();
    await trainer.goto(served.trainer); // in the same tab: only what stands after # is new
    await trainer.getByRole("button", { name: "Begin" }).click(); // the question is still open behind the invitation
    await trainer.getByText("Votes: 2. Phones: 2.").waitFor(); // the phones have voted again by themselves
    await phones[2].context().setOffline(false);
    await asleep.send("Page.setWebLifecycleState", { state: "active" });
    await trainer.getByText("Votes: 3. Phones: 3.").waitFor();

    await press("PageDown");
    await trainer.locator(".choices progress").first().waitFor();
    await phones[0].getByText(`You said: ${AFTER}`).waitFor();
    await catchUp(phones[0], trainer);
    await expect(phones[0].locator(".right"), "the run has not answered yet").toHaveCount(0);
    await press("PageUp"); // opened again
    await choose(phones[2], AFTER);
    await trainer.getByText("Votes: 3. Phones: 3.").waitFor();
    await press("PageDown");
    await press("PageDown");
    await trainer.getByText("3 of 3 were right. The answer:").waitFor();
    await phones[0].getByText(`Right: ${AFTER}`).waitFor();
    await phones[1].getByText("答对了：检查后暂停").waitFor();
    for (const page of [trainer, ...phones]) await assertAccessible(page, "the answer");
  } finally {
    await served.stop();
  }
});

test("without phones, hands are counted, and the run answers them, too", async () => {
  const served = await begin();
  try {
    const trainer = await open(`${new URL(served.trainer).origin}/?present`, { viewport: { width: 1280, height: 720 } });
    for (let screen = 1; screen <= 6; screen++) await trainer.keyboard.press("PageDown");
    await trainer.keyboard.press("h");
    await trainer.getByLabel(`Hands: ${AFTER}`).fill("7");
    await trainer.getByLabel(`Hands: ${BEFORE}`, { exact: true }).fill("10");
    await assertAccessible(trainer, "counting hands");
    await trainer.keyboard.press("PageDown"); // also from a number field
    await trainer.locator(".choices b", { hasText: "10" }).waitFor();
    await trainer.keyboard.press("PageDown");
    await trainer.getByText("7 of 17 were right. The answer:").waitFor();
  } finally {
    await served.stop();
  }
});

test("the speaker has the notes and the answer in a window of their own, whose keys count, too", async () => {
  const served = await begin();
  try {
    const trainer = await open(`${new URL(served.trainer).origin}/?present`, { viewport: { width: 1920, height: 1080 } });
    const [notes] = await Promise.all([trainer.context().waitForEvent("page"), trainer.keyboard.press("v")]);
    await notes.getByRole("heading", { name: "The opening" }).waitFor();
    for (let part = 1; part <= 5; part++) {
      await notes.keyboard.press("ArrowRight");
      await notes.getByRole("heading", { name: `Part ${part} of 9` }).waitFor();
    }
    await notes.getByRole("heading", { name: "The run will answer" }).waitFor();
    await notes.getByText(AFTER, { exact: true }).waitFor();
    await notes.keyboard.press("PageDown");
    await trainer.locator(".question").waitFor();
    await expect(trainer.getByText("The run will answer")).toHaveCount(0);
    await assertAccessible(notes, "the notes");
    await trainer.reload();
    await trainer.locator(".question").waitFor();
    await notes.getByRole("button", { name: "Previous" }).click();
    await trainer.locator(".question").waitFor({ state: "detached" });
    await notes.getByRole("button", { name: "Previous" }).click();
    await notes.getByRole("heading", { name: "Part 4 of 9" }).waitFor();
  } finally {
    await served.stop();
  }
});

test("who tries the run alone is called back to vote, and no phone comes in when the class is closed", async () => {
  const served = await begin();
  try {
    const trainer = await open(served.trainer, { viewport: { width: 1280, height: 720 } });
    const student = await open(served.students, phone);
    await trainer.getByText("Phones here: 1").waitFor();
    await trainer.getByLabel("Let no more phones in").check();
    await trainer.keyboard.press("PageDown"); // the invitation closes, wherever the focus is
    await trainer.getByRole("dialog").waitFor({ state: "detached" });
    await trainer.keyboard.press("PageDown");
    await student.getByRole("link", { name: "Try this run yourself" }).click();
    await student.locator("#page:not(.skeleton)").waitFor();
    await catchUp(student, trainer);
    await expect(student.locator(".strip")).toBeHidden();
    const late = await open(served.students, phone);
    await late.getByText("This class has no room for another phone").waitFor();
    for (let screen = 2; screen <= 6; screen++) await trainer.keyboard.press("PageDown");
    await student.getByRole("link", { name: "The class is voting" }).click();
    await student.getByRole("button", { name: BEFORE, exact: true }).click();
    await trainer.getByText("Votes: 1. Phones: 1.").waitFor();
  } finally {
    await served.stop();
  }
});

test("news from the server takes neither a press nor the focus from a choice", async (t) => {
  const served = await begin();
  t.after(() => served.stop());
  const trainer = await open(served.trainer);
  await trainer.getByRole("button", { name: "Begin" }).click();
  await trainer.evaluate(() => (location.hash = "teach/the-lock-that-expired/fix"));
  await trainer.getByRole("button", { name: /hands/i }).click();
  const student = await open(served.students);
  const countHands = async (hands) => {
    const asksAgain = student.waitForRequest(/class\/now/); // after it has drawn the news
    await trainer.getByLabel(/^Hands: .*lease longer/).fill(hands);
    await asksAgain;
  };

  await student.getByRole("button", { name: /lease longer/ }).hover();
  await student.mouse.down();
  await countHands("2");
  await student.mouse.up();
  await trainer.getByText("Votes: 3. Phones: 1.").waitFor();
  await countHands("5");
  await expect(student.locator(":focus")).toHaveText(/lease longer/, { useInnerText: true });
});

test("hands and phones vote on the fixes, the search attacks the winner, and then all hear the answers", async () => {
  const served = await begin();
  try {
    const trainer = await open(served.trainer, { viewport: { width: 1280, height: 720 } });
    await trainer.getByRole("button", { name: "Begin" }).click();
    await trainer.evaluate(() => (location.hash = "teach/the-lock-that-expired/fix"));
    const press = (key) => trainer.keyboard.press(key);
    const [notes] = await Promise.all([trainer.context().waitForEvent("page"), press("v")]);
    await notes.getByText(/^Breaks on another run\./).first().waitFor();

    const [wrong, right] = [await open(served.students, phone), await open(served.students, { ...phone, locale: "zh-CN" })];
    await wrong.getByRole("button", { name: /lease longer.*ex=60/ }).click();
    await right.getByRole("button", { name: /幂等键/ }).click();
    await press("h");
    await trainer.getByLabel(/^Hands: .*lease longer/).fill("2");
    await trainer.getByText("Votes: 4. Phones: 2.").waitFor();
    await notes.getByText(/lease longer.*: 3$/).waitFor();
    for (const page of [trainer, wrong]) await assertAccessible(page, "voting on the fixes");
    await press("PageDown");
    await trainer.locator(".fix-votes b", { hasText: "3" }).waitFor();

    await press("PageDown");
    await trainer.locator(".fix.chosen", { hasText: "lease longer" }).getByText("Breaks on another run").waitFor();
    await trainer.locator(".headline", { hasText: "charged twice" }).waitFor();
    await catchUp(wrong, trainer);
    await expect(wrong.locator(".right"), "the other fixes are still to come").toHaveCount(0);

    for (let presses = 0; !(await trainer.locator("[data-phase=answered]").isVisible()); presses++) {
      assert(presses < 8, "the answers do not come");
      await trainer.locator(".chosen [data-grade]").waitFor();
      await press("PageDown");
    }
    await wrong.getByText("Your score: 0 of 1 right.").waitFor();
    await right.getByText("答对了：").waitFor();
    await assertAccessible(trainer, "all answers");
    await trainer.getByRole("button", { name: "Exit" }).click();
    await trainer.getByRole("row", { name: /Which fix do you trust\?.* 4 25/ }).waitFor();
  } finally {
    await served.stop();
  }
});

test("going back keeps the vote of a phone that has left, and asking again keeps the earlier row", async (t) => {
  const served = await begin();
  t.after(() => served.stop());
  const trainer = await open(served.trainer, { viewport: { width: 1280, height: 720 } });
  await trainer.getByRole("button", { name: "Begin" }).click();
  await trainer.evaluate(() => (location.hash = "teach/double-spend/fix"));
  const [stays, leaves] = [await open(served.students, phone), await open(served.students, phone)];
  for (const page of [stays, leaves]) await page.getByRole("button", { name: /version column/ }).click();
  await trainer.getByText("Votes: 2.").waitFor();
  await leaves.close();
  await trainer.keyboard.press("PageUp");
  await stays.getByRole("button", { name: /version column/ }).waitFor({ state: "detached" });
  await trainer.keyboard.press("PageDown");
  await stays.locator("[aria-pressed=true]", { hasText: "version column" }).waitFor();
  await trainer.getByText("Votes: 2.").waitFor();

  await trainer.getByRole("button", { name: "Ask again" }).click();
  await stays.locator("[aria-pressed=true]").waitFor({ state: "detached" });
  await stays.getByRole("button", { name: /mutex/ }).click();
  await trainer.getByText("Votes: 1.").waitFor();
  await trainer.getByRole("button", { name: "Exit" }).click();
  await trainer.getByRole("row", { name: /Which fix do you trust\?.* 2 100/ }).waitFor();
  await trainer.getByRole("row", { name: /Which fix do you trust\? \(vote 2\).* 1 0/ }).waitFor();
});

test("a trainer's second browser joins the class at its exercise, and the first follows it", async (t) => {
  const served = await begin();
  t.after(() => served.stop());
  const projector = { viewport: { width: 1280, height: 720 } };
  const first = await open(served.trainer, projector);
  await setLockExercise(first);
  const student = await open(served.students, phone);
  await student.getByRole("link", { name: "Do it in the simulator" }).click();
  await first.getByText("1 begun · 0 solved").waitFor();

  const second = await open(served.trainer, projector);
  for (const trainer of [second, first]) await trainer.getByText("1 begun · 0 solved").waitFor();
  await second.keyboard.press("PageUp");
  await first.getByText("1 begun · 0 solved").waitFor({ state: "detached" });
  await first.keyboard.press("PageDown");
  await second.getByText("1 begun · 0 solved").waitFor();
});
