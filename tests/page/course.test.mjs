// A trainer adds a lesson from a file, presents a course to two phones, and takes results and hand-out home.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { chromium } from "playwright-core";
import { begin } from "./classroom.mjs";
import { assertAccessible, chromiumArgs, chromiumPath, started } from "./harness.mjs";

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

let browser, served;
before(async () => {
  browser = await chromium.launch({ executablePath: chromiumPath, args: chromiumArgs });
  served = await begin();
});
after(() => Promise.all([browser?.close(), served?.stop()]));

async function open(address, width, height) {
  const context = await browser.newContext({ locale: "en-US", reducedMotion: "reduce", serviceWorkers: "block", viewport: { width, height } });
  context.setDefaultTimeout(20_000);
  const page = await context.newPage();
  await page.goto(address);
  return page;
}

async function saved(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name }).click()]);
  return readFileSync(await file.path(), "utf8");
}

test("a course with a lesson of one's own, from its file to the results", async () => {
  const trainer = await open(served.trainer, 1920, 1080);
  await started(trainer);
  await trainer.getByRole("button", { name: "Begin" }).click();
  await trainer.keyboard.press("f");
  await trainer.getByRole("button", { name: "Lessons", exact: true }).click();
  await trainer.getByRole("heading", { name: "Your own lessons" }).click();
  const notepad = Buffer.from(`\ufeff${MINE}`, "utf16le");
  await trainer.getByLabel("Open lesson files").setInputFiles({ name: "mine.script", mimeType: "text/plain", buffer: notepad });
  assert.equal(await saved(trainer, "Save as a file"), MINE);

  await trainer.getByRole("heading", { name: "Plan a course" }).click();
  for (const name of ["Shipped twice", "=Our checkout"]) await trainer.getByRole("checkbox", { name }).check();
  await assertAccessible(trainer, "own lessons and the plan");
  await trainer.evaluate(() => void (window.print = () => {}));
  await trainer.getByRole("button", { name: "Print the hand-out" }).click();
  await trainer.locator("#handout article img").nth(1).waitFor({ state: "attached" });
  assert.match(await trainer.locator("#handout article").first().textContent(), /^Shipped twice.*What happened.*The cure.*In your system/s);
  await trainer.getByRole("button", { name: "Present the course" }).click();

  const phones = [await open(served.students, 390, 844), await open(served.students, 390, 844)];
  const slides = [];
  while (slides.at(-1) !== "Results of the class") {
    if (await trainer.getByText(/^Votes: 0/).isVisible()) {
      for (const [nth, phone] of phones.entries()) await phone.getByRole("button").nth(nth).click();
      await trainer.getByText(/^Votes: 2/).waitFor();
    }
    await trainer.keyboard.press("PageDown");
    await trainer.evaluate(() => new Promise(requestAnimationFrame));
    slides.push(...(await trainer.locator(".slide h2").allTextContents()));
  }
  assert.deepEqual(slides, ["Your own system", "One task each for tomorrow", "Results of the class"]);
  await assertAccessible(trainer, "the results");
  assert.match(await saved(trainer, "Save as CSV"), /^"'=Our checkout","How many parcels leave\?","One","2","50","One","1","Two","1"/m);

  await phones[0].getByText("Your score: 2 of 3 right.").waitFor();
  await phones[1].getByText("Your score: 1 of 3 right.").waitFor();
  await phones[0].getByRole("link", { name: "Open the whole course" }).click();
  await phones[0].getByText("Your course: lesson 1 of 2").waitFor();
});
