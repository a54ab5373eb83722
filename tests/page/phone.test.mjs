// A phone votes over a network that loses requests and answers. The test plays the trainer's page.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { expect, launch } from "./harness.mjs";
import { begin } from "./classroom.mjs";
import { sheet } from "./visitor.mjs";

let browser;
before(async () => (browser = await launch()));
after(() => browser?.close());

const both = (text) => ({ en: text, zh: text });
const QUESTION = { question: "lesson/4", link: "", title: both("A lesson"), text: both(""), asks: both("How often?"), choices: ["once", "twice"].map(both), truth: [], why: both(""), closed: false };

/** Opens a question and one phone. `network.fate` decides what happens to the phone's votes. */
async function vote(t) {
  const served = await begin();
  t.after(served.stop);
  const headers = { Authorization: `Bearer ${served.trainer.split("#class-")[1]}`, "Content-Type": "application/json" };
  const show = (phase) => fetch(`${served.students}/now`, { method: "PUT", headers, body: JSON.stringify({ ...QUESTION, phase }) });
  const counts = async () => (await (await fetch(`${served.students}/now`, { headers })).json()).counted.counts;
  await show("open");
  const page = await browser.newPage({ locale: "en-US" });
  t.after(() => page.close());
  const network = { fate: (route) => route.continue() };
  await page.route("**/class/vote", (route) => network.fate(route));
  await page.goto(served.students);
  const choose = (name) => page.getByRole("button", { name }).click();
  const says = (text) => page.getByRole("status").getByText(text).waitFor();
  return { page, network, show, counts, choose, says };
}

const FAULTS = {
  "is lost": (route) => route.abort(),
  "is refused by a proxy": (route) => route.fulfill({ status: 502 }),
};

for (const [name, fault] of Object.entries(FAULTS)) {
  test(`a vote that ${name} is sent again, also a changed one, and is in only when the server has it`, async (t) => {
    const { page, network, counts, choose, says } = await vote(t);
    // No news reaches the phone from now on, so it must try again by itself.
    await page.getByRole("button", { name: "once" }).waitFor();
    await page.route("**/class/now?*", () => {});
    for (const [choice, before, after] of [["once", [0, 0], [1, 0]], ["twice", [1, 0], [0, 1]]]) {
      const triedTwice = new Promise((done) => {
        let tries = 0;
        network.fate = (route) => (++tries === 2 && done(), fault(route));
      });
      await choose(choice);
      await triedTwice;
      await expect(page.getByRole("status")).toHaveText("Sending your vote…", { useInnerText: true });
      assert.deepEqual(await counts(), before);
      network.fate = (route) => route.continue();
      await says("Your vote is in");
      assert.deepEqual(await counts(), after);
    }
  });
}

test("going back to the first choice counts, although the answer to the second was lost", async (t) => {
  const { network, counts, choose, says } = await vote(t);
  await choose("once");
  await says("Your vote is in");
  const arrived = new Promise((done) => (network.fate = (route) => route.fetch().then(() => done(route))));
  await choose("twice");
  const unanswered = await arrived;
  network.fate = (route) => route.continue();
  await choose("once");
  await unanswered.abort();
  await says("Your vote is in");
  assert.deepEqual(await counts(), [1, 0]);
});

test("when voting closes before a change arrives, the phone shows the vote that counts", async (t) => {
  const { page, network, show, choose, says } = await vote(t);
  await choose("once");
  await says("Your vote is in");
  network.fate = (route) => route.abort();
  await choose("twice");
  await show("counted");
  await says("Your last choice did not arrive in time");
  await page.getByText("You said: once").waitFor();
});

test("the trainer shares the students' address, without ?present", async (t) => {
  const served = await begin();
  t.after(served.stop);
  const page = await browser.newPage({ locale: "en-US", reducedMotion: "reduce", serviceWorkers: "block" });
  await page.goto(served.trainer.replace("127.0.0.1", "localhost"));
  await page.getByRole("button", { name: "Begin", exact: true }).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await page.keyboard.press("f");
  const dialog = await sheet(page, "Share");
  for (const field of ["#share-link", "#lesson-link"]) {
    await expect.poll(async () => (await dialog.locator(field).inputValue()).split("#")[0]).toBe(new URL("/", served.students).href);
  }
  await expect(dialog.locator(".local")).toHaveCount(0);
});
