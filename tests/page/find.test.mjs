// Everything can be found, by the names that people bring.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

async function openList(page, name = "Lessons") {
  await page.getByRole("button", { name, exact: true }).click();
  return page.getByRole("dialog");
}

test("the first list has every arena, with its lessons and protocols", async () => {
  const { page, close } = await site.open({ first: true });
  const dialog = await openList(page);
  const numbers = await dialog.locator(".chapter summary small").allInnerTexts();
  const sum = (what) => numbers.reduce((sum, text) => sum + Number(new RegExp(`(\\d+) ${what}`).exec(text)?.[1] ?? 0), 0);
  assert.equal(sum("lessons"), 49);
  assert.equal(sum("protocols"), 66);
  await close();
});

test("a product leads to the nearest protocol, with an honest word", async () => {
  const { page, close } = await site.open({ reducedMotion: "reduce" });
  const dialog = await openList(page);
  await dialog.getByRole("searchbox").fill("kafka");
  await dialog.getByText(/Kafka is not here itself/).waitFor();
  await assertAccessible(page, "what was found");
  await dialog.getByRole("button", { name: /Acknowledgements, as in Celery/ }).click();
  await dialog.waitFor({ state: "detached" });
  await page.getByRole("heading", { name: "Acknowledgements, as in Celery" }).waitFor();
  await close();
});

test("a slip of the pen is corrected, in Chinese too", async () => {
  const { page, close } = await site.open({ language: "zh" });
  const dialog = await openList(page, "课程");
  await dialog.getByRole("searchbox").fill("redison");
  await dialog.getByRole("button", { name: "你要找的是“Redisson”吗？" }).click();
  await dialog.getByText(/Java 开发者熟悉的 RLock/).waitFor();
  await close();
});
