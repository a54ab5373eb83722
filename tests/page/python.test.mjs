// Somebody's own worker in Python: from pasting it to the fault that charges twice, and to a link.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { after, before, test } from "node:test";
import { assertAccessible, editorIn, expect, faultline, root, start } from "./harness.mjs";
import { goTo, runScript } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const button = (page, name) => page.getByRole("button", { name, exact: true });
const code = (page) => editorIn(page.locator(".own-code"));
const ran = (page) => page.locator(".listing .at").first();
const interpreters = (page) =>
  page.evaluate(() => performance.getEntriesByType("resource").filter((it) => it.name.includes("faultline-python")).length);

async function openEditor(page) {
  await goTo(page, "code/python");
  await page.waitForFunction(() => !document.querySelector(".code-buttons .primary").disabled);
}

test("journey: a pasted lock runs line by line, and the search finds what breaks it", async () => {
  const { page, close } = await site.open({ first: true });
  await expect.poll(() => interpreters(page), "the interpreter is not part of the first visit").toBe(0);
  await openEditor(page);
  await assertAccessible(page, "the editor");
  await code(page).fill("import bank\n\ndef pay(order):\n    bank.chrage(order)\n");
  await button(page, "Watch it run").click();
  await page.locator(".troubles").getByText("chrage").waitFor();
  await code(page).fill("import bank\n\ndef pay(order):\n    if not bank.is_paid(order):\n        bank.charge(order)\n");
  await button(page, "Watch it run").click();
  await ran(page).getByText("bank.charge(order)").waitFor();
  await assertAccessible(page, "the program beside its run");

  await button(page, "Find a way to break it").first().click();
  await page.locator(".lab").getByText("An order is charged once").first().waitFor();
  await close();
});

test("a program that passes is told what was tried and what was not, and never that it is safe", async () => {
  const { page, close } = await site.open({ first: true });
  await openEditor(page);
  await code(page).fill(readFileSync(`${root}/tests/data/workers/judged/unused-option.py`, "utf8"));
  await button(page, "Find a way to break it").click();
  await page.locator(".lab").getByRole("heading", { name: "No double charge or false “paid” found", level: 2 }).waitFor();
  await page.locator(".lab").getByText("No double charge found").first().waitFor();
  const answer = await page.locator(".lab").innerText();
  assert.match(answer, /Tried: crash.*\s+Partly tried: .*forgotten keys.*\s+Line 8 never ran\.\s+This is no proof\. .*delays that outlast a key.*\s+Amounts are not judged\./);
  assert.doesNotMatch(answer, /safe/i);
  await close();
});

test("journey: its scripts for Redis are Lua, and no script can stop the page", async () => {
  const { page, close } = await site.open({ first: true });
  await openEditor(page);
  const lock = readFileSync(`${root}/tests/data/workers/lua-lock.py`, "utf8");
  for (const [script, why] of [
    ["local function f() return 1 + f() end return f()", "stack overflow"],
    ["local t = setmetatable({}, { __index = function(t, key) return t[key] end }) return t[1]", "overflow"],
    ["while true do end", "5,000,000 steps"],
  ]) {
    await code(page).fill(lock.replace("return redis.call('incr', KEYS[1] .. ':times')", script));
    await button(page, "Watch it run").click();
    await page.locator(".troubles").getByText(why).waitFor();
  }
  await code(page).fill(lock);
  await button(page, "Find a way to break it").first().click();
  await page.locator(".lab").getByText("An order is charged once").first().waitFor();
  await close();
});

test("a link brings the program along", async () => {
  const { page, context, close } = await site.open({ first: true });
  await openEditor(page);
  await button(page, "redis-py’s Lock").click();
  await button(page, "Watch it run").click();
  await ran(page).waitFor();
  await button(page, "Share").click();
  const link = await page.locator("dialog input, dialog textarea").first().inputValue();
  assert.match(link, /#/);
  const other = await context.newPage();
  await other.goto(link);
  await other.locator(".listing").getByText('with client.lock(f"lock:order:{order}", timeout=30):').waitFor();
  await close();
});

const files = (folder) =>
  readdirSync(`${root}/tests/data/workers/${folder}`)
    .filter((name) => /\.py(\.txt)?$/i.test(name))
    .map((name) => [name, readFileSync(`${root}/tests/data/workers/${folder}/${name}`, "utf8")]);

/** Opens the page anew, pastes a program, and presses one of the editor's buttons. */
async function paste(program, press) {
  const visit = await site.open({ first: true });
  await openEditor(visit.page);
  await code(visit.page).fill(program);
  await visit.page.locator(".own-code").getByRole("button", { name: press }).click();
  return visit;
}

test("journey: a program past a limit names its line", async () => {
  // These two are large only if their shared parts are counted again and again.
  const runs = /shared-tuples|across-a-call/;
  for (const [, program] of files("limits").filter(([name]) => runs.test(name))) {
    const { page, close } = await paste(program, "Watch it run");
    await ran(page).waitFor();
    await close();
  }
  const { page, close } = await site.open({ first: true });
  const refusal = page.locator(".troubles").getByText(/Line \d+: Cannot tell/);
  await openEditor(page);
  for (const [name, program] of files("limits").filter(([name]) => !runs.test(name))) {
    await code(page).fill(program);
    await expect(refusal, "the last program’s refusal is gone").toHaveCount(0);
    await page.locator(".own-code").getByRole("button", { name: "Watch it run" }).click();
    await expect(refusal, name).toBeVisible();
  }
  await close();
});

test("journey: Python and Lua that are nested up to their limits run", async () => {
  const nested = (open, close, depth) => `${open.repeat(depth)}1${close.repeat(depth)}`;
  const lines = [nested("abs(", ")", 70), nested("(", ")", 140), `redis.Redis().eval("return ${nested("(", ")", 180)}", 0)`, "bank.charge(order)"];
  const { page, close } = await paste(`import bank, redis\n\ndef pay(order):\n    ${lines.join("\n    ")}\n`, "Watch it run");
  await ran(page).waitFor();
  await close();
});

test("code from a blog runs like the clean file", async () => {
  for (const [, program] of files("pasted")) {
    const { page, close } = await paste(program, "Watch it run");
    await ran(page).waitFor();
    await close();
  }
});

test("the answer names the cure, and a gap is no verdict", async () => {
  const gap = "import bank\n\ndef pay(order):\n    try:\n        bank.charge(order, key=order)\n    except Exception:\n        import sentry_sdk\n";
  for (const [program, answer] of [
    [readFileSync(`${root}/tests/data/workers/judged/key-from-random.py`, "utf8"), "Cure: make the key from the order alone"],
    [gap, "Cannot tell: line 7"],
  ]) {
    const { page, close } = await paste(program, "Find a way to break it");
    await page.locator(".lab").getByText(answer).waitFor();
    await close();
  }
});

test("what CPython has found plays on the page", async () => {
  const file = `${root}/tests/data/workers/real/renewing-thread.py`;
  const found = spawnSync(faultline, ["explore", file, "--python", process.env.FAULTLINE_PYTHON], { encoding: "utf8" });
  assert.equal(found.status, 1, found.stderr);
  const { page, close } = await site.open({ first: true });
  await runScript(page, found.stdout);
  await page.getByText("These calls were recorded with CPython").waitFor();
  await page.getByText("Order 42 charged twice").first().waitFor();
  await close();
});
