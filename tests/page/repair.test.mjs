// Repair the code: the levels in Learn, and a transfer under Your code.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { assertAccessible, editorIn, expect, root, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const CHECK = "Find a way to break it";

async function press(page, ...names) {
  for (const name of names) await page.getByRole("button", { name, exact: true }).click();
}

test("journey: a level breaks, its run is stepped through, and the repair earns a tick", async () => {
  const { page, close } = await site.open({ first: true, path: "#learn/repair/retry" });
  await press(page, CHECK);
  await expect(page.locator(".cm-blamed")).toContainText(/debit|credit/);
  await press(page, "Step through this run");
  await page.getByRole("link", { name: "Back to your code" }).click();
  await page.locator(".checks-figure svg").waitFor();
  const editor = editorIn(page);
  await editor.fill((await editor.text()).replace(/(debit|credit)\(\)/g, "$1(key=id)"));
  await page.getByText("This answer is about an earlier text").waitFor();
  await expect(page.locator(".cm-blamed")).toHaveCount(0);
  await page.keyboard.press("Control+Enter");
  await page.locator(".checks.passed").waitFor();
  await page.getByRole("link", { name: "Repair the code" }).click();
  await expect(page.locator(".map-repair .done")).toBeInViewport();
  await close();
});

test("each level's start fails with a figure, and its solution leads to the next", async () => {
  const { page, close } = await site.open({ first: true, path: "#learn/repair" });
  for (let level = 1; level <= 6; level++) {
    await press(page, CHECK);
    await page.locator(".checks.failed .checks-figure svg").waitFor();
    await press(page, "Hint", "Next hint", "Solution");
    if (level === 6) await assertAccessible(page, "a failure beside the solution");
    await press(page, "Put it in the editor", CHECK);
    await page.locator(".checks.passed").waitFor();
    await expect(page.locator(".checks-pills li:not(.passed)")).toHaveCount(0);
    await expect(page.locator(".checks-works p").first()).toBeVisible();
    await expect(page.locator(".checks-notes p").first()).toBeHidden();
    await page.getByText("Our solution").click();
    await expect(page.locator(".checks-notes pre")).toBeVisible();
    if (level === 6) await assertAccessible(page, "a pass");
    await page.locator(".checks-next").click();
  }
  await expect(page.locator(".map-repair .done")).toHaveCount(6);
  await close();
});

test("a repair that deadlocks is amber", async () => {
  const { page, close } = await site.open({ first: true, path: "#learn/repair/double-spend" });
  const editor = editorIn(page);
  await editor.fill((await editor.text()).replace("id = 1;", "id = 1 FOR SHARE;"));
  await press(page, CHECK);
  await expect(page.locator(".checks.warned h2")).toContainText("deadlock");
  await close();
});

test("a program that passed older checks keeps its tick, and is told why it fails now", async () => {
  const session = readFileSync(`${root}/tests/data/released/114ea0e/repair-drafts-zh.session`, "utf8").replaceAll("key=id", "key=id % 100");
  const prepare = (context) => context.addInitScript((text) => localStorage.faultline ??= text, session);
  const { page, close } = await site.open({ first: true, path: "#learn/repair/retry", prepare });
  await page.locator(".code-buttons .primary").click();
  await expect(page.locator(".checks.failed .checks-corrected")).toBeVisible();
  await expect(page.locator(".repair-head .solved")).toHaveCount(1);
  await close();
});

test("on a phone, an error comes into sight with its line, and a reload keeps both", async () => {
  const { page, close } = await site.open({ first: true, width: 390, height: 664, touch: true, path: "#learn/repair/undo" });
  const typo = "def transfer(id):\n    nort.debit(key=id)\n";
  await editorIn(page).fill(typo);
  await press(page, CHECK);
  await expect(page.locator(".checks-verdict", { hasText: "nort" })).toBeInViewport();
  await page.reload();
  await expect(page.locator(".cm-blamed")).toContainText("nort.debit");
  assert.equal(await editorIn(page).text(), typo);
  await close();
});

test("a transfer under Your code gets the four checks", async () => {
  const { page, close } = await site.open({ first: true, path: "#code/python" });
  await editorIn(page).fill("def transfer(id):\n    return False\n");
  await press(page, CHECK);
  await expect(page.locator(".checks-pills .failed")).toHaveText("No faults");
  await editorIn(page).fill(readFileSync(`${root}/examples/transfer.py`, "utf8"));
  await press(page, CHECK, /^Step through/);
  await page.goBack();
  await page.reload();
  await expect(page.locator(".checks-pills .passed").first()).toHaveText("No faults");
  await close();
});

test("journey: a transfer that is pasted under SQL finds its way to Python", async () => {
  const { page, close } = await site.open({ first: true, path: "#code/sql" });
  await editorIn(page).fill("def transfer(id):\n    return False\n");
  await page.locator(".code-buttons .primary").click();
  await press(page, "Open it there");
  await expect(page).toHaveURL(/#code\/python$/);
  await press(page, CHECK);
  await expect(page.locator(".checks-pills .failed")).toHaveText("No faults");
  await close();
});
