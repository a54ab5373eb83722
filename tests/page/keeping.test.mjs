// Work outlives a second tab, full storage and a wrong click. src/page/sections/progress/tests has the rules.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { assertAccessible, expect, root, start, started } from "./harness.mjs";
import { goTo } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site.stop());

const DRAFT = "#playground/commit/two-phase/draft";
const still = { first: true, reducedMotion: "reduce" };
const button = (page, name) => page.getByRole("button", { name, exact: true });
const badge = async (page) => (await goTo(page, "playground")).locator(".featured .draft-badge");

async function fixOne(page) {
  for (const label of ["Hint", "Show me", "See why, and fix it"]) await button(page, label).click();
  await page.locator(".fix-card.open:has([data-standing=holds]) [name=apply]").click();
}

async function newTab(context, path = "") {
  const tab = await context.newPage();
  await tab.goto(site.url + path);
  await started(tab);
  return tab;
}

async function savedFile(page, link) {
  const [download] = await Promise.all([page.waitForEvent("download"), link.click()]);
  return { name: download.suggestedFilename(), mimeType: "application/json", buffer: readFileSync(await download.path()) };
}

test("journey: a second tab follows a draft's fix, and a step there takes nothing back", async () => {
  const { page, context, close } = await site.open({ ...still, path: DRAFT });
  const second = await newTab(context, DRAFT);
  await page.bringToFront();
  await fixOne(page);
  await expect(second.locator(".draft")).toContainText("Replay my run");
  await second.locator("body").press("ArrowLeft");
  await second.close({ runBeforeUnload: true });
  await expect(await badge(await newTab(context))).toHaveText("1 of 2 fixed");
  await close();
});

test("while the storage is full the page says so and offers the file, and it saves once there is room", async () => {
  const { page, context, close } = await site.open({ ...still, path: DRAFT });
  await page.evaluate(() => {
    for (let size = 1 << 22, nth = 0; size >= 1; ) {
      try {
        localStorage.setItem(`filler ${nth++}`, "x".repeat(size));
      } catch {
        size >>= 1;
      }
    }
  });
  await fixOne(page);
  const warning = page.locator(".toast", { hasText: "Not saved" });
  await warning.waitFor();
  const asked = page.waitForEvent("dialog").then((dialog) => dialog.accept().then(() => dialog.type()));
  await page.reload();
  assert.equal(await asked, "beforeunload");
  const file = await savedFile(page, warning.getByText("Save progress"));
  assert.match(file.buffer.toString(), /"fixed":1/);
  await assertAccessible(page, "a page that cannot save");
  await page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith("filler")).forEach((key) => localStorage.removeItem(key)));
  await warning.waitFor({ state: "detached" });
  await expect(await badge(await newTab(context))).toHaveText("1 of 2 fixed");
  await close();
});

test("deleted results come back by Undo, from the bin after a reload, and in another browser from the file", async () => {
  const session = readFileSync(join(root, "tests/data/released/ef356f5/class-trainer.session"), "utf8");
  const prepare = (context) => context.addInitScript((session) => (localStorage.faultline ??= session), session);
  const { page, close } = await site.open({ ...still, path: "#teach", prepare });
  const rows = (page) => page.locator("#results tbody tr");
  const file = await savedFile(page, page.getByText("Save progress"));
  await button(page, "Delete the results of all classes").click();
  await expect(rows(page)).toHaveCount(0);
  await button(page, "Undo").click();
  await expect(rows(page)).toHaveCount(7);

  await button(page, "Delete the results of all classes").click();
  await page.reload();
  await page.getByText("Recently deleted (1)").click();
  await assertAccessible(page, "the bin");
  await button(page, "Restore").click();
  await expect(rows(page)).toHaveCount(7);
  await close();

  const other = await site.open({ ...still, path: "#teach" });
  await other.page.locator("#backup input").setInputFiles(file);
  await expect(other.page.locator("#backup [role=status]")).toContainText("rows of results: 7");
  await expect(rows(other.page)).toHaveCount(7);
  await other.close();
});
