// "Edit and test it": from the code beside a lesson to a program that runs, and back.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, editorIn, expect, showPane, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const MINE = "import bank\n\ndef pay(order):\n    bank.charge(order, key='mine')\n";
const open = (path) => site.open({ reducedMotion: "reduce", first: true, path });
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

async function begin(page, lesson) {
  await page.evaluate((lesson) => (location.hash = `learn/${lesson}`), lesson);
  await page.locator(".prologue .lesson-nav .primary").click();
  await showPane(page, "code");
  await page.locator(".code-frame").waitFor();
}

test("the lock's twin charges twice too; Back returns to the lesson, and the typed program is kept", async () => {
  const { page, close } = await open("#code/python");
  const editor = editorIn(page);
  await editor.fill(MINE);
  await begin(page, "the-lock-that-expired");
  const lesson = page.url();
  await press(page, "Edit and test it");
  await expect.poll(() => editor.text()).toMatch(/while not redis\.set\(k, me, nx=True, px=30000\):/);
  await page.locator(".code-notes").getByText(/Ask again: 25\ss/).waitFor();
  await assertAccessible(page, "the twin");
  await page.locator(".code-buttons .primary").click();
  await page.locator(".code-answer").getByText(/charges again with another idempotency key/).waitFor();

  await page.goBack();
  await page.locator(".code-panel").waitFor();
  assert.equal(page.url(), lesson);
  await page.goForward();
  await press(page, "Bring it back");
  await editor.content.getByText("mine").waitFor();
  await expect.poll(() => editor.text()).toBe(MINE);
  await close();
});

test("a wallet's twin runs at the lesson's isolation level, and has no twin itself", async () => {
  const { page, close } = await open("#learn");
  await begin(page, "a-stricter-level-a-new-overdraft");
  await press(page, "Edit and test it");
  await expect.poll(() => editorIn(page).text()).toMatch(/-- never: /);
  await page.locator(".code-notes").getByText(/repeatable read/i).waitFor();
  await page.locator(".code-buttons > button:not(.primary)").click();
  await page.locator(".stage-drawing text", { hasText: /repeatable read/i }).or(page.locator(".code-settings", { hasText: /repeatable read/i })).first().waitFor();
  await expect(page.locator(".edit-twin")).toHaveCount(0);
  await close();
});
