// The film and the pictures of README, tutorial and manual.
// `make shots`, after a change of how the page looks.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { begin, devices } from "./classroom.mjs";
import { filmDrag } from "./film.mjs";
import { editorIn, here, root, start } from "./harness.mjs";
import { followTutorial } from "./tutorial.mjs";

process.env.FONTCONFIG_FILE = join(here, "readme-fonts.conf");
assert.match(String(execFileSync("fc-match", ["sans-serif", "family"])), /Inter/, "install the font Inter: on Debian, fonts-inter");

const folder = join(here, "../../docs/pictures");
mkdirSync(folder, { recursive: true });

async function picture(page, name) {
  if (!(await page.locator(".dragging").count())) await page.mouse.move(0, 0);
  await page.evaluate(() => document.fonts.ready);
  await page.screenshot({ path: join(folder, `${name}.png`) });
  console.log(`${name}.png`);
}

/** Pauses the lock's holder, and numbers the parts that docs/page.md explains. */
async function labelStage(page) {
  await page.locator(".tries .line").first().click();
  await page.locator(".faults .line").click();
  for (let step = 0; step < 4; step++) await page.keyboard.press("ArrowRight");
  for (const [nth, part] of [".s-card:has-text('gateway')", ".s-envelope", ".headline .icon", ".diagram-head", ".scrubber"].entries()) {
    await page.locator(part).last().evaluate((element, number) => {
      const [{ x, y }, mark] = [element.getBoundingClientRect(), document.createElement("b")];
      mark.textContent = number;
      mark.style.cssText = `position: fixed; z-index: 99; left: ${x - 22}px; top: ${y - 16}px; width: 28px; border-radius: 6px;
        background: #7a1fa2; color: white; font-size: 18px; line-height: 28px; text-align: center`;
      document.body.append(mark);
    }, nth + 1);
  }
}

async function exploreWallet(page) {
  await editorIn(page).fill(readFileSync(join(root, "examples/wallet.sql"), "utf8"));
  await page.getByRole("button", { name: "Try every order" }).click();
  await page.locator(".lab table button").nth(5).waitFor();
}

async function breakLevel(page) {
  await page.getByRole("button", { name: "Find a way to break it" }).click();
  await page.locator(".checks-figure svg").waitFor();
}

/** Lets five phones vote on the first question of lock expiry. */
async function takeClass() {
  const served = await begin();
  const endings = [served.stop];
  const open = await devices({ after: (end) => endings.push(end) });
  const trainer = await open(served.trainer, 1280, 720);
  await trainer.getByRole("dialog").getByRole("button", { name: /Two hours/ }).click();
  await trainer.locator(".slide .agenda").getByRole("button", { name: "The lock that expired" }).click();
  for (let presses = 0; !(await trainer.locator(".question").isVisible()); presses++) {
    assert(presses < 40, "the lesson asks nothing");
    await trainer.keyboard.press("PageDown");
  }
  for (const choice of [0, 1, 1, 2, 1]) await (await open(served.students, 390, 844)).getByRole("button").nth(choice).click();
  await trainer.getByText("Votes: 5.").waitFor();
  await trainer.keyboard.press("PageDown");
  await picture(trainer, "class");
  for (const end of endings) await end();
}

const pictures = [
  { name: "wide-dark-zh", width: 1440, height: 900, theme: "dark", language: "zh-CN" },
  { name: "phone-light-en", width: 390, height: 844, touch: true },
  { name: "stage", path: "#playground/lock/redis", act: labelStage },
  { name: "repair", path: "#learn/repair/two-phase", act: breakLevel },
  { name: "sql", path: "#code/sql", act: exploreWallet },
  {
    name: "rush-hour",
    path: "#playground/lock/redis/rush-hour?set=fencing=off&pauses=2&fault=at+20s+pause+worker-a+40s&fix=key=per-order",
    act: (page) => page.locator(".rush-dots path.broken").first().waitFor(),
  },
];

const site = await start();
await followTutorial(site, picture);
for (const { name, act, ...how } of pictures) {
  const { page, close } = await site.open({ width: 1280, height: 800, ...how, reducedMotion: "reduce", first: true });
  await act?.(page);
  await picture(page, name);
  await close();
}
await takeClass();

writeFileSync(join(folder, "the-lock-that-expired.gif"), await filmDrag(site));
console.log("the-lock-that-expired.gif");
await site.stop();
