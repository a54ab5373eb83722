// Rush hour: a thousand customers, one fault, and the same customers with a fix.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { after, before, test } from "node:test";
import { assertAccessible, expect, faultline, start } from "./harness.mjs";
import { headlineIs } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const LINK = "#playground/lock/redis/rush-hour?set=fencing=off&rate=2&loss=2&pauses=2&fault=at+20s+pause+worker-a+40s&fix=key=per-order";

const button = (page, name) => page.getByRole("button", { name });
const counter = (page, row, kind) => page.locator(".rush-row").nth(row).locator(`li.${kind} b`).first();

/** The place of the first row's first red cross, in the window. */
const redCross = (page) =>
  page.locator(".rush-dots path.broken").first().evaluate((path) => {
    const [x, y] = path.getAttribute("d").match(/\d+/g).map(Number);
    const point = new DOMPoint(x, y).matrixTransform(path.getScreenCTM());
    return [point.x, point.y];
  });

for (const [device, size] of [
  ["laptop", { width: 1366, height: 650 }],
  ["phone", { width: 390, height: 664, touch: true }],
]) {
  test(`on a ${device}, six presses lead from the lock lesson's end to red dots, their reason and the key`, async () => {
    const { page, close } = await site.open({ first: true, path: "#learn/the-lock-that-expired/advice", ...size });
    await button(page, "Rush hour").click();
    await expect(counter(page, 0, "at-once")).not.toHaveText("0");
    await button(page, "Pause worker-a for 40 s").click();
    await expect(counter(page, 0, "broken")).not.toHaveText("0");
    await (size.touch ? page.touchscreen.tap(...(await redCross(page))) : page.mouse.click(...(await redCross(page))));
    await headlineIs(page, "Order 42 charged twice");
    await button(page, "Why?").click();
    await expect(page.locator(".why-words")).toContainText("worker-a");
    await page.keyboard.press("Escape");
    await page.getByRole("link", { name: "Back to Rush hour" }).click();
    await button(page, "Try the fix").click();
    await expect(page.locator(".rush-next")).toContainText(/charged twice\. \d+ wait\. With the change, none of these is harmed/);
    await expect(counter(page, 1, "broken")).toHaveText("0");
    for (const row of [0, 1]) await expect(counter(page, row, "broken")).toBeInViewport();
    await expect(button(page, "Search for a run that breaks it")).toHaveCount(1);
    await assertAccessible(page);
    assert.ok(await page.locator("main").evaluate((main) => main.scrollWidth <= main.clientWidth));
    if (!size.touch) assert.ok(await page.locator("main").evaluate((main) => main.scrollHeight <= main.clientHeight));
    await close();
  });
}

test("a link restores a rush hour, and the command in Share prints the same counts", async () => {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: LINK });
  await page.locator(".rush.over").waitFor();
  await button(page, "Share").click();
  await expect(page.locator("#share-link")).toHaveValue(site.url + LINK);
  const command = await page.locator("#share-command").inputValue();
  const words = command.match(/"[^"]*"|\S+/g).map((word) => word.replaceAll('"', ""));
  const { rows } = JSON.parse(spawnSync(faultline, [...words.slice(1), "--json"]).stdout);
  assert.equal(rows.length, 2);
  for (const [nth, row] of rows.entries()) {
    const broken = row.broken[0]?.customers.length ?? 0;
    const counts = { "at-once": row.paid_at_once, waited: row.waited, unanswered: row.never_answered, broken };
    for (const [kind, count] of Object.entries(counts)) await expect(counter(page, nth, kind)).toHaveText(String(count));
    await expect(page.locator(".rush-small").nth(nth)).toContainText(`${row.messages_per_payment.toFixed(1)} messages`);
  }
  await close();
});

test("the keyboard opens one bad run after the other, and any other dot", async () => {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: LINK });
  const customer = async () => Number((await page.locator("#lesson-title").innerText()).match(/\d+/)[0]);
  const opened = [];
  for (let nth = 0; nth < 2; nth++) {
    await page.locator(".rush.over").waitFor();
    await page.keyboard.press("n");
    await headlineIs(page, "Order 42 charged twice");
    opened.push(await customer());
    await page.getByRole("link", { name: "Back to Rush hour" }).press("Enter");
  }
  assert.ok(opened[0] < opened[1]);
  await page.locator(".rush-dots").first().press("ArrowDown");
  await expect(page.locator(".rush-dots span")).toContainText(`Customer ${opened[1] + 1}`);
  await page.keyboard.press("Enter");
  await expect.poll(customer).toBe(opened[1] + 1);
  await close();
});

test("a trainer presents it from a lesson's last slide with a clicker, and returns there", async () => {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: "?present#teach/in-doubt-for-ever/advice" });
  await button(page, "Rush hour").click();
  for (const told of ["No money is harmed", "money stays locked", "With the change, none of these is harmed"]) {
    await expect(page.locator(".rush-present .rush-next")).toContainText(told);
    await page.keyboard.press("PageDown");
  }
  await page.waitForURL(/present#teach\/in-doubt-for-ever/);
  await close();
});
