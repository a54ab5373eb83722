// A trainer adds a lesson from a file, presents a course to two phones, and takes results and hand-out home.
// Then further classes come.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { begin, devices } from "./classroom.mjs";
import { assertAccessible, expect, root } from "./harness.mjs";

const MINE = `title =Our checkout
teaser One lost 200.
run checkout/webhooks
at 0s submit order 42
play until provider charges
say Alice has paid.
ask How many parcels leave?
right One
choice Two
given Nothing fails.
because One notification ships once.
play until quiet
say In your system: count the parcels.
`;

async function saved(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name }).click()]);
  return readFileSync(await file.path(), "utf8");
}

test("a course with a lesson of one's own, from its file to the results", async (t) => {
  const open = await devices(t);
  const served = await begin();
  t.after(() => served.stop());
  const trainer = await open(served.trainer, 1920, 1080);
  await trainer.getByRole("button", { name: "Begin" }).click();
  await trainer.getByRole("button", { name: "Exit" }).click();
  await trainer.getByText("No class has voted yet").waitFor();
  const gbk = Buffer.from("title \xcb\xf8", "latin1");
  await trainer.getByLabel("Open lesson files").setInputFiles({ name: "gbk.script", mimeType: "text/plain", buffer: gbk });
  await trainer.getByText("gbk.script: Line 1 is not UTF-8 text.").first().waitFor();
  const notepad = Buffer.from(`\ufeff${MINE}`, "utf16le");
  await trainer.getByLabel("Open lesson files").setInputFiles({ name: "mine.script", mimeType: "text/plain", buffer: notepad });
  assert.equal((await saved(trainer, "Save as a file")).replace(/^# id: .*\n/, ""), MINE);

  await trainer.getByRole("checkbox", { name: "Shipped twice" }).check();
  await trainer.getByRole("group", { name: "Chapters" }).getByRole("button", { name: "Your own lessons" }).click();
  await trainer.getByRole("checkbox", { name: "=Our checkout" }).check();
  await assertAccessible(trainer, "own lessons and the plan");
  await trainer.getByRole("button", { name: "Link and hand-out: Your course" }).click();
  await trainer.evaluate(() => void (window.print = () => {}));
  await trainer.getByRole("button", { name: "Print the hand-out" }).click();
  await trainer.locator("#handout article img").nth(1).waitFor({ state: "attached" });
  await expect(trainer.locator("#handout .handout-course")).toHaveText("Faultline: 2 lessons");
  await expect(trainer.locator("#handout article").first()).toHaveText(/^Shipped twice.*What happened.*The same run, cured.*In your system/s);
  await expect(trainer.locator("#handout article").first().locator(".printed-line.to-blame")).toHaveCount(1);
  await expect(trainer.locator("#handout .printed-cure")).toHaveText(/\+ /);
  await trainer.keyboard.press("Escape");
  await trainer.locator(".planner").getByRole("button", { name: "Present: Your course" }).click();

  const phones = [await open(served.students, 390, 844), await open(served.students, 390, 844)];
  // Each choice belongs to one question, because a phone may still show the question before.
  const ballots = [
    [/^A query/, /the same id$/],
    [/^Remember the id in Redis/, /^Answer 200 at once, then ship/],
    [/^One$/, /^Two$/],
  ];
  const slides = [];
  while (slides.at(-1) !== "Results of the class") {
    if (await trainer.getByText(/^Votes: 0/).isVisible()) {
      for (const [nth, name] of ballots.shift().entries()) await phones[nth].getByRole("button", { name }).click();
      await trainer.getByText(/^Votes: 2/).waitFor();
    }
    await trainer.keyboard.press("PageDown");
    slides.push(...(await trainer.locator(".slide:not(.opening) h2").allTextContents()));
  }
  assert.deepEqual(slides, ["Your own system", "One task each for tomorrow", "Results of the class"]);
  await assertAccessible(trainer, "the results");
  assert.match(await saved(trainer, "Save as CSV"), /^"'=Our checkout","How many parcels leave\?","One","2","50","One","1","Two","1"/m);

  await phones[0].getByText("Your score: 1 of 3 right.").waitFor();
  await phones[1].getByText("Your score: 1 of 3 right.").waitFor();
  await phones[0].getByRole("link", { name: "Open the whole course" }).click();
  await phones[0].getByText("Your course: lesson 1 of 2").waitFor();
});

test("each class begins with the invitation and has results of its own, beside those of an earlier release", async (t) => {
  const open = await devices(t);
  const sessions = readFileSync(`${root}/tests/data/released/c487f02.jsonl`, "utf8").trim().split("\n").map((line) => JSON.parse(line));
  const atItsResults = new Map(sessions).get("class-results-zh").replace('"lang":"zh"', '"lang":"en"');
  let server = await begin();
  try {
    const trainer = await open(new URL("/static/notes.html", server.trainer).href, 1280, 720);
    await trainer.evaluate((session) => localStorage.setItem("faultline", session), atItsResults);
    await trainer.clock.setFixedTime("2026-03-30T12:00");
    const turnTo = async (goal) => {
      for (let presses = 0; !(await goal.isVisible()); presses++) {
        assert(presses < 300, `no slide has ${goal}`);
        await trainer.keyboard.press("PageDown");
      }
    };
    const vote = async (choice, votes) => {
      const phone = await open(server.students, 390, 844);
      await phone.getByRole("button", { name: choice }).click();
      await trainer.getByText(`Votes: ${votes}.`).waitFor();
      await phone.close();
    };
    const beginClass = async () => {
      await trainer.goto(server.trainer);
      await trainer.getByRole("button", { name: "Begin", exact: true }).click();
      await expect(trainer.locator(".results"), "the new class sees no answers").toHaveCount(0);
      await turnTo(trainer.getByText("Votes: 0."));
    };

    await beginClass();
    await vote("has not been charged", 1);
    await trainer.reload();
    await trainer.getByText("Votes: 1.").waitFor();
    await expect(trainer.getByRole("dialog"), "a reload stays in the class").toHaveCount(0);
    await vote("Nothing about", 2);
    await turnTo(trainer.locator(".results"));
    await expect(trainer.locator(".results caption")).toHaveText(["Class 1, 2026-03-30"]);

    await (await open(server.students, 390, 844)).getByText("One task each for tomorrow").waitFor();
    await trainer.waitForResponse(/class\/now$/); // the server has saved that the course is over
    await server.stop();
    server = await begin(server.port);
    await beginClass();
    await vote("Nothing about", 1);
    await trainer.getByRole("button", { name: "Exit" }).click();
    await trainer.locator(".home .results").waitFor();
    const tables = await trainer.locator(".results table").evaluateAll((all) => all.map((table) => [table.caption.textContent, table.tBodies[0].rows.length]));
    assert.deepEqual(tables, [["Class 2, 2026-03-30", 1], ["Class 1, 2026-03-30", 1], ["Earlier votes, without a date", 13]]);
    await assertAccessible(trainer, "the results of all classes");
    const [head, second, first, earlier] = (await saved(trainer, "Save as CSV")).split("\r\n");
    assert.match(head, /,"Class","Date"$/);
    assert.match(second, /^"Did the charge go through\?",.*,"1","100",.*,"2","2026-03-30"$/);
    assert.match(first, /^"Did the charge go through\?",.*,"2","50",.*,"1","2026-03-30"$/);
    assert.match(earlier, /,"",""$/);
  } finally {
    await server.stop();
  }
});
