// Finds the functions that belong into the first part of the page's program: it does all that the first screen can do
// while the second part and the lessons are missing. `tools/split` runs it.
// `node tests/page/profile.mjs SITE INSTRUMENTED.wasm PROFILE`
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "playwright-core";
import { chromiumArgs, chromiumPath, installClock } from "./harness.mjs";

const [site, instrumented, output] = process.argv.slice(2);
const ADDRESS = "http://localhost/"; // never asked: `visit` answers from the files
const PATIENCE = 300_000; // ms; a slow machine must get the same profile
const SIZES = [[1920, 1080], [1024, 768], [844, 390], [320, 568]];

/** Joins the glue code, where `wasm` has the program's exports. Returns the profile in wasm-split's format. */
function readProfile(wasm) {
  const size = wasm.__write_profile(0, 0);
  const at = wasm.memory.grow(Math.ceil(size / 65536)) * 65536;
  wasm.__write_profile(at, size);
  return [...new Uint32Array(wasm.memory.buffer, at, size / 4)];
}
const glue = `${readFileSync(join(site, "faultline-page.js"))}\nglobalThis.readProfile = () => (${readProfile})(wasm);`;

/** Runs in the page before its scripts. Has the loading fail in each way, and then never end. Other files can be awaited. */
function withholdTheRest() {
  const { fetch } = globalThis;
  const answers = [() => new Response(""), () => new Response("", { status: 404 }), () => Promise.reject(new TypeError())];
  const load = async (file) => {
    const text = await (await fetch(file)).text();
    return Object.assign(new Response(), { text: async () => text });
  };
  const withhold = async () => answers.shift()?.() ?? new Promise(() => {});
  globalThis.fetch = (file) => (file === "lessons.txt" ? withhold() : (globalThis.lastLoad = load(file)));
  globalThis.faultlineSecondPart = async () => false;
}

/**
 * Runs in the page before its scripts. wasm-bindgen drops a closure when the garbage collector reports it, which has no promised
 * time. Here the reports wait for `finalize`, so that the profile does not depend on that time.
 */
function deferFinalizers() {
  const pending = new Map();
  globalThis.FinalizationRegistry = class {
    #finalize;
    constructor(finalize) {
      this.#finalize = finalize;
    }
    register(target, held, token = target) {
      pending.set(token, [new WeakRef(target), this.#finalize, held]);
    }
    unregister(token) {
      return pending.delete(token);
    }
  };
  globalThis.finalize = () => pending.forEach(([target, finalize, held], token) => target.deref() ?? (pending.delete(token), finalize(held)));
}

/** Runs in the page. Goes to every step, and handles each kind of control in every way, except to begin the lesson. */
async function tryEverything() {
  const drawn = () => new Promise((done) => setTimeout(done));
  const send = async (target, Kind, type, details) => {
    target.dispatchEvent(new Kind(type, { bubbles: true, cancelable: true, ...details }));
    await null; // Yew draws in a microtask
  };
  const press = (target, key) => send(target, KeyboardEvent, "keydown", { key });
  const seek = async (step) => {
    const slider = document.querySelector(".scrubber input");
    slider.value = step;
    await send(slider, InputEvent, "input");
  };
  const handle = async (control) => {
    const { x, y, width, height } = control.getBoundingClientRect();
    const pointerType = navigator.maxTouchPoints ? "touch" : "mouse";
    const point = (type, by = 0) => {
      const place = { clientX: x + width / 2 + by, clientY: y + height / 2 + by / 2 };
      return send(control, PointerEvent, type, { ...place, pointerId: 1, pointerType, isPrimary: true, buttons: 1 });
    };
    control.focus();
    await press(control, "Shift");
    for (const type of ["mouseover", "pointermove", "pointerdown", "pointerup", "click", "mouseout"]) await point(type);
    for (const [end, by] of control.matches(".stage-drawing, svg [tabindex]") ? DRAGS : []) {
      await point("pointerdown", control.matches("svg") ? -by : 0); // a stroke goes across the stage
      await point("pointermove", by);
      await point(end, by);
    }
    for (const key of control.matches("[tabindex]") ? ["ArrowDown", "Enter"] : []) await press(control, key);
    if (control.matches("select")) {
      control.selectedIndex = control.length - 1;
      await send(control, Event, "change");
    }
  };
  const DRAGS = [["pointerup", 300], ["pointerup", -60], ["pointercancel", 40]];
  const CONTROLS = "#page :is(a, button, select, summary, [tabindex], [role=button], .who, .stage-drawing, svg [class]):not(.prologue .lesson-nav *, .lang, .s-inert *, [role=button] *, button *)";
  const tried = new Set();
  const kindOf = (control) => {
    if (control.matches("button")) return (control.title || control.ariaLabel || control.textContent).slice(0, 9);
    if (control.dataset.target) return control.dataset.target + (control.matches(".s-card") && control.classList); // each has a menu of its own
    return [control, control.parentElement].map((part) => part.classList[0] ?? part.tagName).join();
  };
  const untried = () => [...document.querySelectorAll(CONTROLS)].find((control) => !tried.has(kindOf(control)));

  addEventListener("click", (event) => event.target.closest("a") && event.preventDefault());
  const last = () => Number(document.querySelector(".scrubber input").max);
  for (let step = 0; step <= Math.min(last(), 100); step++) {
    await seek(step);
    await send(document.querySelector(".scrubber input"), Event, "change");
    await press(document.body, "ArrowRight");
    await drawn();
    for (let control; (control = untried()); await drawn()) {
      tried.add(kindOf(control));
      await handle(control);
      document.querySelector(".fault-menu [aria-expanded=false]")?.click(); // the next press closes the menu
      await globalThis.lastLoad;
      await press(document.body, "t"); // draws again what the control has opened
    }
  }
  await handle(document.querySelector(".lang"));
  for (const key of ["End", "ArrowRight", ..."  .,lttt?1", "ArrowLeft", "PageDown", "Tab"]) await press(document.body, key);
  for (const link of ["#run-none", "#playground/lock/redis", "#learn/the-lock-that-expired/2", ""]) location.hash = link;
  for (const type of ["storage", "pagehide", "dragover", "drop"]) await send(document.body, DragEvent, type, { dataTransfer: new DataTransfer() });
  Object.defineProperty(document, "hidden", { value: true, configurable: true });
  await send(document, Event, "visibilitychange");
  await press(document.body, "Home");
  await drawn();
  delete document.hidden;
  await send(document, Event, "visibilitychange");
  await seek(5); // the playhead comes to rest by a timer
}

/** Opens the instrumented page with Playwright's `options`, lets `use` act, and returns the profile. */
async function visit({ path = "", prepare = () => {}, ...options }, use) {
  const context = await browser.newContext({ serviceWorkers: "block", ...options });
  context.setDefaultTimeout(PATIENCE);
  await context.route("**", (route) => {
    const file = new URL(route.request().url()).pathname.slice(1) || "index.html";
    if (file === "faultline-page.js") return route.fulfill({ body: glue, contentType: "text/javascript" });
    return route.fulfill({ path: file === "faultline-page_bg.wasm" ? instrumented : join(site, file) });
  });
  await installClock(context);
  await context.addInitScript(withholdTheRest);
  await context.addInitScript(deferFinalizers);
  await context.addInitScript(prepare);
  const page = await context.newPage();
  const crash = new Promise((_, fail) => page.on("pageerror", fail));
  await page.goto(ADDRESS + path);
  await Promise.race([use(page), crash]);
  await page.clock.runFor(10_000);
  // A dropped closure can release others.
  for (let round = 0; round < 3; round++) {
    await page.requestGC();
    await page.evaluate(() => globalThis.finalize());
  }
  const profile = await page.evaluate(() => globalThis.readProfile());
  await context.close();
  return profile;
}

const started = (page) => page.locator("#page:not(.skeleton) .scrubber input").waitFor({ state: "attached" });
/** Begins the lesson, pauses it, and lets its first part play on. */
const begin = async (page) => {
  await page.locator("#page:not(.skeleton) .prologue .lesson-nav .primary").evaluate((button) => {
    button.click();
    for (const key of "  ") document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
  });
  await page.clock.runFor(15_000);
};
/** Waits until the page has started, and Yew has nothing left to draw. */
const settled = async (page) => {
  await started(page);
  for (let turn = 0; turn < 50; turn++) await page.evaluate(() => new Promise((done) => setTimeout(done)));
};
const refused = (page) => page.locator("#start-trouble").waitFor();

/** Lets time pass, and the stage draw a frame of it. */
async function pass(page, ms) {
  await page.clock.runFor(ms);
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

/** Watches the film. Each beat is paused by a touch on a machine or an envelope, and goes on. Then it begins again. */
async function watchFilm(page) {
  const toggle = () => page.locator(".transport .primary").dispatchEvent("click");
  for (let turn = 1; await page.locator(".beat").count(); turn++) {
    await pass(page, 300);
    if (turn % 5) continue;
    for (const type of ["pointerdown", "pointercancel"]) {
      await page.locator(turn % 2 ? ".s-card" : ".s-card, .s-envelope").last().dispatchEvent(type, { isPrimary: true });
      await pass(page, 1);
    }
    if (await page.locator(".beat").count()) await toggle();
  }
  await pass(page, 300);
  await toggle();
}

/** Plays the run from its start to its end, and goes on wherever it stops. */
async function play(page) {
  const slider = page.locator(".scrubber input");
  await page.locator("body").dispatchEvent("keydown", { key: "Home" });
  for (let turns = 0; await slider.evaluate((input) => input.value !== input.max); turns++) {
    if (turns > 500) throw new Error("the run does not play to its end");
    // At the film's end, Play would begin it again.
    const onward = ".transport .primary:is([title=Play], [title=播放]), .transport .primary:not([title^=Stop], [title^=停止]) + button";
    await page.evaluate((onward) => document.querySelector(onward)?.click(), onward);
    await pass(page, 400);
  }
}

/** Watches, handles and resizes the film that the page opens with, and then the lesson's first part. */
async function firstVisit(page) {
  await started(page);
  await page.evaluate(() => (document.documentElement.style.opacity = 0)); // to paint takes time, and calls no function
  const size = page.viewportSize();
  for (const isBegun of [false, true]) {
    await (isBegun ? begin : watchFilm)(page);
    await play(page);
    await page.evaluate(tryEverything);
    for (const [width, height] of [...SIZES, [size.width, size.height]]) {
      await page.setViewportSize({ width, height });
      await page.evaluate(() => new Promise((done) => new ResizeObserver(done).observe(document.body)));
      await page.clock.runFor(200);
    }
  }
}

/** Does what the worker of compile.js does: without a window, the program only computes its first drawing. */
async function warmUp() {
  const { initSync } = await import(`data:text/javascript,${encodeURIComponent(glue)}`);
  initSync({ module: readFileSync(instrumented) });
  return globalThis.readProfile();
}

const denyStorage = () => {
  for (const name of ["localStorage", "sessionStorage"]) Object.defineProperty(window, name, { get: () => { throw new Error("denied"); } });
};
/**
 * Has time leap at every fifth look at the clock. Yew's scheduler then yields, as it does on a slow machine. It goes on by a real timer,
 * which would race with whatever a visit does meanwhile. So only a visit that does nothing is slowed down.
 */
const slowDown = () => {
  const { now } = Date;
  let looks = 0;
  Date.now = () => now() + 20 * Math.floor(looks++ / 5);
};
const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

const browser = await chromium.launch({ executablePath: chromiumPath, args: chromiumArgs, timeout: PATIENCE });
try {
  const profiles = await Promise.all([
    visit({ viewport: { width: 1440, height: 900 }, locale: "en-US" }, firstVisit),
    visit({ ...phone, locale: "zh-CN", colorScheme: "dark", reducedMotion: "reduce" }, firstVisit),
    warmUp(),
  ]);
  profiles.push(await visit({ prepare: denyStorage }, begin)); // with a notice
  profiles.push(await visit({ prepare: slowDown, reducedMotion: "reduce" }, settled));
  profiles.push(await visit({ path: "?embed" }, refused));
  profiles.push(await visit({ prepare: () => localStorage.setItem("faultline", "{}") }, refused));
  // Two words identify the module. Each of the others tells when a function was first called, or is 0.
  const merged = profiles[0].map((word, nth) => (nth < 2 ? word : profiles.some((profile) => profile[nth])));
  writeFileSync(output, Uint32Array.from(merged));
} finally {
  await browser.close();
}
