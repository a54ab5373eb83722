// After the first load the page works without a network, and a new version comes whole or not at all.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, copyFileSync, readFileSync, readdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, beforeEach, afterEach, test } from "node:test";
import { expect, installClock, launch, openPanels, root, serve } from "./harness.mjs";
import { assertSteps } from "./visitor.mjs";

const STILL = { reducedMotion: "reduce" }; // the first screen rests on its damage

let browser, folder, server;
before(async () => (browser = await launch()));
after(() => browser?.close());

// A copy of the site for each test, to be deployed anew.
beforeEach(async () => {
  server = await serve((path) => !/\.(gz|br)$/.test(path));
  folder = server.folder;
});
afterEach(() => server?.stop());

/** Gives the program's parts the hash of another release, so that they do not link with the old ones. */
function releaseAgain() {
  const second = readdirSync(folder).find((name) => /^faultline-page_[0-9a-f]+\.wasm$/.test(name));
  const [old] = second.match(/[0-9a-f]+(?=\.)/);
  const renewed = (text) => text.replaceAll(old, "0".repeat(old.length));
  renameSync(join(folder, second), join(folder, renewed(second)));
  for (const file of ["faultline-page.js", "faultline-page_bg.wasm"].map((name) => join(folder, name))) {
    writeFileSync(file, renewed(readFileSync(file, "latin1")), "latin1");
  }
}

/** Lays a new version over the site: another page, other styles, another program. */
function deploy(title, { whole = true } = {}) {
  releaseAgain();
  const index = join(folder, "index.html");
  writeFileSync(index, readFileSync(index, "utf8").replace(/<html[^>]*>/, `<html lang="en" data-version="${title}">`));
  const styles = join(folder, "static", "page.css");
  appendFileSync(styles, `\n:root { --version: "${title}"; }\n`);
  copyFileSync(join(root, "static", "offline.js"), join(folder, "static", "offline.js"));
  execFileSync(join(root, "tools", "offline"), [folder]);
  if (!whole) appendFileSync(styles, "/* not what was announced */");
}

/** Visits the page until a worker is there that keeps it. */
async function visit(context) {
  const page = await context.newPage();
  await page.goto(server.url);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  return page;
}

/** The version of each of two files: they are to be the same. */
const versions = (page) =>
  page.evaluate(() => [
    document.documentElement.dataset.version ?? "Faultline",
    getComputedStyle(document.documentElement).getPropertyValue("--version").replaceAll('"', "") || "Faultline",
  ]);

/** Reloads, and waits until the program runs, which takes both its parts. A new version's page comes in three turns. */
async function reload(page) {
  await page.reload();
  await page.locator("#page:not(.skeleton)").waitFor();
}

/** Looks for a new version and waits until it is there, or has been refused. */
const update = (page) =>
  page.evaluate(async () => {
    const registration = await navigator.serviceWorker.getRegistration();
    await registration.update();
    const { installing } = registration;
    if (!installing) return registration.waiting ? "installed" : "none";
    return new Promise((done) =>
      installing.addEventListener("statechange", () => installing.state !== "installing" && done(installing.state)),
    );
  });

test("after the first load the page works without a network, rules' sources and all", async () => {
  const context = await browser.newContext(STILL);
  const page = await visit(context);
  server.stop();
  await context.setOffline(true);
  await page.reload();
  await expect(page.getByRole("button", { name: "Stop playing" })).toHaveCount(0);
  await openPanels(page);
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
  await openPanels(page);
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
  assert.equal(await update(page), "installed");
  await reload(page);
  assert.deepEqual(await versions(page), ["Second", "Second"]);
  const kept = await page.evaluate(() => caches.keys());
  assert.equal(kept.length, 1, "the older version is forgotten");
  await context.close();
});

test("while another page of the old version is open, both stay with it", async () => {
  const context = await browser.newContext(STILL);
  const other = await visit(context);
  const page = await visit(context);
  deploy("Second");
  assert.equal(await update(page), "installed");
  await reload(page);
  assert.deepEqual(await versions(page), ["Faultline", "Faultline"]);
  await other.close();
  await reload(page);
  assert.deepEqual(await versions(page), ["Second", "Second"]);
  await context.close();
});

test("a second tab that opens while a new version waits leaves the first with its own", async () => {
  const context = await browser.newContext(STILL);
  const first = await visit(context);
  deploy("Second");
  assert.equal(await update(first), "installed");
  const second = await context.newPage();
  await second.goto(server.url, { waitUntil: "commit" });
  await second.locator("#page:not(.skeleton)").waitFor();
  assert.deepEqual(await versions(second), ["Faultline", "Faultline"]);
  assert.doesNotMatch(await first.evaluate(async () => (await fetch("static/page.css")).text()), /Second/);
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
  await page.getByRole("button", { name: "How could that happen?" }).waitFor();
  assert.deepEqual(troubles, []);
  await context.close();
});
