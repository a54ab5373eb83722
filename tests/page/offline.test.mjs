// After the first load the page works without a network, and a new version comes whole or not at all.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, copyFileSync, readFileSync, readdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, beforeEach, afterEach, test } from "node:test";
import { expect, installClock, launch, root, serve } from "./harness.mjs";
import { countCopiesAfterAnHour, stopWorker, update } from "./service-worker.mjs";
import { BEGIN, assertSteps, tool } from "./visitor.mjs";

const STILL = { reducedMotion: "reduce" }; // the first screen rests on its damage
const LESSON = "#learn/double-spend";
const WORKER = "static/offline.js";
const RELEASED_WORKER = "tests/data/released/2819c9a/offline.js.txt";

let browser, folder, server;
before(async () => (browser = await launch()));
after(() => browser?.close());

// A copy of the site for each test, to be deployed anew.
beforeEach(async () => {
  server = await serve((path) => !/\.(gz|br)$/.test(path));
  folder = server.folder;
});
afterEach(() => server?.stop());

const secondPart = () => readdirSync(folder).find((name) => /^faultline-page_[0-9a-f]+\.wasm$/.test(name));

/** Gives the program's parts the hash of another release, so that they do not link with the old ones. */
function releaseAgain(title) {
  const second = secondPart();
  const [old] = second.match(/[0-9a-f]+(?=\.)/);
  const renewed = (text) => text.replaceAll(old, "".padEnd(old.length, Buffer.from(title).toString("hex")));
  renameSync(join(folder, second), join(folder, renewed(second)));
  for (const file of ["faultline-page.js", "faultline-page_bg.wasm"].map((name) => join(folder, name))) {
    writeFileSync(file, renewed(readFileSync(file, "latin1")), "latin1");
  }
}

/** Lays a new version over the site: another page, other styles, another program, and a web worker that tells its version. */
function deploy(title, { whole = true, worker = WORKER } = {}) {
  releaseAgain(title);
  const index = join(folder, "index.html");
  writeFileSync(index, readFileSync(index, "utf8").replace(/<html[^>]*>/, `<html lang="en" data-version="${title}">`));
  const styles = join(folder, "static", "page.css");
  appendFileSync(styles, `\n:root { --version: "${title}"; }\n`);
  writeFileSync(join(folder, "version.txt"), title);
  writeFileSync(join(folder, "version.js"), `self.version = "${title}";`);
  writeFileSync(
    join(folder, "probe.js"),
    `importScripts("version.js");
    onmessage = async () => {
      const atStart = self.version;
      await import("./version.js?" + Math.random());
      postMessage(["${title}", atStart, self.version, await (await fetch("version.txt")).text()]);
    };`,
  );
  copyFileSync(join(root, worker), join(folder, "static", "offline.js"));
  execFileSync(join(root, "tools", "offline"), [folder]);
  if (!whole) appendFileSync(styles, "/* not what was announced */");
}

/** Visits the page until a worker is there that keeps it. */
async function visit(context, address = "") {
  const page = await context.newPage();
  await page.goto(server.url + address);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  return page;
}

/** The version of each of two files: they are to be the same. */
const versions = (page) =>
  page.evaluate(() => [
    document.documentElement.dataset.version ?? "Faultline",
    getComputedStyle(document.documentElement).getPropertyValue("--version").replaceAll('"', "") || "Faultline",
  ]);

/** Reloads, and waits until the program runs, which takes both its parts. */
async function reload(page) {
  await page.reload();
  await page.locator("#page:not(.skeleton)").waitFor();
}

/** Checks the version of a page, of a file that it loads now, of a new web worker, and of those that earlier calls started. */
async function assertVersion(page, title) {
  const loaded = await page.evaluate(() => {
    const ask = (worker) =>
      new Promise((done, fail) => {
        Object.assign(worker, { onmessage: ({ data }) => done(data), onerror: fail }).postMessage("");
      });
    (window.probes ??= []).push(new Worker("probe.js"));
    return Promise.all([fetch("version.txt").then((answer) => answer.text()), ...window.probes.map(ask)]);
  });
  const all = [await versions(page), loaded].flat(2);
  assert.deepEqual(all, Array(all.length).fill(title));
}

test("after the first load the page works without a network, rules' sources and all", async () => {
  const context = await browser.newContext(STILL);
  const page = await visit(context);
  server.stop();
  await context.setOffline(true);
  await page.reload();
  await expect(page.getByRole("button", { name: "Stop playing" })).toHaveCount(0);
  await tool(page, "Machines");
  const show = page.getByRole("button", { name: /Show it in the protocol/ });
  await assertSteps(page);
  while (!(await show.isVisible())) await assertSteps(page); // not every step is one of a rule
  await show.click();
  await expect(page.locator(".rule pre")).toContainText("fn ");
  await context.close();
});

test("kept, the page still saves the diagram, and opens as its address says", async () => {
  const context = await browser.newContext(STILL);
  const page = await visit(context);
  for (const [label, name] of [["Timeline as SVG", "faultline-timeline.svg"], ["Stage as PNG", "faultline-stage.png"]]) {
    await page.getByRole("button", { name: "Share" }).first().click();
    const saved = page.waitForEvent("download");
    await page.getByRole("dialog").getByRole("button", { name: label }).click();
    assert.equal((await saved).suggestedFilename(), name);
    await page.keyboard.press("Escape");
  }
  await page.goto(`${server.url}?present`);
  await page.locator(".present").waitFor();
  await context.close();
});

test("on the first visit, too, the rules' sources are there once the page is kept", async () => {
  const context = await browser.newContext(STILL);
  const page = await visit(context);
  server.stop();
  await context.setOffline(true);
  await tool(page, "Machines");
  await page.getByRole("button", { name: /Show it in the protocol/ }).click();
  await page.locator(".rule pre").waitFor();
  await context.close();
});

test("a new version comes whole, when it is kept, and only then", async () => {
  const context = await browser.newContext(STILL);
  const page = await visit(context);
  deploy("Second");
  await reload(page);
  assert.equal(new Set(await versions(page)).size, 1, "never two versions at once");
  assert.equal(await update(page), "activated");
  await reload(page);
  assert.deepEqual(await versions(page), ["Second", "Second"]);
  await expect.poll(() => countCopiesAfterAnHour(page), "the older version is forgotten").toBe(1);
  await context.close();
});

for (const [name, worker] of [["the released worker", RELEASED_WORKER], ["today's worker", WORKER]]) {
  test(`during an update from ${name}, a reload at a lesson's address shows the lesson`, async () => {
    deploy("First", { worker });
    const context = await browser.newContext(STILL);
    const page = await visit(context, LESSON);
    deploy("Second");
    await update(page, "installed|activating|activated");
    await page.reload({ waitUntil: "commit" });
    await page.locator("#page:not(.skeleton)").waitFor();
    await update(page);
    await reload(page);
    await assertVersion(page, "Second");
    assert(page.url().includes(LESSON), page.url());
    await context.close();
  });

  test(`after an update from ${name}, a second tab leaves the first with its own version`, async () => {
    deploy("First", { worker });
    const context = await browser.newContext(STILL);
    const [first, oldPart] = [await visit(context, LESSON), secondPart()];
    await assertVersion(first, "First");
    deploy("Second");
    assert.equal(await update(first), "activated");
    const second = await visit(context, LESSON);
    await assertVersion(first, "First");
    server.stop();
    await stopWorker(first);
    await assertVersion(second, "Second");
    await assertVersion(first, "First");
    assert(await first.evaluate(async (file) => (await fetch(file)).ok, oldPart), "a file that the new version lacks");
    await context.close();
  });
}

test("a tab that the released worker leaves empty loads by itself", async () => {
  deploy("First", { worker: RELEASED_WORKER });
  // A new worker cannot take over while the old one is busy.
  const busy = `addEventListener("message", (event) => event.data === "work" && event.waitUntil(new Promise((done) => (self.rest = done))));
    addEventListener("message", ({ data }) => data === "rest" && self.rest());`;
  appendFileSync(join(folder, "offline.js"), busy);
  const context = await browser.newContext(STILL);
  const first = await visit(context, LESSON);
  const tell = (word) => first.evaluate((word) => navigator.serviceWorker.controller.postMessage(word), word);
  await tell("work");
  deploy("Second");
  assert.equal(await update(first, "installed"), "installed");
  const second = await context.newPage();
  await second.goto(server.url + LESSON);
  await expect(second.locator("#page")).toHaveCount(0);
  await tell("rest");
  await second.locator("#page:not(.skeleton)").waitFor();
  assert(second.url().includes(LESSON), second.url());
  await assertVersion(second, "Second");
  await assertVersion(first, "First");
  await context.close();
});

test("while another page of an old version is open, that version stays, and no longer", async () => {
  deploy("First");
  const context = await browser.newContext(STILL);
  const other = await visit(context);
  const page = await visit(context);
  for (const title of ["Second", "Third"]) {
    deploy(title);
    assert.equal(await update(page), "activated");
    await reload(page);
    await assertVersion(page, title);
    await expect.poll(() => countCopiesAfterAnHour(page)).toBe(2);
    await assertVersion(other, "First");
  }
  await other.close();
  await expect.poll(() => countCopiesAfterAnHour(page)).toBe(1);
  await context.close();
});

test("a version that is deployed only in part is refused, and the old one stays", async () => {
  const context = await browser.newContext(STILL);
  const page = await visit(context);
  deploy("Second", { whole: false });
  assert.equal(await update(page), "redundant");
  await reload(page);
  assert.deepEqual(await versions(page), ["Faultline", "Faultline"]);
  await context.close();
});

test("where service workers are denied the page works as it is", async () => {
  const context = await browser.newContext({ serviceWorkers: "block" });
  await context.addInitScript(() => {
    Object.defineProperty(Navigator.prototype, "serviceWorker", { get: () => undefined });
  });
  await installClock(context);
  const page = await context.newPage();
  const troubles = [];
  page.on("pageerror", (error) => troubles.push(error.message));
  await page.goto(server.url);
  await page.clock.runFor(4000); // until after it would have been registered
  await page.getByRole("button", { name: BEGIN }).waitFor();
  assert.deepEqual(troubles, []);
  await context.close();
});
