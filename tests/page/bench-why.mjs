// Measures Why?: how soon its headline comes in each protocol, and its fixes their verdicts, and whether a long run freezes the page.
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { root } from "./harness.mjs";
import { runScript } from "./visitor.mjs";

/** A stale read after two minutes of heartbeats. */
const LONG_RUN = `run agree/raft
set reads leader-alone
set deposits 1
seed least
at 120s submit deposit 1
when replica-a appends pause replica-a 600ms
play until 125s
`;

/** Finds a script that breaks a law for each protocol: a suggestion of the Playground, or else a built-in script. */
export function breakingScripts() {
  const texts = (folder, extension) =>
    readdirSync(join(root, folder), { recursive: true })
      .filter((name) => name.endsWith(extension))
      .sort()
      .map((name) => readFileSync(join(root, folder, name), "utf8"));
  const suggestions = texts("crates/protocols/src", ".story").flatMap((story) => story.split("\n\n"));
  const scripts = new Map();
  for (const text of [...suggestions, ...texts("crates/lessons/src/scripts", ".script")]) {
    const protocol = text.match(/^run (\S+)/m)?.[1];
    const script = text.replace(/^task .*\nzh .*\n/, "");
    if (/^expect \w+ broken/m.test(text) && !/^teaser /m.test(text) && !scripts.has(protocol)) scripts.set(protocol, script);
  }
  return scripts;
}

/** Presses Why?: the time until the headline is drawn, and the longest frame meanwhile. */
const timeToHeadline = (button) =>
  new Promise((done) => {
    const began = performance.now();
    let [last, longest] = [began, 0];
    const frame = () => {
      const now = performance.now();
      [last, longest] = [now, Math.max(longest, now - last)];
      if (document.querySelector(".why-head:not([aria-busy]) h2")) done([now - began, longest]);
      else requestAnimationFrame(frame);
    };
    button.click();
    requestAnimationFrame(frame);
  });

/** Plays a script to its end. A suggestion for SQL has no requests of its own, so the Playground plays that. */
async function play(page, script) {
  if (script.includes(" submit ")) {
    await runScript(page, script);
  } else {
    await page.evaluate((protocol) => (location.hash = `playground/${protocol}`), script.match(/^run (\S+)/m)[1]);
    await page.locator(".tries button.line").first().click();
  }
  await page.keyboard.press("End");
}

async function ask(page, script) {
  await play(page, script);
  const times = await page.locator("button[name=why]:enabled").evaluate(timeToHeadline);
  await page.keyboard.press("Escape");
  return times;
}

export async function whyHeadlines(site, { row, at }) {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: "#playground" });
  const times = [];
  for (const [protocol, script] of breakingScripts()) times.push([(await ask(page, script))[0], protocol]);
  const all = times.map(([time]) => time);
  console.log(`Why?, in the ${all.length} protocols that have a script with damage:`);
  row("nine protocols in ten (budget 200 ms)", [at(0.9, all)]);
  row("all protocols", all);
  for (const [time, protocol] of times.sort(([a], [b]) => b - a).slice(0, 3)) row(protocol, [time]);
  const [time, frame] = await ask(page, LONG_RUN);
  row("a long run: the headline", [time]);
  row("a long run: the longest frame", [frame]);
  await close();
}

/** Presses Why?: the time until the open fix shows its replay, and until each fix has its verdict. */
const timeToVerdicts = (button) =>
  new Promise((done) => {
    const [began, verdicts] = [performance.now(), []];
    let replay;
    const frame = () => {
      const spent = performance.now() - began;
      if (document.querySelector(".fix-replay")) replay ??= spent;
      const judged = document.querySelectorAll(".why-fixes .fix-verdict[data-standing]").length;
      while (verdicts.length < judged) verdicts.push(spent);
      if (document.querySelector(".why-head[aria-busy], .why-fixes[aria-busy=true]") || !document.querySelector(".why-head")) requestAnimationFrame(frame);
      else done({ replay, verdicts });
    };
    button.click();
    requestAnimationFrame(frame);
  });

export async function fixVerdicts(site, { row, at }) {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: "#playground" });
  const [replays, verdicts] = [[], []];
  for (const [protocol, script] of breakingScripts()) {
    await play(page, script);
    const times = await page.locator("button[name=why]:enabled").evaluate(timeToVerdicts);
    await page.keyboard.press("Escape");
    if (times.replay) replays.push(times.replay);
    verdicts.push(...times.verdicts);
    if (times.verdicts.at(-1) > 2000) row(`${protocol}: its last verdict`, times.verdicts.slice(-1));
  }
  row(`from Why? to the replay under a fix, in ${replays.length} protocols`, replays);
  row(`from Why? to each of ${verdicts.length} verdicts`, verdicts);
  row("nine verdicts in ten (budget 2,000 ms)", [at(0.9, verdicts)]);
  await close();
}
