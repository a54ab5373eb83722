// The page in use: walking the run, interfering with it, branches, settings, languages, colours.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { expect, ignore, installClock, start } from "./harness.mjs";
import { cause, focusIs, goTo, headlineIs, place, placeBeyond, stepIs, tabTo, tool, walk } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const still = { reducedMotion: "reduce" };
const drawing = (page) => page.getByRole("group", { name: "Space-time diagram of the run" });
const menu = (page) => page.locator(".fault-menu");
const branches = (page) => page.locator(".branch-list > li");
/** The one message under way after this many steps of the first lesson's run. */
const message = (page) => drawing(page).getByRole("button", { name: /^Message .*(arrives in|waits)/ });

test("journey: a reload comes back to the same step of the same branch, even at once", async () => {
  const { page, close } = await site.open(still);
  await walk(page, 12);
  const fork = async (step, node, fault) => {
    await page.getByRole("slider", { name: "Step" }).fill(String(step));
    await stepIs(page, step);
    await cause(page, node, fault);
    await stepIs(page, step + 1);
  };
  await fork(4, "gateway", "Crash");
  await fork(3, "redis", "Pause for good");
  await walk(page, 2);
  await tool(page, "Compare with…");
  await expect(branches(page)).toHaveCount(3);
  await branches(page).nth(1).getByRole("button", { name: /^Show/ }).click();
  await page.getByRole("slider", { name: "Step" }).fill("5");
  await stepIs(page, 5);
  const view = () => page.locator("main").ariaSnapshot();
  const before = await view();

  await page.reload();
  await stepIs(page, 5);
  await expect.poll(view).toBe(before);
  await tool(page, "Compare with…");
  await expect(branches(page).nth(1)).toHaveAttribute("aria-current", "true");
  await close();
});

for (const leaving of ["pagehide", "visibilitychange"]) {
  test(`what is done in the very turn of a ${leaving} is kept`, async () => {
    const { page, close } = await site.open(still);
    await walk(page, 2);
    await page.waitForFunction(() => localStorage.getItem("faultline"));
    await page.evaluate((leaving) => {
      document.querySelector("button[aria-label='One step']").click();
      Object.defineProperty(document, "hidden", { value: true });
      (leaving === "pagehide" ? window : document).dispatchEvent(new Event(leaving));
      Storage.prototype.setItem = () => {}; // what comes later comes too late
    }, leaving);
    await page.reload();
    await stepIs(page, 3);
    await close();
  });
}

test("every key does what the ? sheet says", async () => {
  const { page, close } = await site.open({ ...still, prepare: installClock });
  const press = async (key, step) => {
    await page.keyboard.press(key);
    await stepIs(page, step);
  };
  await press("ArrowRight", 1);
  await press("ArrowRight", 2);
  await press("ArrowLeft", 1);
  await press("ArrowLeft", 0);
  await page.keyboard.press("End");
  await headlineIs(page, "Order 42 charged twice");
  const { of } = await place(page);
  await press("Home", 0);
  await page.keyboard.press(".");
  await page.locator(".caption").getByText("gateway asks worker-a to pay order 42").waitFor();
  const { step } = await place(page);
  assert(step > 1, "straight to the node's own event");
  await page.keyboard.press(".");
  await placeBeyond(page, step);
  await page.keyboard.press(",");
  await stepIs(page, step);
  await page.keyboard.press(" ");
  await page.getByRole("button", { name: "Stop playing" }).waitFor();
  await page.keyboard.press(" ");
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
  await page.keyboard.press("n");
  await page.locator('.lesson .dots[aria-label="2 of 9"]').waitFor();
  await page.keyboard.press("p");
  await page.locator('.lesson .dots[aria-label="1 of 9"]').waitFor();
  const here = await place(page);
  assert.equal(here.of, of, "the run is still as long");

  await page.keyboard.press("?");
  await page.getByRole("dialog").waitFor();
  const listed = await page.getByRole("dialog").locator("kbd").allInnerTexts();
  const all = ["←", "→", "Space", "Home", "End", ",", ".", "p", "n", "PageUp", "PageDown", "+", "−", "0", "[", "]", "1–9", "f", "v", "h", "w", "s", "t", "l", "?", "Esc"];
  assert.deepEqual(listed, all);
  await page.keyboard.press("ArrowRight"); // a sheet keeps its keys
  await page.keyboard.press("Escape");
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await expect.poll(() => place(page), "it does not step behind the sheet").toStrictEqual(here);
  await page.keyboard.press("s");
  await page.locator("code-area:has([data-language=script])").waitFor();
  await close();
});

test("a sheet gives the focus back to what opened it", async () => {
  const { page, close } = await site.open(still);
  const share = page.getByRole("button", { name: "Share" });
  await tabTo(page, share);
  for (const close of ["Escape", "the button", "the ground"]) {
    await page.keyboard.press("Enter");
    const dialog = page.getByRole("dialog");
    await dialog.waitFor();
    await expect.poll(() => dialog.evaluate((sheet) => sheet.contains(document.activeElement))).toBe(true);
    if (close === "Escape") await page.keyboard.press("Escape");
    else if (close === "the button") await dialog.getByRole("button", { name: "Close" }).click();
    else await page.mouse.click(1000, 500);
    await dialog.waitFor({ state: "detached" });
    await focusIs(share);
  }
  await close();
});

test("a lane's own menu: its faults are done, it closes, the focus comes back", async () => {
  const { page, close } = await site.open(still);
  await walk(page, 4);
  const lane = drawing(page).getByRole("button", { name: /^gateway.*: faults and clock$/ });
  await tabTo(page, lane);
  await page.keyboard.press("Enter");
  await menu(page).waitFor();
  await focusIs(menu(page).getByRole("button", { name: /^See as/ }));
  await page.keyboard.press("Tab");
  await focusIs(menu(page).getByRole("button", { name: "Crash", exact: true }));
  await menu(page).getByRole("button", { name: "Crash", exact: true }).press("Enter");
  await stepIs(page, 5);
  await page.locator(".caption").getByText("gateway crashes").waitFor();
  await focusIs(lane);
  await page.keyboard.press("Enter");
  await menu(page).getByRole("button", { name: "Restart", exact: true }).click();
  await stepIs(page, 6);
  await lane.click();
  await menu(page).getByRole("button", { name: "More" }).click();
  await menu(page).getByRole("button", { name: "Clock, timers and links" }).click();
  await menu(page).getByRole("button", { name: "Cut → worker-b" }).click();
  await stepIs(page, 7);
  await tabTo(page, lane);
  await page.keyboard.press("Enter");
  await menu(page).getByRole("button", { name: "More" }).press("Enter");
  await menu(page).getByRole("button", { name: "Clock, timers and links" }).press("Enter");
  await menu(page).getByRole("button", { name: "Reconnect → worker-b" }).waitFor();
  await menu(page).getByRole("button", { name: "Crash", exact: true }).focus();
  await page.keyboard.press("Escape");
  await menu(page).waitFor({ state: "detached" });
  await focusIs(lane);
  await close();
});

for (const [by, open] of [
  ["mouse", (_, it) => it.click()],
  [
    "keyboard",
    async (page, it) => {
      await tabTo(page, it);
      await page.keyboard.press("Enter");
    },
  ],
]) {
  test(`a message under way is doubled, made later, dropped, delivered: by ${by}`, async () => {
    const { page, close } = await site.open(still);
    await walk(page, 1);
    const use = async (tool) => {
      if (!(await menu(page).isVisible())) await open(page, message(page).first());
      for (const name of ["More", tool]) {
        const button = menu(page).getByRole("button", { name, exact: true });
        await (by === "mouse" ? button.click() : button.press("Enter"));
      }
    };
    await message(page).waitFor(); // just one
    await use("Duplicate");
    await stepIs(page, 2);
    await expect(page.locator(".diagram-flight")).toHaveCount(2);
    await use("Delay 40 s");
    await stepIs(page, 3);
    await drawing(page).getByRole("button", { name: /arrives in 40/ }).waitFor();
    await use("Lose");
    await stepIs(page, 4);
    await expect(page.locator(".diagram-flight")).toHaveCount(1);
    await page.keyboard.press("Escape");
    await use("Deliver now");
    await stepIs(page, 5);
    await page.locator(".caption").getByText("gateway asks worker-a to pay order 42").waitFor();
    await close();
  });
}

test("a message is dragged to make it later; dragged back it stays", async () => {
  const { page, close } = await site.open(still);
  await walk(page, 1);
  const drag = async (by) => {
    const { x, y, width, height } = await message(page).locator(".diagram-grip").boundingBox();
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + width / 2 + by, y + height / 2, { steps: 5 });
    if (by > 0) await page.locator(".diagram-later", { hasText: /\+.*later/ }).waitFor();
    await page.mouse.up();
  };
  const name = () => message(page).locator("title").textContent();
  const before = await name();
  await drag(-40);
  await expect.poll(name).toBe(before);
  await stepIs(page, 1);
  await drag(60);
  await stepIs(page, 2);
  await expect.poll(name).not.toBe(before);
  await page.locator(".caption").getByText(/is delayed by/).waitFor();
  await close();
});

test("while the playhead is dragged the diagram follows at once, the words when it rests", async () => {
  const { page, close } = await site.open({ ...still, prepare: installClock });
  await page.getByRole("tab", { name: "Steps" }).click();
  await walk(page, 12);
  const isDrawn = async (step, listed, waits) => {
    await stepIs(page, step);
    await expect(page.locator(".diagram-now title")).toHaveText(new RegExp(`^\\D*${step}\\b`));
    await expect(page.locator(".steps .here .at")).toHaveText(String(listed));
    await expect(page.locator("main.dragged"), "what is behind says so").toHaveCount(waits ? 1 : 0);
  };
  ignore(page, "drawing"); // that lasts until the words have followed
  for (let step = 11; step > 3; step--) {
    await page.locator(".scrubber input").evaluate((slider, step) => {
      slider.value = String(step);
      slider.dispatchEvent(new InputEvent("input", { bubbles: true }));
    }, step);
    await isDrawn(step, 12, true);
  }
  await page.clock.runFor(100);
  ignore(page);
  await isDrawn(4, 4, false);
  await close();
});

test("in Chinese no English sentence is left", async () => {
  const { page, close } = await site.open({ ...still, language: "zh" });
  await expect(page.locator("html")).toHaveAttribute("lang", "zh-Hans");
  const english = () =>
    page.evaluate(() => {
      const code = "code, pre, textarea, kbd, [lang=en], .diagram-wire, .line .what";
      const texts = [...document.querySelectorAll("h1, h2, h3, h4, p, button, label, legend, small, dt, dd, li, [aria-label], title")]
        .filter((element) => !element.closest(code))
        .flatMap((element) => [element.getAttribute("aria-label") ?? "", ...[...element.childNodes].filter((n) => n.nodeType === 3).map((n) => n.data)]);
      // Four English words in a row, names of nodes and of what is on the wire aside.
      return [...new Set(texts)].filter((text) => /([A-Za-z’']{2,}[ ,;]+){3}[A-Za-z]{2,}/.test(text));
    });
  await expect.poll(english).toStrictEqual([]);
  for (let step = 0; step < 24; step++) {
    await page.keyboard.press("ArrowRight");
    if (step % 6 === 0) await expect.poll(english, `after step ${step}`).toStrictEqual([]);
  }
  for (const tab of await page.locator("[role=tab]:not(:last-child)").all()) {
    await tab.click();
    await expect.poll(english).toStrictEqual([]);
  }
  const tools = page.locator(".tools button[aria-haspopup], [name=settings]");
  for (let nth = 0; nth < (await tools.count()); nth++) {
    await tools.nth(nth).click();
    await page.getByRole("dialog").waitFor();
    assert.deepEqual(await english(), [], await page.locator("#sheet-title").innerText());
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
  }
  for (const route of ["learn", "playground", "code/script", "teach"]) {
    await goTo(page, route);
    await expect.poll(english, route).toStrictEqual([]);
  }
  await close();
});

test("journey: the language is switched in place and kept", async () => {
  const { page, close } = await site.open(still);
  await walk(page, 5);
  await page.getByRole("button", { name: "简体中文" }).click();
  await page.getByRole("heading", { name: "账本" }).waitFor();
  await page.locator("html[lang=zh-Hans]").waitFor();
  await page.locator(".clock", { hasText: /第 5 \/ \d+ 步/ }).waitFor();
  await page.reload();
  await page.getByRole("heading", { name: "账本" }).waitFor();
  await page.keyboard.press("l");
  await page.getByRole("heading", { name: "Ledger" }).waitFor();
  await page.locator("html[lang=en]").waitFor();
  await close();
});
