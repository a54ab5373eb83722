// Homework: from the trainer's link through three students' browsers into a CSV.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { breakTheLock, codeOf, doHomework } from "./classroom.mjs";
import { assertAccessible, editorIn, expect, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const device = (path, size) => site.open({ first: true, reducedMotion: "reduce", path, ...size });

async function saved(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name }).click()]);
  return readFileSync(await file.path());
}

test("on a phone, each exercise begins with its premise", async () => {
  for (const [name, premise, task] of [[/fix it/i, /^Alice withdraws.*debited twice/, ".fixes"], [/break it/i, /^Alice withdraws/, ".review-task"]]) {
    const { page, close } = await device("#learn/homework/balance-fix.balance-break", { width: 390, height: 664 });
    await page.getByRole("link", { name }).click();
    await expect(page.getByText(premise)).toBeInViewport({ ratio: 1 });
    assert((await page.getByText(premise).boundingBox()).y < (await page.locator(task).boundingBox()).y);
    await close();
  }
});

test("three students hand in by mail, by file and by chat, and a code that was cut off costs them nothing", async () => {
  const trainer = await device("#teach");
  await trainer.page.locator(".marking li", { hasText: /lock/i }).getByRole("checkbox").first().check();
  const { hash } = new URL(await trainer.page.getByLabel("Link to the homework", { exact: true }).inputValue());

  const first = await device(hash, { width: 390, height: 664 });
  await doHomework(first.page);
  const mail = `Here it is.\n\n${(await codeOf(first.page, "=Student <b>1")).replaceAll(/^/gm, "> ")}`;
  await assertAccessible(first.page, "a student's homework");
  await first.close();

  const second = await device(hash);
  await second.page.getByRole("link", { name: /break it/i }).click();
  await breakTheLock(second.page);
  await second.page.getByRole("link", { name: "That counts. Back to the homework" }).click();
  await second.page.reload();
  await codeOf(second.page, "学员 2");
  const file = await saved(second.page, "Save as a file");
  await second.close();

  const third = await device(hash);
  const chat = (await codeOf(third.page, "Student 3")).replaceAll("\n", " ");
  const cut = (await codeOf(third.page, "Student 4")).slice(0, 70);
  await third.close();

  const { page } = trainer;
  await page.getByPlaceholder("Paste codes here").fill(mail);
  await page.getByLabel("Drop files here").setInputFiles({ name: "homework.txt", mimeType: "text/plain", buffer: file });
  await page.getByRole("row", { name: /学员 2 1\/2/ }).waitFor();
  await page.getByPlaceholder("Paste codes here").fill(`${cut}\n${chat}`);
  await expect(page.locator(".marking .wrong")).toHaveText(/Student 4.*cut off or changed/);
  await page.getByLabel("Drop files here").setInputFiles({ name: "gbk.txt", mimeType: "text/plain", buffer: Buffer.from([0xcb, 0xf8]) });
  await expect(page.locator(".marking .wrong").last()).toHaveText(/^gbk\.txt: Line 1 is not UTF-8/);
  await page.reload();
  await page.getByText("Hand-ins: 3").waitFor();
  await assertAccessible(page, "the hand-ins");
  const rows = String(await saved(page, "Save as CSV")).replaceAll('"', "").trimEnd().split("\r\n").slice(1);
  assert.match(rows[0], /^'=Student <b>1,2,1,lose “charge #1” worker-a → bank,3,1,.*token from a sequence/);
  assert.deepEqual(rows.slice(1), ["学员 2,1,1,lose “charge #1” worker-a → bank,3,0,not solved,", "Student 3,0,0,not solved,,0,not solved,"]);

  await page.getByRole("button", { name: "✓ lose “charge #1” worker-a → bank" }).first().click();
  await page.locator(".headline", { hasText: "charged twice" }).waitFor();
  await trainer.close();
});

test("programs are judged again, and an endless loop or a failed worker costs only its own row", async () => {
  const trainer = await device("#teach");
  const { page } = trainer;
  await page.getByLabel("Repair the code: Try until it works").check();
  const student = await device(new URL(await page.getByLabel("Link to the homework", { exact: true }).inputValue()).hash);
  const codes = [];
  for (const [name, body] of [["A", "return False"], ["B", "while True: pass"], ["C", "north.debit(id); south.credit(id); return True"]]) {
    await student.page.getByRole("link", { name: /Try until it works/ }).click();
    await editorIn(student.page).fill(`def transfer(id):\n    ${body}\n`);
    if (name === "C") await student.page.getByRole("button", { name: "Find a way to break it" }).click();
    await student.page.getByRole("link", { name: name === "C" ? "That counts" : "Back to the homework" }).click();
    codes.push(await codeOf(student.page, name));
  }
  await student.page.getByRole("heading", { name: "1 of 1 solved" }).waitFor();
  await student.close();

  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (request) {
      if (request.includes("return False")) setTimeout(() => this.dispatchEvent(new Event("error")));
      else postMessage.call(this, request);
    };
  });
  await page.getByPlaceholder("Paste codes here").fill(codes.join(""));
  const verdicts = page.locator(".marks summary");
  await expect(verdicts).toHaveText([/^not judged/, /^✕.*line 2/i, /^✓/]);
  await page.reload();
  await expect(verdicts).toHaveText([/^✕/, /^✕/, /^✓/]);
  await verdicts.last().click();
  await expect(page.getByText("north.debit(id)")).toBeVisible();
  await assertAccessible(page, "the programs");
  assert.match(String(await saved(page, "Save as CSV")), /"C","1","1",.*"def transfer/);
  await trainer.close();
});
