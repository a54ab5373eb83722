// The main paths in Firefox and WebKit. Apart from these and parts.test.mjs, the page is tested in Chromium.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { serve } from "./harness.mjs";
import { launch } from "./webdriver.mjs";

let site;
before(async () => (site = await serve()));
after(() => site?.stop());

const PAGE_DOWN = "\uE00F";

for (const engine of ["Firefox", "WebKit"]) {
  test(`${engine}: the lesson goes on, a machine crashes, a reload keeps it, and presenting fills the window`, async (t) => {
    const browser = await launch(t, engine);
    await browser.resize(1920, 1120);
    await browser.open(site.url);
    await browser.sees(".headline", "Order 42 charged twice");

    await browser.click(".lesson-nav .primary");
    await browser.sees(".lesson-nav .dots", "1 of");
    for (const part of [2, 3]) {
      await browser.press(PAGE_DOWN);
      await browser.sees(".lesson-nav .dots", `${part} of`);
      await browser.sees(".transport button", "Play"); // the part has played to its end
    }

    await browser.click(".stage-drawing [role=button]", "worker-b,");
    await browser.click(".fault-menu button", "Crash");
    await browser.sees(".stage-drawing [role=button]", "crashed");

    await browser.open(site.url);
    await browser.sees(".stage-drawing [role=button]", "crashed");

    await browser.open(`${site.url}?present=&utm_source=mail#learn/the-lock-that-expired/damage`);
    await browser.sees(".present .stage-drawing");
    // Engines disagree on the size of what is zoomed, so look at what is in the window's corners.
    const corners = await browser.run(() => {
      const isScreen = (x, y) => document.elementFromPoint(x, y)?.closest(".screen") != null;
      const [right, bottom] = [innerWidth - 2, innerHeight - 2];
      return { filled: [isScreen(2, 2), isScreen(right, bottom)], overflow: document.documentElement.scrollHeight - innerHeight, isWide: innerWidth >= 1600 };
    });
    assert.deepEqual(corners, { filled: [true, true], overflow: 0, isWide: true });
  });

  test(`${engine}: the editor has its styles, takes keys, and marks an error`, async (t) => {
    const browser = await launch(t, engine);
    await browser.resize(1440, 900);
    await browser.open(site.url);
    await browser.click(".places a", "Your code");
    await browser.click(".home a", "Script");
    await browser.until(() => document.querySelector("[data-language=script]") != null);
    await browser.until(() => document.querySelector("code-area")?.shadowRoot?.querySelector(".cm-content") != null);
    await browser.run(() => {
      const area = document.querySelector("textarea");
      area.focus();
      area.setSelectionRange(0, area.value.length);
    });
    for (const key of "run x") await browser.press(key);
    await browser.sees(".troubles", "Line 1");
    await browser.until(() => document.querySelector("code-area").shadowRoot.querySelector(".cm-lint-marker-error")?.offsetWidth);
    assert.equal(await browser.run(() => document.querySelector("textarea").value), "run x");
  });
}
