// The page in motion: the first screen's film, and a cluster that runs. The clock stands still unless a test lets time pass.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, expect, installClock, start } from "./harness.mjs";
import { BEGIN, headlineIs, leave, place } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const button = (page, name) => page.getByRole("button", { name, exact: true });
const machine = (page, name) => page.locator(".s-card", { hasText: new RegExp(`^${name}`) });
const logs = (page) => page.locator(".s-grid title");
const frame = (page) => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));

async function pass(page, ms) {
  await page.clock.runFor(ms);
  await frame(page);
}

/** Lets time pass until something has this text, with no further press. */
async function watch(page, target, text, seconds = 40) {
  for (let turn = 0; turn < 2 * seconds && !(await target.filter({ hasText: text }).count()); turn++) await page.clock.runFor(500);
  await expect(target.filter({ hasText: text })).not.toHaveCount(0, { timeout: 1000 });
}

test("the first screen plays its story, rests on the damage, plays it again, and Back returns to it", async () => {
  const { page, close } = await site.open({ first: true, prepare: installClock });
  await page.getByText("Faultline runs real lock, commit and consensus protocols.").waitFor();
  await watch(page, page.locator(".beat"), "Its lease drains away.", 6);
  const left = async () => Number(/(\d+) s left/.exec(await machine(page, "redis").textContent())[1]);
  await pass(page, 500);
  const seconds = [await left()];
  for (let look = 0; look < 2; look++) await pass(page, 1000).then(async () => seconds.push(await left()));
  assert(seconds.slice(1).every((now, nth) => Math.abs(seconds[nth] - now - 7) <= 1), `it drains evenly: ${seconds}`);
  await page.locator(".stage-clock").getByText("7× faster").waitFor();

  await machine(page, "worker-a").click();
  await page.locator(".fault-menu").waitFor();
  await pass(page, 3000);
  assert.equal(await left(), seconds[2], "a touch takes over");
  await page.keyboard.press("Escape");
  await button(page, "Play").click();
  await watch(page, page.locator(".headline"), "charged twice", 14);
  await button(page, "Play again").click();
  await page.locator(".beat").getByText("One order, two workers, one lock.").waitFor();

  await button(page, BEGIN).click();
  await page.locator(".dots").waitFor();
  await page.goBack();
  await page.locator(".beat").waitFor();
  await button(page, "Double spend").click();
  await watch(page, page.locator(".headline"), "overdrawn", 20);
  await close();
});

for (const [device, how] of [["a laptop", {}], ["a phone", { width: 390, height: 664, touch: true }]]) {
  test(`on ${device}, five replicas are split, take deposits on both sides, and are healed`, async () => {
    const { page, close } = await site.open({ ...how, first: true, path: "#playground/agree/raft", prepare: installClock });
    const [caption, majority] = [page.locator(".caption"), page.locator(".majority")];
    const choose = async (name, choice) => {
      await machine(page, name).click();
      await button(page.locator(".fault-menu"), choice).click();
    };
    for (let more = 0; more < 2; more++) await button(page, "Begin again with one more").click();
    await page.locator(".transport select").selectOption("4×", { force: true });
    await watch(page, caption, "replica-a leads");
    await watch(page, page.locator(".headline"), "Deposit 1 credited");
    await button(page, "Split").click();
    await expect(majority).toHaveText("3 of 5 can talk: a majority");
    await choose("replica-a", "Deposit here");
    await watch(page, machine(page, "replica-[cde]"), /, leader/);
    await choose("replica-d", "Deposit here");
    await watch(page, logs(page), /deposit 3, committed/);
    await expect(caption).toContainText("replica-a still takes deposits, but reaches only 2 of 5");
    await button(page, "Heal").click();
    await watch(page, logs(page), "deposit 2, overwritten");

    await button(page, "Stop playing").click();
    for (const letter of "cde") await choose(`replica-${letter}`, "Crash");
    await expect(majority).toHaveText("2 of 5 can talk: no majority");
    await expect(page.locator(".board"), "never green without one").toHaveClass(/unsettled/);
    await assertAccessible(page);
    await close();
  });
}

test("a cluster slows behind a menu, stops in a hidden tab, and outlives a reload", async () => {
  const { page, close } = await site.open({ first: true, path: "#playground/agree/raft", prepare: installClock });
  await button(page, "Stop playing").waitFor();
  const stepsIn = async (seconds) => {
    const { step } = await place(page);
    for (let second = 0; second < seconds; second++) await pass(page, 1000);
    return (await place(page)).step - step;
  };
  const hide = (hidden) =>
    page.evaluate((value) => {
      Object.defineProperty(document, "hidden", { value, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    }, hidden);
  await button(page, "Steady deposits").click();
  await watch(page, page.locator(".headline"), /\d+ credited/, 60);
  await machine(page, "replica-b").click();
  await button(page, "Cut off").waitFor();
  const slowed = await stepsIn(4);
  await page.keyboard.press("Escape");
  assert(2 * slowed < (await stepsIn(4)), "the menu has slowed it");
  await hide(true);
  assert.equal(await stepsIn(2), 0);
  await hide(false);
  await page.keyboard.press("Home");
  await button(page, "Live").click();
  assert((await stepsIn(2)) > 0);

  await button(page, "Stop playing").click();
  const [before, told] = [await place(page), await page.locator(".board .headline span").textContent()];
  await leave(page);
  await page.reload();
  await headlineIs(page, told);
  assert.deepEqual(await place(page), before);
  await close();
});
