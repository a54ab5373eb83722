// The built page in a real browser, as a visitor meets it: served by the project's own server,
// under a sub-path (a static host rarely gives a page its root), gzip and all.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import axe from "axe-core";
import { chromium } from "playwright-core";
import { expect as expectBriefly } from "playwright/test";
import { TIMEOUT, atRest, ignore, waitForRest } from "./rest.mjs";

export { ACTIVITIES, TIMEOUT, atRest, ignore, saved } from "./rest.mjs";
export const expect = expectBriefly.configure({ timeout: TIMEOUT });

export const here = dirname(fileURLToPath(import.meta.url));
export const root = dirname(dirname(here));

const onPath = (name) => execFileSync("sh", ["-c", `command -v ${name} || true`]).toString().trim();
// The one without windows first: the same engine, for less than half of the work.
const browsers = ["chromium-headless-shell", "chromium", "chromium-browser"];
export const chromiumPath = process.env.CHROMIUM || browsers.map(onPath).find(Boolean);
/** The browser with windows, for what the other one lacks, such as the back/forward cache. */
export const fullChromiumPath = process.env.CHROMIUM || [...browsers.slice(1), "google-chrome"].map(onPath).find(Boolean);

// What keeps a browser from talking to hosts other than the page's, and what a root user needs.
export const chromiumArgs = [
  "--headless",
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

// A test's page lives for seconds, so V8 is to optimise only code that runs long, such as a search.
const OPTIMISE_LATE = "--js-flags=--wasm-tiering-budget=130000000";

const LAWS = ".tabs [role=tab]:nth-child(2)";
const SUB_PATH = "some/where";

// `make journeys` names another site, and `make page` an optimised program.
export const dist = resolve(root, process.env.FAULTLINE_SITE || "dist");
export const faultline = resolve(root, process.env.FAULTLINE_BIN || join(process.env.CARGO_TARGET_DIR || "target", "debug", "faultline"));

/** Serves a copy of the built page, or of some of its files, under a sub-path on a free port. */
export async function serve(filter = () => true) {
  assert(existsSync(faultline) && existsSync(join(dist, "index.html")), "not built: use `make page`");
  const site = mkdtempSync(join(tmpdir(), "faultline-site-"));
  const folder = join(site, SUB_PATH);
  cpSync(dist, folder, { recursive: true, preserveTimestamps: true, filter });

  const child = spawn(faultline, ["serve", "page", "--dir", site, "--port", "0"], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const stop = () => {
    child.kill();
    rmSync(site, { recursive: true, force: true });
  };
  for await (const line of createInterface({ input: child.stdout })) {
    const origin = /^serving on (http:\/\/[\d.:]+)\/$/.exec(line)?.[1];
    if (origin) return { origin, url: `${origin}/${SUB_PATH}/`, folder, stop };
  }
  throw new Error("the server ended before it served");
}

/** Starts a browser whose pages wait until they are at rest: see rest.mjs. */
export async function launch(args = []) {
  const browser = await chromium.launch({ executablePath: chromiumPath, args: [...chromiumArgs, ...args], timeout: TIMEOUT });
  return browser.on("context", (context) => {
    context.setDefaultTimeout(TIMEOUT);
    context.on("page", waitForRest);
  });
}

/**
 * Installs a clock that stands still: only `page.clock.runFor` lets time pass.
 * Frames, marks and timers without a delay stay real, because the page draws with them.
 */
export async function installClock(context) {
  await context.addInitScript(() => (window.real = { requestAnimationFrame, cancelAnimationFrame, performance, setTimeout, clearTimeout }));
  await context.clock.install({ time: 0 });
  await context.clock.pauseAt(Date.now());
  await context.addInitScript(() => {
    const { real, setTimeout, clearTimeout } = window;
    Object.assign(window, real);
    window.setTimeout = (then, ms) => (ms ? setTimeout : real.setTimeout)(then, ms);
    window.clearTimeout = (timer) => [clearTimeout, real.clearTimeout].forEach((clear) => clear(timer));
  });
}

/** Runs in the page. Notices go after 6 s, which a test on a slow machine could miss, so such long timers never fire. */
function keepNotices() {
  const { setTimeout } = window;
  window.setTimeout = (then, ms, ...values) => (ms >= 6000 ? 0 : setTimeout(then, ms, ...values));
}

/**
 * A server and a browser with a fresh profile. `open` gives a page; `stop` ends everything.
 * Every page that was opened is watched, and its `close` fails on what a visitor must never meet.
 * `measures` leaves the browser as a visitor has it, for benchmarks.
 */
export async function start({ measures = false } = {}) {
  const server = await serve();
  const browser = await launch(measures ? [] : [OPTIMISE_LATE]);

  /**
   * Opens the page in a context of its own (empty storage, empty cache), and begins the lesson where motion is
   * unwanted. Inspect is open, and on a laptop code and timeline too; `first` leaves the page as a first visit finds it.
   * `path` is appended to the page's address, for a link's fragment; `touch` makes it a phone;
   * `prepare` may change the browser before the page's first script runs; `ignores` lists activities that are not awaited.
   */
  async function open({
    width = 1440,
    height = 900,
    theme = "light",
    language = "en",
    touch = false,
    reducedMotion = "no-preference",
    path = "",
    first = false,
    prepare = async () => {},
    ignores = [],
  } = {}) {
    const context = await browser.newContext({
      viewport: { width, height },
      colorScheme: theme,
      locale: { en: "en-US", zh: "zh-CN" }[language] ?? language,
      hasTouch: touch,
      isMobile: touch,
      reducedMotion,
      serviceWorkers: "block", // offline.test.mjs is about it; elsewhere it only costs time
    });
    await context.addInitScript(keepNotices);
    await prepare(context);
    const page = await context.newPage();
    ignore(page, ...ignores);
    const troubles = watch(page, server.origin);
    await page.goto(server.url + path);
    await started(page);
    if (!first) await settle(page);
    return {
      page,
      context,
      troubles,
      async close() {
        await atRest(page, "computing");
        await context.close();
        assert.deepEqual(troubles, [], "troubles seen while the page was open");
      },
    };
  }

  return {
    url: server.url,
    origin: server.origin,
    browser,
    open,
    async stop() {
      await browser.close();
      server.stop();
    },
  };
}

/** Waits until the program runs, which is before the page is at rest. */
export const started = (page) =>
  page.waitForFunction(() => performance.getEntriesByName("faultline-started").length > 0);

/** Opens the laws, and goes from the damage to the start of its run if the page stands still. */
export async function settle(page) {
  const begin = page.locator(".prologue .lesson-nav .primary");
  if (await page.evaluate(() => matchMedia("(prefers-reduced-motion: reduce)").matches)) {
    if (await begin.isVisible()) {
      await begin.click();
      await page.keyboard.press("Home");
      await expect(page.locator(".scrubber input")).toHaveValue("0");
    }
  }
  // All in one turn: hundreds of tests begin here, and a real click takes a tenth of a second.
  const panes = page.viewportSize().width >= 700 ? ", .views :is([name=code], [name=both])[aria-pressed=false]" : "";
  const pressAll = (selector) => page.locator(selector).evaluateAll((buttons) => buttons.forEach((button) => button.click()));
  await pressAll(`[name=inspect][aria-expanded=false]${panes}`);
  await pressAll(LAWS);
  await page.evaluate(() => (scrollTo(0, 0), document.activeElement.blur()));
}

/** Asks for the whole `code`, or for the `timeline`: under the stage, where both have room. */
export async function showPane(page, name) {
  if (name === "timeline" && (await page.locator(".has-lanes").count())) return;
  const button = page.locator(`.views [name=${name}][aria-pressed=false]`);
  if (await button.isVisible()) await button.click();
  const both = page.locator(".views [name=both]");
  if (name === "timeline" && page.viewportSize().height >= 800 && (await both.isVisible())) await both.click();
}

/** Opens Inspect, where a lesson also has its other tools. */
export async function showTools(page) {
  const inspect = page.locator("[name=inspect][aria-expanded=false]");
  if (await inspect.isVisible()) await inspect.click();
}

export async function showLaws(page) {
  await showTools(page);
  await page.locator(LAWS).click();
}

/** The code editor in `scope`, a page or a part of it. Each function waits until the editor has loaded. */
export function editorIn(scope) {
  const content = scope.locator("code-area .cm-content");
  // The editor draws only the lines in sight; the hidden text area has them all.
  const ask = async (question) => {
    await content.waitFor();
    return scope.locator("code-area textarea").evaluate(question);
  };
  return {
    content,
    text: () => ask((area) => area.value),
    selected: () => ask((area) => area.value.slice(area.selectionStart, area.selectionEnd)),
    /** Selects everything, and pastes `text` over it. */
    async fill(text) {
      await content.press("ControlOrMeta+a");
      await content.evaluate((element, text) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData("text/plain", text);
        element.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
      }, text);
    },
  };
}

// Console errors include what the Content-Security-Policy has blocked.
function watch(page, origin) {
  const troubles = [];
  page.on("console", (message) => {
    const isOurs = !message.text().includes("blocked by Playwright"); // see `serviceWorkers`
    if (isOurs && ["error", "warning"].includes(message.type())) {
      troubles.push(`console ${message.type()}: ${message.text()}`);
    }
  });
  page.on("pageerror", (error) => troubles.push(`uncaught: ${error.message}`));
  page.on("crash", () => troubles.push("the page crashed"));
  page.on("request", (request) => {
    const url = new URL(request.url());
    if (!["data:", "blob:"].includes(url.protocol) && url.origin !== origin) {
      troubles.push(`asked another host: ${url.href}`);
    }
  });
  page.on("requestfailed", (request) => {
    // Cancelled by the browser itself, as an icon still on its way is by a reload: no trouble.
    const why = request.failure()?.errorText;
    if (why !== "net::ERR_ABORTED") troubles.push(`failed: ${request.url()} (${why})`);
  });
  page.on("response", (response) => {
    if (response.status() >= 400) troubles.push(`${response.status()}: ${response.url()}`);
  });
  return troubles;
}

/** Fails with one line a violation when axe-core finds any in the page as it is now. */
export async function assertAccessible(page, what = "the page") {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate(() => {
    for (const animation of document.getAnimations()) animation.finish(); // colours on their way have any contrast
    // No default rule reads style sheets, and axe would inline those that the preview imports, against the page's policy.
    return window.axe.run({ preload: { assets: ["media"] } });
  });
  const lines = violations.map((v) => `${v.id}: ${v.help}\n    ${v.nodes.map((n) => n.html).join("\n    ")}`);
  assert.deepEqual(lines, [], `${what} has accessibility violations`);
}

/** The combinations that the page is looked at in. */
export const sizes = [
  { width: 1440, height: 900 },
  { width: 1024, height: 768 },
  { width: 390, height: 844, touch: true },
];
export const themes = ["light", "dark"];
export const languages = ["en", "zh"];
