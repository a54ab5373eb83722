// Why? on screens of each size, its picture and its link. tests/web/why.rs has the presses.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { assertAccessible, expect, start } from "./harness.mjs";
import { explore, focusIs, headlineIs, place, runScript, setSwitch, stepIs } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site.stop());

const open = (path, how) => site.open({ first: true, reducedMotion: "reduce", path, ...how });
const button = (page, name) => page.getByRole("button", { name, exact: true });
const title = (page) => page.locator(".why-head h2");
const sentences = (page) => page.locator(".why-words li button");

async function explained(how) {
  const visit = await open("#playground/lock/redis", how);
  await expect(button(visit.page, "Why?"), "it comes with the first fault").toHaveCount(0);
  await button(visit.page, /^Without fencing, pause/).click();
  await button(visit.page, "Why?").click();
  await focusIs(title(visit.page));
  return visit;
}

async function assertInSight(page) {
  for (const part of [title(page), page.locator(".diagram-drawing"), sentences(page).last()]) await expect(part).toBeInViewport({ ratio: 0.98 });
  await assertAccessible(page);
}

for (const size of [{ width: 1440, height: 900 }, { width: 1366, height: 650 }, { width: 390, height: 664, touch: true }]) {
  test(`at ${size.width} × ${size.height} the headline, the figure and the sentences are in sight together`, async () => {
    const { page, close } = await explained(size);
    await assertInSight(page);
    if (!size.touch) await expect(page.locator(".guilty .blamed")).toBeInViewport({ ratio: 1 });
    const count = await sentences(page).count();
    await expect(page.locator(".diagram-number")).toHaveCount(count);
    await button(page, /Show all \d+ steps/).click();
    await expect(page.locator(".diagram-number")).toHaveCount(count);
    await page.keyboard.press("Escape");
    await focusIs(button(page, "Why?"));
    await close();
  });
}

for (const size of [{ width: 1366, height: 650 }, { width: 390, height: 664, touch: true }]) {
  for (const protocol of ["lock/redis", "commit/two-phase", "wallet/check-then-debit", "agree/raft"]) {
    test(`at ${size.width} × ${size.height} a checked fix of ${protocol} is two presses from the red verdict`, async () => {
      const { page, close } = await open(`#playground/${protocol}`, size);
      await page.locator(".tries button.line").first().click();
      await expect(page.locator(".board")).toHaveClass(/\bbad\b/);
      await button(page, "Why?").click();
      const card = page.locator(".fix-card.open");
      await expect(card.locator(".fix-verdict")).toHaveAttribute("data-standing", "holds");
      if (size.touch) await card.evaluate((shown) => shown.scrollIntoView({ block: "nearest" }));
      for (const part of await card.locator("ins, [name=apply]").all()) await expect(part).toBeInViewport({ ratio: 0.98 });
      if (!size.touch) await expect(page.locator(".guilty .blamed").first()).toBeInViewport({ ratio: 0.98 });
      await assertAccessible(page);
      await card.locator("[name=apply]").click();
      await expect(page.locator(".board")).not.toHaveClass(/\bbad\b/);
      await close();
    });
  }
}

test("w asks why, and a wrong fix opens the run that beats it", async () => {
  const { page, close } = await explained();
  for (const key of ["Escape", "w"]) await page.keyboard.press(key);
  await button(page, /^Check the lock again first/).click();
  await button(page, "Watch the run that beats it").click();
  await expect(page.locator(".fix-note")).toContainText("Check the lock again first");
  await headlineIs(page, "Order 42 charged twice");
  await close();
});

test("a projector shows a lesson's recap, and the clicker goes on", async () => {
  const { page, close } = await open("?present#learn/the-lock-that-expired/damage/recap", { width: 1280, height: 720 });
  await assertInSight(page);
  await page.keyboard.press("PageDown");
  await page.locator(".goal").waitFor();
  await expect(title(page)).toHaveCount(0);
  await close();
});

test("keys and Play step through the causes, a reload keeps them, and Back closes them", async () => {
  const { page, close } = await explained();
  const { step } = await place(page);
  await page.keyboard.press("Home");
  await page.keyboard.press("PageDown");
  await expect(sentences(page).first()).toHaveAttribute("aria-current", "step");
  await page.getByLabel("Speed").selectOption("4×");
  await button(page, "Play").click();
  await stepIs(page, step);
  await page.keyboard.press("ArrowLeft");
  await page.reload();
  await expect(sentences(page).last()).toHaveAttribute("aria-current", "step");
  await page.goBack();
  await expect(title(page)).toHaveCount(0);
  await headlineIs(page, "Order 42 charged twice");
  await close();
});

test("Share has the explanation as a picture and as a link", async () => {
  const { page, close } = await explained();
  const headline = await title(page).innerText();
  await button(page, "Share").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Explanation as SVG").click()]);
  assert.ok((await readFile(await download.path(), "utf8")).includes(headline));
  const colleague = await open(new URL(await page.locator("#share-link").inputValue()).hash);
  await expect(title(colleague.page)).toHaveText(headline);
  await colleague.close();
  await close();
});

test("Why? says why a fault did no harm", async () => {
  const { page, close } = await explained();
  await button(page, "Why?").click();
  await setSwitch(page, "fencing", "on");
  await page.keyboard.press("End");
  await button(page, "Why?").click();
  await expect(title(page)).toContainText("token");
  await close();
});

test("a screen reader gets the steps with their senders, and the difference of two runs", async () => {
  const { page, close } = await explained();
  await expect(page.getByRole("list", { name: "Steps in the timeline" })).toContainText("bank → worker-a");
  await explore(page, "Compare with…");
  await page.locator(".rival:enabled", { hasText: /charged once/ }).first().click();
  await expect(page.getByText(/^The runs first differ here\. Upper run: .+ Lower run: .+/)).toHaveCount(1);
  await close();
});

test("a program's diagnosis and cure stand below the sentences", async () => {
  const { page, close } = await open("#code/python");
  await button(page, /^Find a way to break it/).click();
  await button(page, "Why?").click();
  await expect(page.locator(".why-advice")).toContainText(/It takes .+ Cure: /);
  await close();
});

test("a worker explains a long run, also for its report", async () => {
  const { page, context, close } = await open("#playground");
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await runScript(page, "run agree/raft\nset reads leader-alone\nset deposits 1\nseed least\nat 20s submit deposit 1\nwhen replica-a appends pause replica-a 600ms\nplay until 25s\n");
  await page.keyboard.press("End");
  await button(page, "Share").click();
  await button(page, "Copy as incident report").click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/The mistake: stale read/);
  await page.keyboard.press("Escape");
  await button(page, "Why?").click();
  await expect(title(page)).toContainText("without checking that it is still the leader");
  await expect(page.locator(".guilty .blamed")).toContainText("return balance");
  await close();
});

test("however narrow a sentence gets, a length of time keeps its unit", async () => {
  const { page, close } = await explained();
  const sentence = sentences(page).filter({ hasText: "40 s" }).first();
  await sentence.evaluate((element) => (element.style.maxWidth = "1px"));
  const lines = await sentence.getByText("40 s", { exact: true }).evaluate((element) => element.getClientRects().length);
  assert.equal(lines, 1);
  await close();
});
