// Measures the built page in the browser: how soon a first step can be taken, how a long run scrubs,
// what a paused page costs, how fast its laboratory searches and judges fixes, and how soon a class has handed in.
// Arguments choose among its PARTS: `node tests/page/bench.mjs frames`.
import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { alikeRuns } from "./bench-alike.mjs";
import { heldFault } from "./bench-drag.mjs";
import { fixVerdicts, whyHeadlines } from "./bench-why.mjs";
import { begin, breakTheLock, codeOf, doHomework, setLockExercise } from "./classroom.mjs";
import { ACTIVITIES, faultline, ignore, root, showPane, start, started } from "./harness.mjs";
import { audit, machines } from "./lighthouse.mjs";
import { openForm, place, runScript, sheet } from "./visitor.mjs";

const VISITS = 15;
const AUDITS = 5;
const EVENTS = 10_000;
const FRAMES = 300;
const RESTS = 30;
const IDLE_S = 2;
const SEARCHES = 3;
const TIMERS = 5;
const LIVE_S = 600;
const STUDENTS = 200;
const HOMEWORKS = 100;

const at = (share, times) => times.sort((a, b) => a - b)[Math.ceil(share * times.length) - 1];
const row = (what, times, digits = 0) =>
  console.log(
    `${what.padEnd(50)} median ${at(0.5, times).toFixed(digits).padStart(6)} ms` +
      `   p95 ${at(0.95, times).toFixed(digits).padStart(6)} ms`,
  );

/** At 10 Mbit/s and 40 ms, and from the loopback. */
async function firstVisits(site) {
  const line = { offline: false, latency: 40, downloadThroughput: 1.25e6, uploadThroughput: 1.25e6 };
  for (const [network, conditions, budgets] of [
    ["at 10 Mbit/s and 40 ms", line, [400, 1300]],
    ["from the loopback", undefined, []],
  ]) {
    const paint = [];
    const ready = [];
    for (let visit = 0; visit < VISITS; visit++) {
      // A context of its own each time: nothing cached, as on a first visit.
      const context = await site.browser.newContext({ serviceWorkers: "block" });
      const page = await context.newPage();
      const session = await context.newCDPSession(page);
      if (conditions) await session.send("Network.emulateNetworkConditions", conditions);
      await page.goto(site.url);
      await started(page);
      const times = await page.evaluate(() => ({
        paint: performance.getEntriesByName("first-contentful-paint")[0]?.startTime,
        ready: performance.getEntriesByName("faultline-started")[0].startTime,
      }));
      if (times.paint !== undefined) paint.push(times.paint);
      ready.push(times.ready);
      await context.close();
    }
    const budget = (ms) => (ms ? ` (budget ${ms} ms)` : "");
    console.log(`page, ${VISITS} first visits ${network}:`);
    row(`the first picture${budget(budgets[0])}`, paint);
    row(`usable${budget(budgets[1])}`, ready);
  }
}

/** Lighthouse's score for speed, always at the same throttling. */
async function speedScores(site) {
  for (const machine of Object.keys(machines)) {
    const scores = [];
    for (let visit = 0; visit < AUDITS; visit++) {
      const { categories } = await audit(site.url, machine, { onlyCategories: ["performance"] });
      scores.push(Math.round(100 * categories.performance.score));
    }
    console.log(`Lighthouse's performance as a ${machine} (budget 95): median ${at(0.5, scores)} of ${scores.join(", ")}`);
  }
}

/** Ten machines. The bank is cut off, so the order is never paid and everybody keeps asking. */
function busyScript(seconds) {
  const lines = ["run lock/redlock", "set workers 3", "set retry 100ms", "set ask-again 100ms"];
  lines.push("", "at 0s submit order 42", "");
  for (const worker of "abc") lines.push(`cut worker-${worker} -> bank`);
  // The gateway gives up after its twelfth ask: it is restarted before, and begins to count anew.
  for (let second = 0; second < seconds; second++) {
    lines.push("play 1s", "crash gateway", "restart gateway");
  }
  return `${lines.join("\n")}\n`;
}

async function openBusyRun(page) {
  const sample = 20;
  await runScript(page, busyScript(sample));
  await page.locator("main.home").waitFor({ state: "detached" });
  const perSecond = (await place(page)).of / sample;
  await runScript(page, busyScript(Math.ceil((1.05 * EVENTS) / perSecond)));
  await page.locator("main.home").waitFor({ state: "detached" });
  const { of } = await place(page);
  if (of < EVENTS) throw new Error(`only ${of} events`);
  return of;
}

/** Moves the slider once a frame; the work of each frame, from its begin until it is painted. */
const scrub = (page, frames, order) =>
  page.evaluate(
    async ({ frames, order }) => {
      const slider = document.querySelector(".scrubber input");
      const set = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value").set;
      const last = Number(slider.max);
      const painted = new MessageChannel();
      const work = [];
      for (let frame = 0; frame < frames; frame++) {
        const began = await new Promise(requestAnimationFrame);
        const now = performance.now();
        const part = order === "drag" ? Math.abs(1 - (2 * frame) / frames) : (frame * 0.618) % 1;
        set.call(slider, String(Math.round(part * last)));
        slider.dispatchEvent(new InputEvent("input", { bubbles: true }));
        await new Promise((done) => {
          painted.port1.onmessage = done;
          // Posted in a frame, handled after its layout and paint.
          Promise.resolve().then(() => painted.port2.postMessage(began));
        });
        work.push(performance.now() - now);
      }
      return work;
    },
    { frames, order },
  );

/** Plays from the middle of the run at 4×; the time from when each frame is due until it is painted. */
async function play(page, frames) {
  await page.locator(".scrubber input").fill(String(EVENTS / 2));
  await page.locator(".transport select").selectOption("4×");
  await page.locator(".transport .primary").click();
  const work = await played(page, frames);
  await page.locator(".transport .primary").click();
  return work;
}

/** Moves the slider, and waits each time until the words beside the diagram have followed. */
const rest = (page, moves) =>
  page.evaluate(async (moves) => {
    const slider = document.querySelector(".scrubber input");
    const followed = () => !document.querySelector("main").classList.contains("dragged");
    for (let move = 0; move < moves; move++) {
      slider.value = String(Math.round(((move * 0.618) % 1) * Number(slider.max)));
      slider.dispatchEvent(new InputEvent("input", { bubbles: true }));
      do await new Promise(requestAnimationFrame);
      while (!followed());
      await new Promise(requestAnimationFrame);
    }
  }, moves);

/** The time from when each frame is due until it is painted, while the page plays. */
const played = (page, frames) =>
  page.evaluate(async (frames) => {
    const painted = new MessageChannel();
    const work = [];
    while (work.length < frames) {
      const due = await new Promise(requestAnimationFrame);
      await new Promise((done) => ((painted.port1.onmessage = done), painted.port2.postMessage(0)));
      work.push(performance.now() - due);
    }
    return work;
  }, frames);

/** Seven replicas of Raft take steady deposits, at 8× for as long as ten minutes take at 1×. */
async function liveCluster(site) {
  const { page, close } = await site.open({ first: true, path: "#playground/agree/raft" });
  const press = (name) => page.getByRole("button", { name, exact: true }).click();
  for (let replicas = 3; replicas < 7; replicas++) await press("Begin again with one more");
  await played(page, 2 * FRAMES); // for the compiler
  console.log("Raft with seven replicas:");
  row("playing, a frame until painted (budget p95 16.7 ms)", await played(page, 4 * FRAMES), 1);
  await press("Steady deposits");
  row("the same with steady deposits", await played(page, 4 * FRAMES), 1);
  await page.locator(".transport select").selectOption("8×");
  await page.waitForTimeout((LIVE_S * 1000) / 8);
  await page.locator(".transport select").selectOption("1×");
  row("the same after ten minutes", await played(page, 4 * FRAMES), 1);
  await press("Stop playing");
  const session = await page.context().newCDPSession(page);
  const { usedSize } = await session.send("Runtime.getHeapUsage");
  const memory = await page.evaluate(async () => (await (await import("./faultline-page.js")).default()).memory.buffer.byteLength);
  const [{ of }, deposits] = [await place(page), await page.locator(".headline").textContent()];
  console.log(`${of} steps, ${deposits}: ${((usedSize + memory) / 1e6).toFixed(0)} MB in the program and its scripts (budget 200)`);
  await scrub(page, 30, "drag");
  row("dragging, a frame until painted (budget p95 16.7 ms)", await scrub(page, FRAMES, "drag"), 1);
  const began = performance.now();
  await page.reload();
  await started(page);
  console.log(`a reload has ${(await place(page)).of} steps, after ${((performance.now() - began) / 1000).toFixed(1)} s`);
  await close();
}

async function longRun(site) {
  const { page, close } = await site.open({ first: true });
  const events = await openBusyRun(page);
  await showPane(page, "code");
  // The listing has badges once it has read the whole run.
  await page.locator(".code-panel .line-badge").first().waitFor();
  const [cards, lines] = [await page.locator(".s-card").count(), await page.locator(".code-line").count()];
  console.log(`${cards} machines, ${lines} lines of code, ${events} events, ${FRAMES} frames, the slider moved once in each:`);
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" }); // of the processor, not the wall
  const spent = async () => {
    const { metrics } = await session.send("Performance.getMetrics");
    return Object.fromEntries(metrics.map(({ name, value }) => [name, 1000 * value]));
  };
  await scrub(page, 30, "drag"); // for the compiler
  for (const [order, what] of [["drag", "dragging"], ["jump", "jumping"]]) {
    const before = await spent();
    const work = await scrub(page, FRAMES, order);
    const after = await spent();
    const each = (name) => ((after[name] - before[name]) / FRAMES).toFixed(1);
    row(`${what}, a frame until painted (budget p95 16.7 ms)`, work, 1);
    console.log(
      `${`${what}, processor time of its thread`.padEnd(50)} mean   ${each("TaskDuration").padStart(6)} ms` +
        `   (program ${each("ScriptDuration")}, style ${each("RecalcStyleDuration")}, layout ${each("LayoutDuration")})`,
    );
  }

  row("playing, a frame until painted (budget p95 16.7 ms)", await play(page, 2 * FRAMES), 1);

  const before = await spent();
  await rest(page, RESTS);
  const moved = ((await spent()).TaskDuration - before.TaskDuration) / RESTS;
  console.log(`${"a move and coming to rest, processor time".padEnd(50)} mean   ${moved.toFixed(1).padStart(6)} ms`);

  const busy = async () => (await spent()).TaskDuration / 1000;
  const seconds = (s) => new Promise((done) => setTimeout(done, s * 1000));
  await seconds(3); // the session is kept, once
  // A task that waits for a busy machine counts as long as it waits, so the quietest of five spells counts.
  let share = Infinity;
  for (let spell = 0; spell < 5 && share >= 1; spell++) {
    const began = await busy();
    await seconds(IDLE_S);
    share = Math.min(share, (100 * ((await busy()) - began)) / IDLE_S);
  }
  if (share >= 1) process.exitCode = 1;
  console.log(`${"processor while paused (budget 1 %)".padEnd(50)} ${share.toFixed(2)} %`);
  await close();
}

/** Proves the lock with its fencing tokens, whatever order things happen in. Returns how many states and seconds that took. */
async function proveWithoutTime(page, timers) {
  const settings = await sheet(page, "All settings");
  await settings.getByRole("group", { name: /^Fencing tokens/ }).getByRole("radio", { name: /^on/ }).check();
  await page.keyboard.press("Escape");
  await openForm(page, "Find a way to break it");
  const lab = page.locator(".lab");
  await lab.getByLabel("Method").selectOption("asynchronous");
  await lab.getByLabel("Maximum faults").selectOption("0");
  await lab.getByLabel(/^Maximum timers/).selectOption(String(timers));
  const began = performance.now();
  await lab.getByRole("button", { name: "Start the search", exact: true }).click();
  const said = lab.getByText(/[\d,]+ states were searched/);
  await said.waitFor({ state: "attached", timeout: 300_000 });
  const seconds = (performance.now() - began) / 1000;
  return { states: Number(/([\d,]+) states/.exec(await said.textContent())[1].replaceAll(",", "")), seconds };
}

/** Others use the machine, too, so the best of several counts. */
async function searches(site) {
  let best = 0;
  let states;
  for (let turn = 0; turn < SEARCHES; turn++) {
    const { page, close } = await site.open({ reducedMotion: "reduce" });
    const one = await proveWithoutTime(page, TIMERS);
    await close();
    states = one.states;
    best = Math.max(best, one.states / one.seconds);
  }
  console.log(`the lock in Redis, any order of events with ${TIMERS} timers, ${states} states:`);
  console.log(`searched in the page: ${best.toFixed(0)} states/s`);
}

/** Clicks a fix's card, and returns the milliseconds until its answer is on the page. */
async function timeToAnswer(card) {
  const begun = performance.now();
  card.querySelector(".fix-change > button").click();
  while (!card.querySelector("[data-grade]")) {
    if (performance.now() - begun > 120_000) throw new Error(`no answer about ${card.innerText}`);
    await new Promise(requestAnimationFrame);
  }
  return performance.now() - begun;
}

/** Every fix of every lesson. The first of a lesson may also wait for the worker to start. */
async function fixes(site) {
  const folder = join(root, "crates/lessons/src/scripts");
  const times = [];
  for (const file of readdirSync(folder)) {
    const names = readFileSync(join(folder, file), "utf8").match(/(?<=^fix\[)[^\]]+/gm);
    if (!names) continue;
    const lesson = file.replace(/^\d+-|\.script$/g, "");
    const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: `#learn/${lesson}/fix` });
    for (const [nth, name] of names.entries()) {
      times.push(await page.locator(".fix").nth(nth).evaluate(timeToAnswer));
      console.log(`${`${lesson}: ${name}`.padEnd(70)} ${times.at(-1).toFixed(0).padStart(6)} ms`);
    }
    await close();
  }
  row("the answer about a fix", times);
  console.log(`${times.filter((time) => time <= 1000).length} of ${times.length} within 1 s; the budget is 9 in 10`);
}

/** Returns the time between the presenter's frames, until the slide shows this text. */
async function framesUntil(text) {
  const gaps = [];
  const begun = performance.now();
  for (let last = begun; !document.querySelector(".exercise").textContent.includes(text); last = performance.now()) {
    if (last - begun > 60_000) throw new Error(`the slide does not say "${text}"`);
    await new Promise(requestAnimationFrame);
    gaps.push(performance.now() - last);
  }
  return gaps;
}

/** One student solves an exercise. Then all others hand that solution in at once. */
async function handIns(site) {
  const served = await begin();
  const context = await site.browser.newContext({ locale: "en-US", reducedMotion: "reduce", serviceWorkers: "block" });
  try {
    const trainer = await context.newPage();
    await trainer.goto(served.trainer);
    await setLockExercise(trainer);
    const student = await site.browser.newPage({ locale: "en-US", reducedMotion: "reduce", serviceWorkers: "block" });
    await student.goto(served.students);
    await student.getByRole("link", { name: "Do it in the simulator" }).click();
    const [request] = await Promise.all([student.waitForRequest((sent) => sent.postData()?.includes("drop")), breakTheLock(student)]);
    await trainer.getByText("1 solved").waitFor();
    await student.close();

    const { drill, solution } = request.postDataJSON();
    const handIn = async (_, nth) => {
      const body = JSON.stringify({ device: `student${nth}`, drill, solution });
      const { status } = await fetch(request.url(), { method: "POST", headers: { "Content-Type": "application/json" }, body });
      if (status !== 204) throw new Error(`a solution got the status ${status}`);
    };
    const began = performance.now();
    const [gaps] = await Promise.all([trainer.evaluate(framesUntil, `${STUDENTS + 1} solved`), ...Array.from({ length: STUDENTS }, handIn)]);
    console.log(`${STUDENTS} solutions at once, until the slide counts all (budget 10 s): ${((performance.now() - began) / 1000).toFixed(1)} s`);
    row("meanwhile, between the presenter's frames", gaps, 1);
  } finally {
    await Promise.all([context.close(), served.stop()]);
  }
}

/** Turns a rush hour's dial for customers; the time until the last of them is drawn. */
const timeToCount = (slider, stop) =>
  new Promise((done) => {
    const [began, screen] = [performance.now(), document.querySelector(".rush")];
    const watcher = new MutationObserver(() => {
      if (!screen.classList.contains("over")) return;
      watcher.disconnect();
      done(performance.now() - began);
    });
    watcher.observe(screen, { attributeFilter: ["class"] });
    slider.value = stop;
    slider.dispatchEvent(new InputEvent("input", { bubbles: true }));
  });

/** The Redis lock under one pause of 40 s. */
async function rushHour(site) {
  const path = "#playground/lock/redis/rush-hour?set=fencing=off&fault=at+20s+pause+worker-a+40s&fix=key=per-order";
  const { page, close } = await site.open({ first: true, path });
  console.log("Rush hour of the Redis lock:");
  row("two rows live, a frame (budget p95 16.7 ms)", await played(page, 3 * FRAMES), 1);
  await page.getByRole("combobox").selectOption({ index: 0 });
  await page.locator(".rush.over").waitFor();
  const [slider, thousand, tenThousand] = [page.getByRole("slider").first(), [], []];
  for (let round = 0; round < SEARCHES; round++) {
    tenThousand.push(await slider.evaluate(timeToCount, "6"));
    thousand.push(await slider.evaluate(timeToCount, "3"));
  }
  row("1,000 customers (budget 2,000 ms)", thousand);
  row("10,000 customers", tenThousand);
  console.log(`${(at(0.5, tenThousand) / at(0.5, thousand)).toFixed(1)} times as long; the budget is 12`);
  await close();
}

/** Presses the chosen kind of fault again: the time until its map and its fixes are painted, and the longest frame meanwhile. */
const timeToPaint = (kind) =>
  new Promise((done) => {
    const began = performance.now();
    let [last, longest] = [began, 0];
    const frame = () => {
      const now = performance.now();
      [last, longest] = [now, Math.max(longest, now - last)];
      if (document.querySelector(".weak-spots[aria-busy=false]")) done([now - began, longest]);
      else requestAnimationFrame(frame);
    };
    kind.click();
    setTimeout(frame);
  });

/** Each protocol's classic fault, with the worker running. */
async function weakSpots(site) {
  const { page, close } = await site.open({ first: true, path: "#playground" });
  const [times, frames] = [{}, []];
  for (const { arena, id } of JSON.parse(execFileSync(faultline, ["list", "--json"]))) {
    await page.goto(`${site.url}#playground/${arena}/${id}/weak-spots`);
    await page.waitForURL(`**/${id}/with/**`);
    const [time, frame] = await page.locator(".weak-spots[aria-busy=false] [aria-pressed=true]").evaluate(timeToPaint);
    times[`${arena}/${id}`] = time;
    frames.push(frame);
  }
  console.log("Weak spots:");
  for (const id of ["lock/redis", "commit/two-phase"]) row(`${id} (budget 300 ms)`, [times[id]]);
  row("nine protocols in ten (budget 2,000 ms)", [at(0.9, Object.values(times))]);
  row("all protocols", Object.values(times));
  row("the longest frame of each", frames);
  await close();
}

/** One student's two solutions under many names; the trainer's page replays each. */
async function homework(site) {
  const student = await site.open({ first: true, reducedMotion: "reduce", path: "#learn/homework/locks-break.locks-fix" });
  await doHomework(student.page);
  const codes = [];
  for (let nth = 0; nth < HOMEWORKS; nth++) codes.push(await codeOf(student.page, `Student ${nth}`));
  await student.close();
  const { page, close } = await site.open({ first: true, path: "#teach" });
  const area = page.getByPlaceholder("Paste codes here");
  await area.waitFor();
  const began = performance.now();
  // As a paste does it: `fill` enters the text line by line.
  await area.evaluate((area, value) => Object.assign(area, { value }).dispatchEvent(new InputEvent("input", { bubbles: true, inputType: "insertFromPaste" })), codes.join(""));
  await page.getByText(`Hand-ins: ${HOMEWORKS}`).waitFor();
  console.log(`${HOMEWORKS} hand-ins, until the table has all (budget 10 s): ${((performance.now() - began) / 1000).toFixed(1)} s`);
  await close();
}

/** Presses the button that checks a level: the time until the pass is shown. */
const timeToPass = (button) =>
  new Promise((done) => {
    const began = performance.now();
    const frame = () => (document.querySelector(".checks.passed") ? done(performance.now() - began) : requestAnimationFrame(frame));
    button.click();
    frame();
  });

/** The solutions of a saga and of two-phase commit, each as the first check of a new page. */
async function repair(site) {
  console.log("All four checks of a right transfer:");
  for (const level of ["undo", "two-phase"]) {
    const times = [];
    for (let round = 0; round < SEARCHES; round++) {
      const { page, close } = await site.open({ first: true, path: `#learn/repair/${level}` });
      for (const name of ["Hint", "Next hint", "Solution", "Put it in the editor"]) await page.getByRole("button", { name, exact: true }).click();
      times.push(await page.locator(".code-buttons .primary").evaluate(timeToPass));
      await close();
    }
    row(`${level} (budget 2,000 ms)`, times);
  }
}

const drag = (site) => heldFault(site, { row, at });
const why = (site) => whyHeadlines(site, { row, at });
const verdicts = (site) => fixVerdicts(site, { row, at });
const alike = (site) => alikeRuns(site, { row, at });
const PARTS = { alike, drag, why, verdicts, visits: firstVisits, lighthouse: speedScores, frames: longRun, cluster: liveCluster, searches, fixes, repair, rush: rushHour, spots: weakSpots, class: handIns, homework };
const chosen = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PARTS);
if (!chosen.every((name) => name in PARTS)) throw new Error(`the parts are: ${Object.keys(PARTS).join(", ")}`);

const site = await start({ measures: true });
ignore(site.browser, ...ACTIVITIES); // waiting for rest would be measured, too
try {
  for (const name of chosen) await PARTS[name](site);
} finally {
  await site.stop();
}
