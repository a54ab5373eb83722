// The tables: a chapter's designs, and all protocols of an arena.
import { after, before, test } from "node:test";
import { assertAccessible, expect, start } from "./harness.mjs";
import { headlineIs } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

test("on a phone, a cell opens its run, Back returns to that cell, and the table leads to the next chapter", async () => {
  const phone = { width: 390, height: 844, touch: true };
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: "#learn", ...phone });
  const filled = () => page.locator(".designs[aria-busy=false]").waitFor();
  await page.locator("a[href='#learn/locks/table']").tap();
  await filled();
  await assertAccessible(page);
  await expect.poll(() => page.locator(".lab-table").evaluate((table) => table.scrollWidth <= table.clientWidth)).toBe(true);

  const cell = page.locator("tr", { hasText: "Redis: lease and watchdog" }).locator("[data-head*=pauses] button");
  await expect(cell).toHaveText(/charged twice/, { useInnerText: true });
  await cell.scrollIntoViewIfNeeded();
  const place = await cell.boundingBox();
  await cell.tap();
  await headlineIs(page, "Order 42 charged twice");
  await page.getByRole("link", { name: "Back to the table" }).waitFor();
  await page.goBack();
  await filled();
  await expect.poll(() => cell.boundingBox()).toStrictEqual(place);

  await page.reload();
  await filled();
  await page.getByRole("link", { name: /Next chapter/ }).tap();
  await page.waitForURL(/the-task-that-died-with-its-worker/);
  await close();
});

test("on a phone, the table of all protocols keeps its heads in sight, and Back returns to a variant's cell", async () => {
  const phone = { width: 390, height: 664, touch: true };
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: "#playground", ...phone });
  await page.locator("#transactions").getByRole("link", { name: "Compare all protocols" }).tap();
  await page.locator(".designs[aria-busy=false]").waitFor();
  await assertAccessible(page);
  await expect.poll(() => page.locator(".home").evaluate((home) => home.scrollWidth <= home.clientWidth)).toBe(true);

  await page.getByRole("button", { name: /TCC.*variant/ }).tap();
  const cell = page.locator("tr + tr td button").last();
  await cell.evaluate((cell) => cell.scrollIntoView({ block: "center" }));
  await expect(page.getByRole("columnheader", { name: "nothing goes wrong" })).toBeInViewport();
  const place = await cell.boundingBox();
  await cell.tap();
  await page.getByRole("link", { name: "Back to the table" }).waitFor();
  await page.goBack();
  await expect.poll(() => cell.boundingBox()).toStrictEqual(place);

  await page.reload();
  await page.getByRole("link", { name: "Which design, when?" }).tap();
  await page.waitForURL(/learn\/transactions\/table/);
  await page.getByRole("link", { name: "Compare all protocols" }).tap();
  await page.waitForURL(/playground\/commit\/table/);
  await close();
});
