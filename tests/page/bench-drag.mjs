// Measures a fault in the hand: the time of each frame while it slides, and the time until a place's outcome is drawn.
import { execFileSync } from "node:child_process";
import { expect, faultline } from "./harness.mjs";

const NAMED = { "lock/redis": "Pause", "commit/two-phase": "Crash", "wallet/check-then-debit": "2nd payment" };
const PLACES = 8;
const FRAMES = 90;

/** Runs in the page. Nudges the held fault, and returns the milliseconds until each outcome has been painted. */
async function nudge(places) {
  const painted = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  const place = () => document.querySelector(".hand-marker").getAttribute("transform");
  const times = [];
  while (times.length < places) {
    const [began, from] = [performance.now(), place()];
    document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", bubbles: true }));
    do await painted();
    while (document.querySelector(".board.awaited"));
    if (place() === from) break; // at the end of its lane, nothing is played
    times.push(performance.now() - began);
  }
  return times;
}

/** Runs in the page. Slides the held fault across its lane, and returns the milliseconds between the frames. */
async function slide(frames) {
  const ground = document.querySelector(".hand-ground");
  const { left, width } = ground.getBoundingClientRect();
  const clientY = ground.querySelector(".hand-marker circle").getBoundingClientRect().y + 4;
  const point = (name, share) =>
    ground.dispatchEvent(new PointerEvent(name, { clientX: left + width * (0.15 + 0.75 * share), clientY, isPrimary: true, bubbles: true }));
  const times = [await new Promise(requestAnimationFrame)];
  point("pointerdown", 0);
  while (times.length <= frames) {
    point("pointermove", times.length / frames);
    times.push(await new Promise(requestAnimationFrame));
  }
  point("pointercancel", 1);
  return times.slice(1).map((time, nth) => time - times[nth]);
}

/** Tries the classic fault of three protocols, and a pause in all others. `row` prints times, and `at` takes a percentile. */
export async function heldFault(site, { row, at }) {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: "#playground" });
  const all = JSON.parse(execFileSync(faultline, ["list", "--json"])).map(({ arena, id }) => `${arena}/${id}`);
  const [medians, frames] = [[], []];
  console.log("a fault in the hand:");
  for (const protocol of new Set([...Object.keys(NAMED), ...all])) {
    await page.evaluate((protocol) => new Promise((onhashchange) => Object.assign(window, { onhashchange, location: `#playground/${protocol}` })), protocol);
    await expect(page.locator("html")).not.toHaveAttribute("data-busy", /loading|drawing/);
    await page.getByRole("button", { name: `Take “${NAMED[protocol] ?? "Pause"}”` }).press("Enter");
    await page.locator(".hand-marker").waitFor();
    const times = await page.evaluate(nudge, PLACES);
    expect(times.length, protocol).toBeGreaterThan(0);
    const own = await page.evaluate(slide, FRAMES);
    medians.push(at(0.5, times));
    frames.push(...own);
    if (protocol in NAMED) {
      row(`${protocol}, outcome (budget 50 ms)`, times);
      row(`${protocol}, frame (budget 16.7 ms)`, own, 1);
    }
  }
  console.log(`the median outcome of nine in ten of ${medians.length} protocols (budget 300 ms): ${at(0.9, medians).toFixed(0)} ms`);
  row("a frame, in all protocols", frames, 1);
  await close();
}
