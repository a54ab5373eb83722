// Small screens and keys: what matters is named and in sight, and the focus is on the next thing to do.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { assertAccessible, expect, installClock, root, showTools, start } from "./harness.mjs";
import { BEGIN, focusIs, runScript } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 844, touch: true };

/** The setup and the faults of a lesson, without its texts. */
const bareRun = (script) => readFileSync(join(root, `crates/lessons/src/scripts/${script}.script`), "utf8").split("\ncure ")[0].match(/^(run|set|seed|at|when|play|crash|cut|heal|restart|drop) .*/gm).join("\n");
const button = (page, name) => page.getByRole("button", { name, exact: true });
const onStage = (page, name) => page.locator(".stage-drawing").getByRole("button", { name });
const follow = (page, link) => page.evaluate((link) => (location.hash = link), link);
const assertInSight = (target) => expect.poll(() => target.evaluate((element) => window.isInSight(element)), `${target}`).toBe(true);

/** Runs in the page: an element is in sight if nothing covers or clips its edges. */
function defineSight() {
  window.isInSight = (element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return [left + 8, right - 8].every((x) => [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(x, y))));
  };
}

const open = (how) => site.open({ reducedMotion: "reduce", first: true, prepare: (context) => context.addInitScript(defineSight), ...how });

for (const [name, screen] of Object.entries({ "a small laptop": LAPTOP, "a phone": PHONE })) {
  test(`on ${name}, the strip names the fault and the damage, and has no lanes`, async () => {
    const { page, close } = await open(screen);
    const names = (text) => page.locator(".diagram-strip text", { hasText: text }).waitFor();
    for (const [script, ...texts] of [
      ["020-the-lock-that-expired", "worker-a: pause", "order charged twice"],
      ["090-in-doubt-for-ever", "coordinator: crash"],
      ["130-three-phases-and-a-partition", "partition"],
    ]) {
      await (await runScript(page, bareRun(script))).waitFor({ state: "detached" });
      await page.keyboard.press("End");
      for (const text of texts) await names(text);
    }
    await expect(page.locator(".diagram-lane")).toHaveCount(0);
    await close();
  });

  test(`on ${name}, "for ever" has no tick, and leaves the clock and the choice of picture in sight`, async () => {
    const { page, close } = await open(screen);
    const heartbeats = "run agree/raft\nat 0s submit deposit 1\nplay 4 steps\n";
    await (await runScript(page, heartbeats)).waitFor({ state: "detached" });
    await page.keyboard.press("End");
    await page.locator(".toast.endless", { hasText: "for ever" }).waitFor();
    for (const part of [".clock", ".views", ".diagram-strip", ".headline"]) await assertInSight(page.locator(part));
    await close();
  });
}

test("on a phone, each icon of the bar has a word, and the Playground’s hint and questions come into sight", async () => {
  const { page, close } = await open(PHONE);
  const tools = page.locator(".tools button");
  const word = (tool) => tool.querySelector(".long")?.innerText ?? JSON.parse(getComputedStyle(tool, "::after").content);
  const words = await Promise.all((await tools.all()).map((tool) => tool.evaluate(word)));
  assert.deepEqual(words, ["Share", "简体中文", "Colours", "Help"]);
  await expect(page.locator(".places a")).toHaveText(["Learn", "Playground", "Your code", "Teach"], { useInnerText: true });
  await assertInSight(tools.last());
  await button(page, "Break it yourself").tap();
  await expect(page.locator(".stage-drawing").getByText("tap or drag")).toBeInViewport({ ratio: 1 });
  for (const question of await page.locator(".questions button").all()) await assertInSight(question);
  await showTools(page);
  await assertInSight(page.getByRole("tab", { name: "Script" }));
  await close();
});

test("on a phone, a hint that opens just above the bar comes into sight with Show me", async () => {
  const { page, close } = await open({ ...PHONE, height: 664, path: "#playground/agree/raft/draft" });
  // Playwright's own tap would scroll first.
  await button(page, "Hint").evaluate((hint) => {
    scrollBy(0, hint.getBoundingClientRect().bottom - document.querySelector(".controls").getBoundingClientRect().top);
    hint.click();
  });
  await assertInSight(button(page, "Show me"));
  await close();
});

test("on a phone, an exercise has Drop here in sight", async () => {
  const { page, close } = await open({ ...PHONE, height: 664, path: "#learn/review-locks/break" });
  await page.evaluate(() => document.body.classList.add("in-exercise"));
  await button(page, "Take “Lose”").tap();
  await expect(button(page, "Drop here")).toBeInViewport({ ratio: 1 });
  await close();
});

test("on a phone, a long text leaves Code and Timeline in sight, and Inspect brings the tools there", async () => {
  const { page, close } = await open({ ...PHONE, height: 664, path: "#learn/double-spend/damage" });
  await button(page, "More").tap();
  for (const name of ["Code", "Timeline"]) await assertInSight(button(page, name));
  await showTools(page);
  await assertInSight(button(page, "All settings"));
  await close();
});

test("on a phone, Code and Timeline take turns in the stage’s place", async () => {
  const { page, close } = await open({ ...PHONE, height: 664, path: "#learn/the-lock-that-expired/damage" });
  for (const [name, pane] of [["Code", ".blamed .code-text > code"], ["Timeline", ".diagram-head"], ["Code", ".blamed .code-text > code"]]) {
    await button(page, name).tap();
    await assertInSight(page.locator(pane).first());
    await expect(page.locator(".views [aria-pressed=true]:not([name=stage])")).toHaveText([name]);
  }
  await close();
});

test("on a phone, the next lesson begins on the stage, though the last one ended in the code", async () => {
  const { page, close } = await open({ ...PHONE, height: 664, path: "#learn/double-spend/advice" });
  await button(page, "Code").tap();
  await button(page, "Next lesson").tap();
  await expect(button(page, "Code")).toHaveAttribute("aria-pressed", "false");
  await expect(onStage(page, /^database/)).toBeVisible();
  await close();
});

test("Enter and a digit lead through a lesson", async () => {
  const { page, close } = await open(LAPTOP);
  await expect(page.locator(":focus"), "the first screen takes no focus").toHaveCount(0);
  await button(page, BEGIN).press("Enter");
  await focusIs(button(page, "Send Alice’s order"));
  await page.keyboard.press("2");
  await page.keyboard.press("Enter");
  await page.getByRole("img", { name: "2 of 9" }).waitFor();

  await follow(page, "learn/the-lock-that-expired/wakes");
  await page.getByRole("img", { name: "5 of 9" }).waitFor();
  await page.keyboard.press("Enter");
  await focusIs(page.locator(".question"));
  await assertAccessible(page, "a question");
  const first = await page.locator(".choices button").first().innerText();
  // Neither a further Enter nor a digit without an answer chooses one.
  for (const key of ["Enter", "9", "1"]) await page.keyboard.press(key);
  await page.getByText(first === "One right after the check" ? "Right:" : `You said: ${first}`).waitFor();
  await page.getByRole("img", { name: "6 of 9" }).waitFor();
  await focusIs(button(page, "Next"));
  await close();
});

for (const [lesson, partBefore, target, tool, reducedMotion = "reduce"] of [
  ["setnx-then-the-lights-went-out", "fix", /^worker-a/, /^Crash/, "no-preference"],
  ["shipped-twice", "fix", /^Envelope from shop-b to provider/, "Lose"],
  ["double-spend", "fix", /^Let app-. run/],
]) {
  test(`"Your turn" puts the focus on what it names, and then back on the lesson: ${lesson}`, async () => {
    const { page, close } = await open({ ...LAPTOP, reducedMotion, path: `#learn/${lesson}/${partBefore}` });
    await page.locator(".lesson-nav .primary").press("Enter");
    await focusIs(onStage(page, target));
    await page.keyboard.press("Enter");
    if (tool) await page.locator(".fault-menu").getByRole("button", { name: tool }).first().press("Enter");
    await page.locator(".lesson [data-next]:focus").waitFor();
    await close();
  });
}

test("on a phone, a wrong try is explained and can be made again, also by keyboard", async () => {
  const { page, close } = await open({ ...PHONE, path: "#learn/the-lock-that-expired/lease" });
  const tool = (name) => page.locator(".fault-menu").getByRole("button", { name, exact: true });
  await onStage(page, /^worker-a/).tap();
  await tool("Crash").tap();
  await page.locator(".tried", { hasText: /does not cause this lesson’s problem.*deletes the lock.*charged once/ }).waitFor();
  await assertInSight(button(page, "Try again"));
  await assertAccessible(page, "a wrong try");
  await focusIs(button(page, "Try again"));
  await page.keyboard.press("Enter");
  await focusIs(page.locator(".move.held"));
  await page.keyboard.press("Enter");
  await page.getByRole("img", { name: /^3 of / }).waitFor();
  await close();
});

test("Space still plays after the page has moved the focus for a mouse", async () => {
  const { page, close } = await open({ ...LAPTOP, prepare: installClock });
  await button(page, BEGIN).click();
  await focusIs(button(page, "Send Alice’s order"));
  await page.keyboard.press("Space");
  await button(page, "Stop playing").waitFor();
  await close();
});

test("an envelope says that it can be tapped or dragged, until one was", async () => {
  const { page, close } = await open({ ...PHONE, path: "#playground/lock/redis" });
  const hint = page.locator(".stage-drawing").getByText("tap or drag");
  await hint.waitFor();
  await onStage(page, /^Envelope/).tap();
  await page.locator(".fault-menu").waitFor();
  await page.keyboard.press("Escape");
  await hint.waitFor({ state: "detached" });
  await close();
});

test("on a phone, How it works opens with its title, and ends in the Playground", async () => {
  const { page, close } = await open({ ...PHONE, path: "#learn/how-sagas-and-tcc-work" });
  await assertInSight(page.getByRole("heading", { name: "How sagas and TCC work" }));
  await follow(page, "learn/how-sagas-and-tcc-work/summary");
  await page.locator(".lesson [name=more]").tap();
  await page.getByRole("button", { name: /^Challenge: / }).tap();
  await page.locator(".playground").getByRole("heading", { name: "Saga" }).waitFor();
  await close();
});

test("below a long diff, Apply is in sight on every laptop", async () => {
  const { page, close } = await open({ path: "#playground/checkout/webhooks/draft" });
  for (const name of [/^Hint/, /^Show me/, /^See why/]) await page.getByRole("button", { name }).first().click();
  for (const size of [LAPTOP, { width: 1280, height: 800 }, { width: 1440, height: 900 }]) {
    await page.setViewportSize(size);
    await assertInSight(page.locator(".fix-card.open [name=apply]"));
  }
  await close();
});

test("on a phone, given logs have their candidates in sight", async () => {
  const { page, close } = await open({ ...PHONE, height: 664, path: "#playground/agree/raft" });
  await button(page, "Edit logs").tap();
  await page.getByLabel("replica-a", { exact: true }).fill("1 1 2\n1 1\n1\n1 3\n1");
  await button(page, "Start").tap();
  await expect(page.locator(".election button")).toHaveCount(5);
  for (const part of await page.locator(".election :is(h3, button)").all()) await assertInSight(part);
  await close();
});

test("on a small laptop, See as has three runs in sight", async () => {
  const { page, close } = await open({ ...LAPTOP, path: "#playground/commit/three-phase" });
  await page.locator(".tries .line").first().click();
  await page.locator("[name=explore]").click();
  await page.locator(".explore").getByRole("button", { name: "bank-south" }).click();
  await expect(page.locator(".alike-card")).toHaveCount(3);
  for (const card of await page.locator(".alike-card").all()) await assertInSight(card);
  await close();
});
