// The page's program comes in two parts. A second part that is late or fails costs the user nothing, in any engine.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, get } from "node:http";
import { after, before, test } from "node:test";
import { serve } from "./harness.mjs";
import { launch } from "./webdriver.mjs";

let site;
before(async () => (site = await serve()));
after(() => site?.stop());

const FAILED = "The rest of the page could not be loaded";

/**
 * Serves the site at an origin of its own, so with empty storage. The second part is "late" or "failing" until `mend`
 * is called. `asked` counts the requests for it.
 */
async function withSecondPart(t, trouble) {
  let release;
  const mended = new Promise((done) => (release = done));
  const server = createServer(async (request, response) => {
    if (request.url.endsWith("/offline.js")) return response.writeHead(404).end(); // it would fetch the second part, too
    if (/faultline-page_[0-9a-f]+\.wasm$/.test(request.url)) {
      host.asked++;
      if (trouble === "failing") return response.destroy();
      await mended;
    }
    get(site.origin + request.url, (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers)));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => server.close().closeAllConnections());
  const url = site.url.replace(site.origin, `http://127.0.0.1:${server.address().port}`);
  const host = { url, asked: 0, mend: () => release((trouble = undefined)) };
  return host;
}

const isAtStep = (step) => document.querySelector(".scrubber input")?.value === String(step);

/** Begins the first lesson, and stops at its second step. */
async function begin(browser) {
  await browser.click(".lesson-nav .primary");
  await browser.sees(".lesson-nav .dots", "1 of");
  await browser.until(isAtStep, 0);
  for (const step of [1, 2]) {
    await browser.click(".transport [title='One step']");
    await browser.until(isAtStep, step);
  }
}

/** Has the page call a function of the second part before that is there, as it would if the profile had missed one. */
const callTooEarly = (browser) =>
  browser.run(() => {
    window.faultlineSecondPart = async () => true;
    document.querySelector(".places a[href^='#playground']").click();
  });

for (const engine of ["Chromium", "Firefox", "WebKit"]) {
  test(engine, async (t) => {
    const browser = await launch(t, engine);
    await browser.resize(1280, 860); // not a size of the profile

    await t.test("while the second part is late, the first lesson works, and a press that needs more waits", async (t) => {
      const host = await withSecondPart(t, "late");
      await browser.open(host.url);
      await begin(browser);
      await browser.click(".bar button", "Colours");
      await browser.click(".places a", "Playground");
      await browser.click(".bar .lang");
      await browser.sees(".places a", "学习");
      assert.equal(host.asked, 1, "no function of the second part was called");
      host.mend();
      await browser.sees("main.home");
      await browser.until(() => location.hash === "#playground" && document.documentElement.dataset.theme === "light");
    });

    await t.test("if the second part fails, the page says so, and trying again keeps the press and the run", async (t) => {
      const host = await withSecondPart(t, "failing");
      await browser.open(host.url);
      await begin(browser);
      await browser.click(".bar button", "Share");
      await browser.sees(".toast", FAILED);
      host.mend();
      await browser.click(".toast button", "Try again");
      await browser.sees("dialog[open]", "Share");
      assert.equal(await browser.run(isAtStep, 2), true);
      assert.equal(await browser.run(() => document.querySelector(".toast")), null);
    });

    await t.test("a session and a link wait for the second part, and outlast its failure", async (t) => {
      const host = await withSecondPart(t, "failing");
      await browser.open(host.url);
      await begin(browser);
      await browser.go(`${host.url}?again`);
      await browser.sees("#start-trouble");
      host.mend();
      await browser.open(host.url);
      await browser.until(isAtStep, 2);

      const late = await withSecondPart(t, "late");
      await browser.go(`${late.url}#playground`);
      await browser.until(() => performance.getEntriesByType("resource").some(({ name }) => name.endsWith("lessons.txt")));
      await browser.sees("#page.skeleton");
      late.mend();
      await browser.sees("main.home");
    });

    await t.test("a function that is called too early waits until the network is back", async (t) => {
      const host = await withSecondPart(t, "failing");
      await browser.open(host.url);
      await callTooEarly(browser);
      assert.match(await browser.question(), new RegExp(FAILED));
      host.mend();
      await browser.answer(true);
      await browser.sees("main.home");
    });

    await t.test("a function that is called too early needs no network if the second part is compiled", async (t) => {
      const host = await withSecondPart(t, "failing");
      await browser.open(host.url);
      await browser.click(".bar button", "Share");
      await browser.sees(".toast", FAILED);
      host.mend();
      await browser.run(() => {
        WebAssembly.instantiate = () => new Promise(() => (window.isCompiled = true));
        window.faultlineSecondPart();
      });
      await browser.until(() => window.isCompiled);
      const { asked } = host;
      await callTooEarly(browser);
      await browser.sees("main.home");
      assert.equal(host.asked, asked);
    });

    await t.test("whoever declines to wait for such a function finds their run after a reload", async (t) => {
      const host = await withSecondPart(t, "failing");
      await browser.open(host.url);
      await begin(browser);
      await callTooEarly(browser);
      await browser.question();
      await browser.answer(false);
      await browser.sees("body > [role=alert]", "reload the page");
      host.mend();
      await browser.open(host.url);
      await browser.until(isAtStep, 2);
    });
  });
}
