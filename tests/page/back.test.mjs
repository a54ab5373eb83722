// Back, after an update of the site, never mixes two releases. The site is a tiny one around the real offline.js and
// start.js, so these tests need no build.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { after, afterEach, before, beforeEach, test } from "node:test";
import { chromium } from "playwright-core";
import { chromiumArgs, expect, fullChromiumPath, root } from "./harness.mjs";
import { countCopiesAfterAnHour, stopWorker, update } from "./service-worker.mjs";

const source = (name) => readFileSync(join(root, "static", name), "utf8");

/** Returns the files of a release, by path. */
function filesOf(release) {
  const kept = {
    "index.html": `<p class="skeleton"></p><script type="module" src="static/start.js"></script>
      <script>release = "${release}"; onpageshow = (event) => (restored = event.persisted); navigator.serviceWorker.register("offline.js")</script>`,
    "static/start.js": source("start.js"),
    "probe.js": `onmessage = async () => postMessage(await (await fetch("version.txt")).text());`,
    "version.txt": release,
  };
  const unchecked = JSON.stringify(Object.fromEntries(Object.keys(kept).map((path) => [path, ""])));
  return { ...kept, "elsewhere.html": "", "offline.js": `const VERSION = "${release}", KEPT = ${unchecked};\n${source("offline.js")}` };
}

let browser, context, server, url, files;
before(async () => {
  server = createServer((request, response) => {
    const path = request.url.slice(1) || "index.html";
    const type = path.endsWith(".js") ? "text/javascript" : "text/html";
    response.writeHead(path in files ? 200 : 404, { "content-type": type, "cache-control": "no-cache" }).end(files[path]);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  url = `http://127.0.0.1:${server.address().port}/`;
  assert(fullChromiumPath, "the headless shell has no back/forward cache: install Chromium, or name it in CHROMIUM");
  browser = await chromium.launch({ executablePath: fullChromiumPath, args: chromiumArgs, ignoreDefaultArgs: ["--disable-back-forward-cache"] });
});
after(() => Promise.all([browser?.close(), server.close()]));
beforeEach(async () => (context = await browser.newContext()));
afterEach(() => context.close());

async function visit() {
  const page = await context.newPage();
  await page.goto(url);
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === "activated");
  return page;
}

/** Opens the first release, updates the site, and leaves the page. Returns a function that evaluates an expression in its tab. */
async function leaveAfterUpdate() {
  files = filesOf("First");
  const page = await visit();
  files = filesOf("Second");
  assert.equal(await update(page), "activated");
  // Playwright loses track of a restored page.
  const session = await context.newCDPSession(page);
  const evaluate = (expression) =>
    session.send("Runtime.evaluate", { expression, awaitPromise: true, returnByValue: true }).then(({ result }) => result.value, () => {});
  await page.goto(`${url}elsewhere.html`);
  return evaluate;
}

async function goBack(evaluate) {
  await evaluate("history.back()");
  await expect.poll(() => evaluate("[release, restored]")).toEqual(["First", true]);
}

const FETCHED = `fetch("version.txt").then((answer) => answer.text(), () => "refused")`;
const IN_WEB_WORKER = `new Promise((done) => Object.assign(new Worker("probe.js"), { onmessage: ({ data }) => done(data) }).postMessage(""))`;

test("a page that Back restores gets the files of its own release", async () => {
  const evaluate = await leaveAfterUpdate();
  const other = await visit();
  assert.equal(await other.evaluate(FETCHED), "Second");
  await stopWorker(other);
  await goBack(evaluate);
  assert.deepEqual([await evaluate(FETCHED), await evaluate(IN_WEB_WORKER)], ["First", "First"]);
  assert.equal(await countCopiesAfterAnHour(other), 2);
});

test("a tab keeps its release through several updates, and the release goes after the tab", async () => {
  files = filesOf("First");
  const [old, page] = [await visit(), await visit()];
  for (const release of ["Second", "Third"]) {
    files = filesOf(release);
    assert.equal(await update(page), "activated");
    await page.reload();
    await expect.poll(() => countCopiesAfterAnHour(page)).toBe(2);
    assert.deepEqual([await page.evaluate(IN_WEB_WORKER), await old.evaluate(IN_WEB_WORKER)], [release, "First"]);
  }
  await old.close();
  await expect.poll(() => countCopiesAfterAnHour(page)).toBe(1);
});

test("a tab that loads files all through an update gets only those of its own release", async () => {
  files = filesOf("First");
  const page = await visit();
  files = filesOf("Second");
  await page.evaluate(`seen = new Set(); setInterval(async () => seen.add(await ${FETCHED}), 200)`);
  assert.equal(await update(page), "activated");
  assert.deepEqual(await page.evaluate("[...seen]"), ["First"]);
});

test("a page that Back restores after its release was deleted gets no file, and reloads", async () => {
  const evaluate = await leaveAfterUpdate();
  const other = await visit();
  await expect.poll(() => countCopiesAfterAnHour(other)).toBe(1);
  await stopWorker(other);
  await goBack(evaluate);
  assert.notEqual(await evaluate(FETCHED), "Second");
  await expect.poll(() => evaluate(`[release, performance.getEntriesByType("navigation")[0].type]`)).toEqual(["Second", "reload"]);
  assert.equal(await evaluate(FETCHED), "Second");
});
