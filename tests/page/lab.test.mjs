// The laboratory from the page: the search, the proof, the cause, the history,
// the challenge; and what is said when it cannot be had.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, expect, ignore, sizes, start, themes } from "./harness.mjs";
import { explore, focusIs, goTo, headlineIs, openForm, place, sheet, showLanes, stepIs, tabTo, told } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const still = { reducedMotion: "reduce" };
const lab = (page) => page.locator(".lab");
const button = (page, name) => page.getByRole("button", { name, exact: true });
const inLab = (page, name) => lab(page).getByRole("button", { name, exact: true });
const sentences = (page) => page.locator(".why-words li button");
const title = (page, name) => lab(page).getByRole("heading", { name, level: 2 });

/** Closes the page, in which nothing has gone wrong but what was meant to. */
async function onlyTroubles(context, troubles, meant) {
  await context.close();
  assert.deepEqual(troubles.filter((trouble) => !meant.test(trouble)), []);
}

/** To the end of the first lesson's run, in which the order is charged twice. */
async function charged(page) {
  await page.keyboard.press("End");
  await page.keyboard.press("End");
  await headlineIs(page, "Order 42 charged twice");
}

/** Fills the form in, searches, and waits for what comes of it. */
async function search(page, open, begin, outcome, values = {}) {
  await openForm(page, open);
  for (const [label, value] of Object.entries(values)) await lab(page).getByLabel(label).selectOption(value);
  await inLab(page, begin).click();
  await title(page, outcome).waitFor();
}

test("before anybody asks, nothing of it is loaded", async () => {
  const { page, close } = await site.open(still);
  const loaded = () =>
    page.evaluate(() => performance.getEntriesByType("resource").filter((it) => it.name.includes("lab")).length);
  await expect.poll(loaded).toBe(0);
  await close();
});

test("a slider shows from which pause on Alice pays twice, and the run follows it", async () => {
  const { page, close } = await site.open(still);
  await charged(page);
  const settings = await sheet(page, "All settings");
  const pause = settings.getByRole("slider", { name: "How long to pause worker-a" });
  for (const [us, said, headline] of [
    ["20000000", "20 s", "Order 42 charged once"],
    ["60000000", "60 s", "Order 42 charged twice"],
  ]) {
    await pause.fill(us);
    await expect(pause).toHaveAttribute("aria-valuetext", new RegExp(`^${said.replace(" ", ".")}: ${headline}`));
    await headlineIs(page, headline);
  }
  const length = settings.getByRole("textbox", { name: "How long to pause worker-a" });
  await length.fill("soon");
  await length.press("Enter");
  await settings.getByRole("alert").getByText("Write a length").waitFor();
  await length.fill("1234 ms");
  await length.press("Enter");
  await headlineIs(page, "Order 42 charged once");
  await assertAccessible(page, "the sliders");
  await settings.getByRole("button", { name: "Undo" }).click();
  await expect(length).toHaveValue("40s");
  await page.keyboard.press("Escape");
  await settings.waitFor({ state: "detached" });
  await close();
});

test("a chance is measured from Rush hour, and its curve leads to one of its runs", async () => {
  const { page, close } = await site.open({ ...still, first: true, path: "#playground/lock/redis" });
  await explore(page, "Rush hour");
  await button(page, "Measured curves").click();
  await inLab(page, "Close").click();
  await button(page, "Measured curves").click();
  ignore(page, "computing");
  await inLab(page, "How long a pause until the customer pays twice?").click();
  await lab(page).locator("svg").getByText("chance of a double charge").waitFor();
  await lab(page).getByText(/^[1-9]\d* of 300 runs for each point/).waitFor();
  await inLab(page, "Stop here").click();
  ignore(page);
  const counts = lab(page).getByRole("link", { name: "Save the counts" });
  const rows = decodeURIComponent(await counts.getAttribute("href"));
  assert.match(rows, /\ndouble-charge,lease 10s,40,(\d+),\1\n/, "after 40 s everybody has paid twice");
  assert.match(rows, /\ndouble-charge,fencing,40,\d+,0\n/, "and nobody with fencing tokens");
  await assertAccessible(page, "measured curves");
  await lab(page).locator(".lab-list button", { hasText: "lease 10 s" }).click();
  await headlineIs(page, "Order 42 charged twice");
  await page.getByRole("link", { name: "Back to Rush hour" }).click();
  await page.locator(".rush").waitFor();
  await close();
});

test("journey: the double charge is found, opened where it happens, and explained", async () => {
  const { page, close } = await site.open(still);
  await button(page, "Find a way to break it").click();
  await title(page, "It breaks").waitFor();
  await lab(page).getByText(/^Not safe: “An order is charged once” breaks with 1 \w+\.$/).waitFor();
  await expect(button(page, "Undo")).toBeInViewport();
  await headlineIs(page, "Order 42 charged twice");
  const { step } = await place(page);
  await page.keyboard.press("ArrowLeft");
  await headlineIs(page, "Order 42 charged once"); // so it stood where the law breaks
  await page.keyboard.press("ArrowRight");

  await inLab(page, "Why?").click();
  await expect(sentences(page).last()).toHaveAttribute("aria-current", "step");
  await sentences(page).first().click();
  await expect(sentences(page).first()).toHaveAttribute("aria-current", "step");
  await assertAccessible(page, "the cause");
  await page.keyboard.press("Escape");
  await stepIs(page, step);
  await title(page, "It breaks").waitFor();

  await inLab(page, "Close").click();
  await lab(page).waitFor({ state: "detached" });
  await close();
});

test("with fencing the same search proves, and says within which bounds", async () => {
  const { page, close } = await site.open(still);
  const settings = await sheet(page, "All settings");
  await settings.getByRole("group", { name: /^Fencing tokens/ }).getByRole("radio", { name: /^on/ }).check();
  await page.keyboard.press("Escape");
  await search(page, "Find a way to break it", "Start the search", "It holds");
  await lab(page).getByText("“An order is charged once” holds under 1 fault.").waitFor();
  await lab(page).getByText(/first 60.s: crash, pause, cut, drop, duplicate, delay/).waitFor();
  await assertAccessible(page, "the proof");
  await button(page, "简体中文").click();
  await lab(page).getByText("“一个订单只扣一次款”在 1 个故障下成立。").waitFor();
  await close();
});

test("with another law other bounds are proposed; what was filled in stays, and so does the focus", async () => {
  const { page, close } = await site.open(still);
  await openForm(page, "Find a way to break it");
  const law = lab(page).getByLabel("The law");
  const box = (kind) => lab(page).locator(`input[name=${kind}]`);
  const isTicked = (kind, ticked) => box(kind).and(page.locator(ticked ? ":checked" : ":not(:checked)")).waitFor();
  const suffer = (who) => lab(page).locator("select[name=suffers]", { has: page.locator(`option[value=${who}]:checked`) }).waitFor();
  await isTicked("pause", true);
  await suffer("all");
  await law.focus();
  await page.keyboard.press("End"); // the last of them
  await lab(page).getByText("This law says what must happen in the end.").waitFor();
  await isTicked("pause", false);
  await isTicked("drop", true);
  await suffer("workers");
  await expect(law).toHaveValue("every_order_is_settled");
  await focusIs(law); // the next key is for it, too

  await box("cut").check();
  await box("drop").uncheck();
  await focusIs(box("drop"));
  await law.focus();
  await page.keyboard.press("Home");
  await lab(page).getByText("This law says what must never happen").waitFor();
  await isTicked("pause", true);
  await isTicked("drop", false);
  await suffer("all");
  await law.selectOption("every_order_is_settled");
  await isTicked("pause", false);
  await isTicked("cut", true);
  await isTicked("drop", false);
  // What is ticked is what is searched.
  await inLab(page, "Start the search").click();
  await lab(page).getByText(/: crash, cut, duplicate, delay\.$/).waitFor();
  await close();
});

test("a search can be paused, resumed and stopped", async () => {
  const { page, close } = await site.open(still);
  await openForm(page, "Find a way to break it");
  await lab(page).getByLabel("Maximum faults").selectOption("4");
  await lab(page).getByLabel("The law").selectOption("money_is_conserved");
  await inLab(page, "Start the search").click();
  ignore(page, "computing");
  await lab(page).getByText(/[\d,]+ states seen, [\d,]+ to explore/).waitFor();
  const pause = inLab(page, "Pause or resume");
  await pause.press("Enter");
  await title(page, "Search paused").waitFor();
  const seen = () => lab(page).getByText(/states seen/).innerText();
  const before = await seen();
  ignore(page); // from here on, each reading waits until the worker is idle
  assert.equal(await seen(), before, "it stands still");
  await expect.poll(() => pause.evaluate((it) => it === document.activeElement), "the focus stays where it is").toBe(true);
  ignore(page, "computing");
  await page.keyboard.press("Enter");
  await title(page, "Searching …").waitFor();
  await inLab(page, "Stop here").click();
  await title(page, "Not decided").waitFor();
  await lab(page).getByText(/^Not decided: you stopped it\. Certain so far: “Money is conserved” holds /).waitFor();
  await close();
});

test("two presses in one turn are two", async () => {
  const { page, close } = await site.open(still);
  await openForm(page, "Find a way to break it");
  await lab(page).getByLabel("Maximum faults").selectOption("4");
  await lab(page).getByLabel("The law").selectOption("money_is_conserved");
  await inLab(page, "Start the search").click();
  ignore(page, "computing");
  await lab(page).getByText(/[\d,]+ states seen/).waitFor();
  const press = (times) =>
    inLab(page, "Pause or resume").evaluate((it, times) => {
      for (let time = 0; time < times; time++) it.click();
    }, times);
  await press(3);
  await title(page, "Search paused").waitFor();
  await press(2);
  ignore(page);
  await expect(title(page, "Search paused")).toBeVisible();
  await inLab(page, "Stop here").click();
  await title(page, "Not decided").waitFor();
  await close();
});

test("why, at a broken law", async () => {
  const { page, close } = await site.open(still);
  await charged(page);
  const why = button(page, "Why?: An order is charged once");
  await tabTo(page, why);
  await page.keyboard.press("Enter");
  await focusIs(page.locator(".why-head h2"));
  await button(page.locator(".why-head"), "Close").press("Enter");
  await focusIs(why); // it goes back
  await why.press("Enter");
  await page.keyboard.press("Home");
  await sentences(page).last().click();
  await stepIs(page, 27);
  await close();
});

for (const { width, height, touch } of sizes) {
  test(`at ${width} × ${height} a step of the explanation is seen in the diagram`, async () => {
    const { page, close } = await site.open({ ...still, width, height, touch });
    await charged(page);
    await showLanes(page);
    await button(page, "Why?: An order is charged once").click();
    for (const [sentence, step] of [[sentences(page).filter({ hasText: /pause/ }).first(), 5], [sentences(page).last(), 27]]) {
      await sentence.click();
      await stepIs(page, step);
      await expect(sentence).toHaveAttribute("aria-current", "step");
      await page.waitForFunction(() => {
        const lane = [...document.querySelectorAll(".diagram-drawing .diagram-head")];
        // What lies in front of a place hides it: the score above, the transport below.
        return lane.every((it) => {
          const { x, y, width, height } = it.getBoundingClientRect();
          return document.elementFromPoint(x + width / 2, y + height / 2)?.closest(".diagram-place");
        });
      });
    }
    await close();
  });

  for (const theme of themes) {
    for (const [language, names] of Object.entries({
      en: [["Find a way to break it", "Start the search"]],
      zh: [["寻找反例", "开始搜索"]],
    })) {
      test(`at ${width} × ${height}, ${theme}, ${language}, what starts a search is in sight`, async () => {
        const { page, close } = await site.open({ ...still, width, height, touch, theme, language });
        for (const [open, begin] of names) {
          await openForm(page, open, { "寻找反例": "更多故障或证明…" }[open]);
          await focusIs(page.locator("#lab-title"));
          const start = inLab(page, begin);
          await start.waitFor();
          // Nothing is scrolled for it, and nothing lies over it.
          const isSeen = (it) => {
            const { x, y, width, height } = it.getBoundingClientRect();
            const inside = y >= 0 && y + height <= innerHeight;
            return inside && it.contains(document.elementFromPoint(x + width / 2, y + height - 2));
          };
          await expect.poll(() => start.evaluate(isSeen)).toBe(true);
          await lab(page).locator(".quiet").click();
          await lab(page).waitFor({ state: "detached" });
        }
        await close();
      });
    }
  }
}

test("the history as bars, with what has no place", async () => {
  const { page, close } = await site.open(still);
  await charged(page);
  await page.getByRole("tab", { name: "History" }).click();
  const history = page.getByRole("tabpanel");
  await history.getByText(/As a mutex.*: not linearizable\. Operation 4 has no place/).waitFor();
  await history.getByText(/As a lock with a lease.*: linearizable\./).waitFor();
  await history.getByText(/As a register for each order.*: linearizable/).waitFor();
  await history.locator("li.bad button").first().click();
  await stepIs(page, 14);
  await assertAccessible(page, "the history");
  await close();
});

test("the challenge is won by keyboard, with as few faults as can be", async () => {
  const { page, close } = await site.open(still);
  const press = async (target) => {
    await tabTo(page, target);
    await page.keyboard.press("Enter");
  };
  await press(page.getByRole("link", { name: "Learn", exact: true }));
  await press(page.getByRole("button", { name: /take the challenge: Whose lock did you delete/ }));
  const strip = page.getByRole("region", { name: "Try this" });
  await strip.getByText("Make Alice pay twice all the same.").waitFor();
  await strip.getByText("Faults: 0 · possible with: 1").waitFor();
  for (let step = 2; step <= 4; step++) {
    await page.keyboard.press("ArrowRight");
    await stepIs(page, step);
  }
  const tools = page.locator(".fault-menu");
  await showLanes(page);
  await press(page.locator(".diagram-head", { hasText: "worker-a" }));
  await press(tools.getByRole("button", { name: "More", exact: true }));
  await press(tools.getByRole("button", { name: "Pause for good", exact: true }));
  await strip.getByText("Faults: 1 ·").waitFor();
  await page.keyboard.press("End");
  await headlineIs(page, "Order 42 charged once");
  await press(page.locator(".diagram-head", { hasText: "worker-a" }));
  await press(tools.getByRole("button", { name: "Resume", exact: true }));
  await page.keyboard.press("End");
  await strip.getByText("Challenge solved.").waitFor();
  await strip.getByText("Faults: 1 · possible with: 1").waitFor();
  await assertAccessible(page, "a challenge that was won");
  await press(button(page, "Why?"));
  await sentences(page).first().waitFor();
  await page.keyboard.press("Escape");
  await strip.waitFor();

  // Undo is free.
  await page.keyboard.press("Home");
  await strip.getByText("Faults: 0 · possible with: 1").waitFor();
  await close();
});

test("a reload comes back to the challenge", async () => {
  const { page, close } = await site.open(still);
  await goTo(page, "learn");
  // This lesson has no closing challenge, so the search finds its par.
  const challenge = page.locator('.map-challenge[aria-label$="The job and the money in one transaction"]');
  await page.locator("details", { has: challenge }).locator("summary").click();
  await challenge.click();
  const strip = page.getByRole("region", { name: "Challenge" });
  await strip.getByText(/possible with: \d/).waitFor();
  const said = await strip.innerText();
  // Of the challenge is kept which it is, in which run, and with how many faults it can be won.
  await page.waitForFunction(() => /"lesson":"one-transaction","run":\d+,"par":\d+/.test(localStorage.getItem("faultline")));
  await page.reload();
  await strip.getByText(/possible with: \d/).waitFor();
  await expect(strip).toHaveText(said, { useInnerText: true });
  await close();
});

test("a laboratory that cannot be had is told, and had again when it can", async () => {
  const { page, context, troubles } = await site.open(still);
  await charged(page);
  await context.route("**/faultline-lab*", (route) => route.abort());
  await button(page, "Find a way to break it").click();
  await expect.poll(() => told(page)).toMatch(/could not be loaded.*press the button again/);
  await expect(lab(page)).toHaveCount(0);
  await headlineIs(page, "Order 42 charged twice");
  await context.unroute("**/faultline-lab*");
  await button(page, "Find a way to break it").click();
  await lab(page).locator(".lab-list li").first().waitFor();
  await onlyTroubles(context, troubles, /faultline-lab|ERR_FAILED/); // what was aborted was meant to be
});
