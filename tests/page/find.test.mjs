// The map: everything can be found, by the names and symptoms that people bring, and progress can be taken along.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { assertAccessible, expect, start } from "./harness.mjs";
import { goTo, turnTo } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const MAP = { reducedMotion: "reduce", first: true, path: "#learn" };
const PHONE = { width: 390, height: 844, touch: true };
const lesson = (page, title) => page.locator(".map-row", { hasText: title });

test("the pictures take no room of their own, and follow the language", async () => {
  const { page, close } = await site.open({ ...MAP, ...PHONE });
  await page.locator(".close-up").getByText("debited twice").waitFor();
  await page.locator(".lang").click();
  await page.locator(".close-up").nth(6).getByText("缺少存款 #1").waitFor();
  const size = () => page.locator("main").evaluate((main) => [main.scrollWidth, main.scrollHeight]);
  const [, height] = await size();
  await page.locator(".close-up").evaluateAll((pictures) => pictures.forEach((picture) => picture.remove()));
  await expect.poll(size).toStrictEqual([PHONE.width, height]);
  await close();
});

test("a product leads to the nearest protocol, with an honest word", async () => {
  const { page, close } = await site.open(MAP);
  await page.getByRole("searchbox").fill("pulsar");
  await page.getByText(/Pulsar is not here itself/).waitFor();
  await assertAccessible(page, "what was found");
  await page.getByRole("link", { name: /Kafka consumer group/ }).click();
  await page.getByRole("heading", { name: "Kafka consumer group" }).waitFor();
  await close();
});

test("two names lead to the table that compares them", async () => {
  const { page, close } = await site.open(MAP);
  await page.getByRole("searchbox").fill("Redis vs ZooKeeper");
  await page.locator(".map-found a").first().click();
  await page.waitForURL(/#learn\/locks\/table$/);
  await page.locator(".designs[aria-busy=false] tr", { hasText: "ZooKeeper: session" }).waitFor();
  await close();
});

test("the Playground's finder narrows its protocols by product or symptom, and outlasts a reload", async () => {
  const { page, close } = await site.open({ ...MAP, path: "#playground" });
  await page.getByRole("searchbox").pressSequentially("pulsar");
  await page.getByText(/Pulsar is not here itself/).waitFor();
  await expect(page.locator(".protocols b")).toHaveText(["Kafka consumer group"], { useInnerText: true });
  await assertAccessible(page, "the protocols that were found");
  await page.getByRole("searchbox").fill("we had two leaders today");
  await page.reload();
  await page.locator(".protocols b").getByText("Raft", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Show all chapters" }).click();
  await page.locator(".protocols b").getByText("Redlock", { exact: true }).waitFor();
  await close();
});

test("a file takes the progress from a desk to a phone, which continues at the same part", async () => {
  const desk = await site.open({ ...MAP, path: "#learn/the-owner-died/cure" });
  await turnTo(desk.page, 5);
  await goTo(desk.page, "learn");
  await lesson(desk.page, "Shipped twice").click();
  await desk.page.locator(".prologue").waitFor();
  for (const part of [1, 2]) await turnTo(desk.page, part);
  const stopped = desk.page.url();
  await goTo(desk.page, "learn");
  const [download] = await Promise.all([desk.page.waitForEvent("download"), desk.page.getByText("Save progress").click()]);
  assert.equal(download.suggestedFilename(), "faultline-progress.json");
  const saved = readFileSync(await download.path());
  await desk.close();

  const { page, close } = await site.open({ ...MAP, ...PHONE });
  for (const [buffer, answer] of [
    [Buffer.alloc(9_000_000), "too large"],
    [Buffer.from("run lock/redis"), "not a progress file"],
    [saved, "lessons done: 1; lessons begun: 1"],
  ]) {
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.getByText("Open progress").tap()]);
    await chooser.setFiles({ name: "progress.json", mimeType: "application/json", buffer });
    await page.getByRole("status").getByText(answer).waitFor();
  }
  await assertAccessible(page, "the map with progress");
  await page.reload();
  await page.getByRole("link", { name: /^Continue/ }).tap();
  await page.waitForURL(stopped);
  await close();
});

test("a file that is dropped on the editor is inserted only if it is text", async () => {
  const { page, close } = await site.open({ ...MAP, path: "#code/script" });
  const editor = page.locator(".cm-content");
  const drop = async (name, bytes) => {
    const dataTransfer = await page.evaluateHandle(([name, bytes]) => {
      const dropped = new DataTransfer();
      dropped.items.add(new File([new Uint8Array(bytes)], name));
      return dropped;
    }, [name, [...bytes]]);
    await editor.dispatchEvent("drop", { dataTransfer });
  };
  await drop("gbk.script", Buffer.from("# refused \xcb\xf8\n", "latin1"));
  await page.getByText("gbk.script: Line 1 is not UTF-8 text.").first().waitFor();
  await drop("notepad.script", Buffer.from("\ufeff# 锁过期\n", "utf16le"));
  await editor.getByText("锁过期").waitFor();
  assert.doesNotMatch(await editor.textContent(), /refused/);
  await close();
});

test("a progress file that is dropped on the script editor is no script", async () => {
  const { page, close } = await site.open({ ...MAP, path: "#code/script" });
  const dataTransfer = await page.evaluateHandle(() => {
    const [dropped, progress] = [new DataTransfer(), { format: "faultline-progress", version: 1, done: ["double-spend"], stops: [] }];
    dropped.items.add(new File([JSON.stringify(progress)], "faultline-progress (1).json"));
    return dropped;
  });
  await page.locator(".cm-content").dispatchEvent("drop", { dataTransfer });
  await lesson(page, "Double spend").getByRole("img", { name: "Done" }).waitFor();
  await page.waitForFunction(() => document.querySelector(".map-files").getBoundingClientRect().bottom <= innerHeight);
  await close();
});
