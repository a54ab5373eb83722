// The code editor: what it shows, its keys, when it is loaded, and the text area that stays without it.
// `close` fails on anything that the Content-Security-Policy has blocked.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { assertAccessible, dist, editorIn, expect, ignore, start, themes } from "./harness.mjs";
import { focusIs, goTo, headlineIs, sheet } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const FIRST = { reducedMotion: "reduce", first: true };
const SCRIPT = "run lock/redis\n# a comment\nat 0s submit order 42\n";
const button = (page, name) => page.getByRole("button", { name, exact: true });
const numbers = (page) => page.locator(".cm-lineNumbers .cm-gutterElement:visible");
const colour = (editor, text) => editor.content.getByText(text, { exact: true }).first().evaluate((it) => getComputedStyle(it).color);
const loads = (page) =>
  page.evaluate(() => performance.getEntriesByType("resource").filter((it) => it.name.endsWith("/editor.js")).length);

async function openScript(how = {}) {
  const visit = await site.open({ ...FIRST, ...how });
  const home = await sheet(visit.page, "Script");
  return { ...visit, home, editor: editorIn(home) };
}

/** Waits until the only error is marked on `text`, and returns the line number beside its sign. */
async function markedLine(page, text) {
  await page.locator(".cm-line", { has: page.locator(".cm-lintRange-error"), hasText: text }).waitFor();
  const { y } = await page.locator(".cm-lint-marker-error").boundingBox();
  return numbers(page).evaluateAll((all, y) => all.find((it) => it.getBoundingClientRect().bottom > y).textContent, y);
}

/** Holds back the editor's file until `release` is called. */
function holdEditor() {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  const prepare = (context) => context.route("**/editor.js", (route) => released.then(() => route.continue()));
  return { prepare, release };
}

test("the editor is loaded once, when it is first needed, and carries its licence", async () => {
  const { page, close } = await site.open(FIRST);
  await expect.poll(() => loads(page)).toBe(0);
  const home = await sheet(page, "Script");
  await editorIn(home).content.and(page.getByRole("textbox", { name: "Script" })).waitFor();
  await goTo(page, "code/python");
  await editorIn(home).content.and(page.getByRole("textbox", { name: "Your worker in Python" })).waitFor();
  await expect(page.getByRole("textbox")).toHaveCount(1);
  await expect.poll(() => loads(page)).toBe(1);
  assert.match(readFileSync(join(dist, "static/editor.js"), "utf8"), /Copyright .* Marijn Haverbeke[^]*Permission is hereby granted/);
  await close();
});

for (const theme of themes) {
  test(`a script has line numbers, colours and its error at its line: ${theme}`, async () => {
    const { page, home, editor, close } = await openScript({ theme });
    await editor.fill(`${SCRIPT}at 5s crash worker-z`);
    await expect.poll(() => markedLine(page, "worker-z")).toBe("4");
    await expect(numbers(page)).toHaveText(["1", "2", "3", "4"]);
    const colours = await Promise.all(["run", "# a comment", "0s", "submit"].map((it) => colour(editor, it)));
    assert.equal(new Set(colours).size, 4, `${colours}`);
    await expect(editor.content).toHaveAttribute("aria-invalid", "true");
    await expect.poll(() => editor.content.evaluate((it) => it.ariaDescribedByElements[0].textContent)).toMatch(/no node 'worker-z'/);
    await assertAccessible(page, "the editor with an error");
    await page.locator(".cm-lint-marker-error").hover();
    await home.locator(".cm-tooltip").getByText("no node 'worker-z'").waitFor();

    await page.keyboard.press("Backspace");
    await page.keyboard.type("a");
    await page.locator(".cm-lint-marker-error").waitFor({ state: "detached" });
    await expect.poll(() => editor.text()).toBe(`${SCRIPT}at 5s crash worker-a`);
    await close();
  });
}

test("Python has colours and indents, and an error far down comes into sight", async () => {
  const { page, editor, close } = await openScript();
  await goTo(page, "code/python");
  await editor.fill(`import bank${"\n".repeat(80)}`);
  await page.keyboard.type("def pay(order):\nbank.chrage(order)");
  await expect.poll(() => editor.text()).toMatch(/:\n {4}bank\.chrage\(order\)$/);
  assert.notEqual(await colour(editor, "def"), await colour(editor, "pay"));
  await page.keyboard.press("ControlOrMeta+Home");
  await button(page, "Watch it run").click();
  await focusIs(editor.content);
  await expect.poll(() => editor.selected()).toBe("    bank.chrage(order)");
  await expect.poll(() => markedLine(page, "chrage")).toBe("82");

  await button(page, "redis-py’s Lock").click();
  await editor.content.getByText("client.lock(").waitFor();
  await close();
});

test("SQL has colours", async () => {
  const { page, editor, close } = await openScript();
  await editor.fill("-- a comment\nSELECT balance INTO :seen FROM accounts WHERE id = 1;");
  await page.locator("textarea").evaluate((area) => (area.dataset.language = "sql"));
  const colours = await Promise.all(["-- a comment", "FROM", ":seen", "1"].map((it) => colour(editor, it)));
  assert.equal(new Set(colours).size, 4, `${colours}`);
  await close();
});

for (const [width, height, fits] of [[1440, 900, true], [1024, 768, true], [390, 844, false]]) {
  test(`at ${width} pixels, 80 columns ${fits ? "fit" : "scroll inside the editor"}`, async () => {
    const { page, home, editor, close } = await openScript({ width, height, touch: !fits });
    await editor.fill(`${"#".repeat(80)}\n`.repeat(120) + SCRIPT);
    const scrolls = (element) => element.scrollWidth > element.clientWidth;
    await expect.poll(() => page.locator(".cm-scroller").evaluate(scrolls)).toBe(!fits);
    await expect.poll(() => home.evaluate(scrolls)).toBe(false);
    assert((await page.locator(".cm-line", { hasText: "####" }).last().boundingBox()).height < 25, "no line wraps");
    await close();
  });
}

test("keys edit and undo, and Tab leaves the editor", async () => {
  const { page, editor, close } = await openScript();
  await editor.fill(SCRIPT);
  await page.keyboard.press("Shift+ArrowUp");
  await page.keyboard.press("Shift+ArrowUp");
  await page.keyboard.type("x");
  await expect.poll(() => editor.text()).toBe("run lock/redis\nx");
  await page.keyboard.press("ControlOrMeta+z");
  await expect.poll(() => editor.text()).toBe(SCRIPT);
  await page.keyboard.press("Tab");
  await expect(page.locator("code-area:focus-within")).toHaveCount(0);
  await page.keyboard.press("Shift+Tab");
  await focusIs(editor.content);
  await close();
});

test("snippets are inserted below the cursor, one after the other", async () => {
  const { page, home, editor, close } = await openScript();
  await editor.fill(`${SCRIPT}play until quiet`);
  await page.keyboard.press("ArrowUp");
  await home.locator(".snippets summary").click();
  for (const line of ["play until worker-a acquires", "ask balance alice"]) {
    await button(home, line).click();
    await editor.content.getByText(line).waitFor();
  }
  await expect.poll(() => editor.text()).toBe(`${SCRIPT}play until worker-a acquires\nask balance alice\nplay until quiet`);
  await close();
});

test("a title goes to the top, and a text to the step that is shown", async () => {
  const { home, editor, close } = await openScript();
  await editor.fill(`${SCRIPT}play 6 steps`);
  await button(home, "Run this script").click();
  await home.getByRole("slider").press("ArrowLeft");
  await home.locator(".snippets summary").click();
  for (const line of ["say What happens at this step.", "title Our incident"]) {
    await button(home, line).click();
    await editor.content.getByText(line).waitFor();
  }
  await expect.poll(() => editor.text()).toBe(`title Our incident\n${SCRIPT}play 5 steps\nsay What happens at this step.\nplay 1 step`);
  await close();
});

test("an editor that arrives late takes over the text, the cursor and the focus", async () => {
  const { prepare, release } = holdEditor();
  const { page, home, editor, close } = await openScript({ prepare, ignores: ["loading"] });
  await home.getByRole("textbox").fill("run /redis");
  for (let left = "/redis".length; left > 0; left--) await page.keyboard.press("ArrowLeft");
  release();
  ignore(page);
  await focusIs(editor.content);
  await page.keyboard.type("lock");
  await expect.poll(() => editor.text()).toBe("run lock/redis");
  await close();
});

test("if the editor cannot be loaded, the text area does the work", async () => {
  const prepare = (context) => context.route("**/editor.js", (route) => route.abort("aborted"));
  const { page, home, close } = await openScript({ prepare });
  await home.locator("textarea").fill("run lock/none\nat 0s submit order 42\n");
  await assertAccessible(page, "the plain text area");
  await button(home, "Run this script").click();
  await home.getByRole("link", { name: "Open in the player" }).click();
  await home.waitFor({ state: "detached" });
  assert.match(await (await sheet(page, "Script")).locator("textarea:visible").inputValue(), /^run lock\/none/m);
  await close();
});

test("Back from the player finds the editor with its cursor, its scrolling and its undo history", async () => {
  const { page, home, editor, close } = await openScript();
  const text = `${"#\n".repeat(200)}${SCRIPT}play until quiet\n`;
  await editor.fill(text);
  await page.keyboard.press("ControlOrMeta+Enter");
  await headlineIs(page, "Order 42 charged once");
  // After a move of the cursor, typing is a step of its own in the history.
  for (const key of ["ArrowLeft", "ArrowRight", "#"]) await page.keyboard.press(key);
  await home.getByText("This answer is about an earlier text").waitFor();
  await home.getByRole("link", { name: "Open in the player" }).click();
  await home.waitFor({ state: "detached" });
  await page.goBack();
  await editor.content.getByText("# a comment").waitFor();
  await page.waitForFunction((scroller) => scroller.scrollTop > 3000, await page.locator(".cm-scroller").elementHandle());
  await expect.poll(() => page.locator("textarea").evaluate((area) => area.selectionStart)).toBe(text.length + 1);
  await editor.content.press("ControlOrMeta+z");
  await expect.poll(() => editor.text()).toBe(text);
  await close();
});

for (const size of [{ width: 1366, height: 650 }, { width: 390, height: 844, touch: true }]) {
  test(`at ${size.width} pixels, the main button is in sight, and then the answer too`, async () => {
    const { page, close } = await site.open({ ...FIRST, ...size, path: "#code/script" });
    const assertInSight = async (target) => {
      const { x, y, width, height } = await target.boundingBox();
      assert(y >= 45 && x + width <= size.width && y + height <= size.height, `${target}`);
    };
    const run = button(page, "Run this script");
    await assertInSight(run);
    await run.click();
    await headlineIs(page, "Order 42 charged twice");
    for (const target of [run, page.locator(".script-run")]) await assertInSight(target);
    await assertAccessible(page, "a script with its run");
    await close();
  });
}
