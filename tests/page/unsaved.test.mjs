// The server of a class cannot save it, and is restarted. tests/cli/unsaved_class.rs has the server's rules.
import assert from "node:assert/strict";
import { test } from "node:test";
import { begin, fillDisk } from "./classroom.mjs";
import { assertAccessible, expect, launch } from "./harness.mjs";

const UNSAVED = "The server cannot save the class";
const warning = (page) => page.locator(".class-warning");

/** Starts a server and a browser that end with the test `t`. */
async function classroom(t) {
  const browser = await launch();
  const room = { served: await begin() };
  t.after(() => Promise.all([room.served.stop(), browser.close()]));
  /** Opens an address on a new device, or in a new tab `beside` a page. */
  room.open = async (address, { beside, locale = "en-US" } = {}) => {
    const context = beside?.context() ?? (await browser.newContext({ locale, reducedMotion: "reduce", serviceWorkers: "block" }));
    const page = await context.newPage();
    await page.goto(address);
    return page;
  };
  room.restart = async (...options) => {
    await room.served.stop();
    room.served = await begin(room.served.port, ...options);
  };
  return room;
}

async function turnTo(trainer, text) {
  for (let presses = 0; !(await trainer.getByText(text).isVisible()); presses++) {
    assert(presses < 40, `no slide says ${text}`);
    await trainer.keyboard.press("PageDown");
  }
}

/** From the invitation, goes to the first of two questions. */
async function askFirstQuestion(trainer) {
  await trainer.getByRole("dialog").getByRole("button", { name: /Two hours/ }).click();
  await trainer.locator(".slide .agenda").getByRole("button", { name: "The lock that expired" }).click();
  await turnTo(trainer, "Votes: 0.");
}

async function vote(phone, nth) {
  await phone.getByRole("button").nth(nth).click();
  await phone.getByText("Your vote is in.").waitFor();
}

/** Waits until the trainer's page has all that the server has now. The first exchange may have begun earlier. */
async function backedUp(trainer) {
  const isReport = (answer) => answer.ok() && answer.request().method() === "GET" && answer.url().endsWith("/class/now");
  for (let exchange = 0; exchange < 3; exchange++) await trainer.waitForResponse(isReport);
}

test("the projector says that saving fails, and a restart loses no vote and no score", async (t) => {
  const room = await classroom(t);
  const trainer = await room.open(room.served.trainer);
  await askFirstQuestion(trainer);
  const [stays, leaves] = [await room.open(room.served.students), await room.open(room.served.students)];
  await vote(stays, 0);
  await expect(warning(trainer)).toHaveCount(0);

  const freeDisk = await fillDisk(room.served.port);
  await vote(leaves, 1);
  await expect(warning(trainer)).toContainText(UNSAVED);
  await assertAccessible(trainer, "a class that is not saved");
  await turnTo(trainer, "The answer:");
  const scores = await Promise.all([stays, leaves].map((phone) => phone.getByText(/Your score: \d of 1/).textContent()));
  await turnTo(trainer, "Votes: 0.");
  await vote(leaves, 0);
  await vote(stays, 0);
  await leaves.goto("about:blank"); // so it cannot send its vote again
  await backedUp(trainer);

  // A phone changes its mind, and the trainer's page does not hear of it before the server is killed.
  await trainer.goto("about:blank");
  await vote(stays, 1);
  await room.restart();
  await stays.getByText("The server has restarted.").waitFor();
  await trainer.goto(room.served.trainer);
  await trainer.getByText("Votes: 2. Phones: 1.").waitFor();
  await stays.getByText("Your vote is in.").waitFor();
  await expect(warning(trainer)).toContainText(UNSAVED);
  const chinese = await room.open(room.served.trainer, { locale: "zh-CN" });
  await expect(warning(chinese)).toContainText("服务器无法保存课堂");

  await trainer.keyboard.press("PageDown");
  await expect(stays.locator("li b").nth(0)).toHaveText("1");
  await expect(stays.locator("li b").nth(1)).toHaveText("1");
  await leaves.goto(room.served.students);
  for (let presses = 0; !(await trainer.getByText("The answer:").isVisible()); presses++) {
    assert(presses < 10, "the first answer does not come");
    await trainer.keyboard.press("PageUp");
  }
  for (const [nth, phone] of [stays, leaves].entries()) await phone.getByText(scores[nth]).waitFor();

  freeDisk();
  for (const page of [trainer, chinese]) await expect(warning(page)).toHaveCount(0);
  assert.deepEqual(await trainer.evaluate(() => Object.keys(localStorage).filter((key) => key.includes("backup"))), []);
});

test("a page whose own storage is full brings the class back, with the answer that it showed meanwhile", async (t) => {
  const room = await classroom(t);
  const trainer = await room.open(room.served.trainer);
  await askFirstQuestion(trainer);
  await backedUp(trainer);
  await trainer.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await fillDisk(room.served.port);
  const phone = await room.open(room.served.students);
  await vote(phone, 0);
  await backedUp(trainer);
  await warning(trainer).getByRole("button", { name: "Close" }).click();

  await room.served.stop();
  await warning(trainer).getByText("No connection").waitFor();
  await turnTo(trainer, "The answer:");
  const seenChoice = await phone.locator("[aria-pressed=true]").textContent();
  await phone.getByRole("button").nth(1).click(); // after the answer
  await room.restart();
  await phone.getByText(/Your score: \d of 1/).waitFor();
  await phone.getByText(new RegExp(`(Right|You said): ${seenChoice}`)).waitFor();
  await expect(phone.locator("li b").nth(1)).toHaveText("0");
  await warning(trainer).getByText(UNSAVED).waitFor();
});

test("a new class that was never saved goes on under a new link, and the class before it stays over", async (t) => {
  const room = await classroom(t);
  const oldLink = room.served.trainer;
  const oldTab = await room.open(oldLink);
  await askFirstQuestion(oldTab);
  await fillDisk(room.served.port);
  await vote(await room.open(room.served.students), 0);
  await expect(warning(oldTab)).toContainText(UNSAVED);

  await room.restart("--new-class");
  await oldTab.getByText("The server has started a new class").waitFor();
  await expect(warning(oldTab)).toHaveCount(0);
  for (const context of oldTab.context().browser().contexts()) await context.close();
  const trainer = await room.open(room.served.trainer);
  await askFirstQuestion(trainer);
  const phones = [await room.open(room.served.students), await room.open(room.served.students)];
  for (const phone of phones) await vote(phone, 0);
  await turnTo(trainer, "The answer:");
  for (const phone of phones) await phone.getByText(/Your score: \d of 1/).waitFor();
  await backedUp(trainer);

  await room.restart();
  assert.notEqual(room.served.trainer, oldLink);
  await expect(warning(trainer)).toContainText("Open its new trainer's link in this browser");
  await phones[0].getByText("Waiting for the trainer.").waitFor();
  const newTab = await room.open(room.served.trainer, { beside: trainer });
  await newTab.getByText("of 2 were right.").waitFor();
  for (const phone of phones) await phone.getByText(/Your score: \d of 1/).waitFor();
  await expect(warning(trainer)).toHaveCount(0);
  await expect(warning(newTab)).toContainText(UNSAVED);
});
