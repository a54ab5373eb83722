// Nothing stands in the way: menus beside the lanes, keys for the run, links that open whatever happens.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { expect, installClock, start } from "./harness.mjs";
import { headlineIs, place, sheet, showLanes, stepIs, tool, walk } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const still = { reducedMotion: "reduce" };
const phone = { ...still, width: 390, height: 844, touch: true };
const menu = (page) => page.locator(".fault-menu");
const lane = (page, name) => page.locator(".diagram-head", { hasText: name });

/** The lanes that can be seen and pressed at their middle. */
const lanesInSight = (page) =>
  page.locator(".diagram-head").evaluateAll((lanes) =>
    lanes.filter((lane) => {
      const { x, y, width, height } = lane.getBoundingClientRect();
      return lane.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    }).length,
  );

for (const screen of [still, phone]) {
  test(`the menu of a lane opens beside it, and closes when the run moves, at ${screen.width ?? 1440} pixels`, async () => {
    const { page, close } = await site.open({ ...screen, first: true });
    await headlineIs(page, "Order 42 charged twice");
    await showLanes(page);
    for (const name of ["gateway", "bank"]) {
      await lane(page, name).click();
      await menu(page).waitFor();
      const [pressed, { y, height }] = [await lane(page, name).boundingBox(), await menu(page).boundingBox()];
      const gap = Math.abs(pressed.y + pressed.height / 2 - y - height / 2) - height / 2;
      assert(gap > 0 && gap < 30, `${gap} pixels from ${name}`);
      await page.keyboard.press("ArrowLeft");
      await menu(page).waitFor({ state: "detached" });
    }
    await close();
  });
}

test("after a fault, or any press of the mouse, Space plays", async () => {
  const { page, close } = await site.open({ ...still, prepare: installClock });
  await walk(page, 4);
  const plays = async () => {
    await page.keyboard.press("Space");
    await page.getByRole("button", { name: "Stop playing" }).waitFor();
    await page.keyboard.press("Space");
    await page.getByRole("button", { name: "Play", exact: true }).waitFor();
  };
  await lane(page, "worker-a").click();
  await menu(page).getByRole("button", { name: "Crash", exact: true }).click();
  await stepIs(page, 5);
  await plays();
  await lane(page, "worker-a").getByText("crashed", { exact: true }).waitFor();
  await lane(page, "worker-a").click();
  await menu(page).getByRole("button", { name: "Restart", exact: true }).press("Enter");
  await lane(page, "worker-a").getByText("crashed", { exact: true }).waitFor({ state: "detached" });
  await plays();
  await page.getByRole("button", { name: "One step back" }).click();
  const { step } = await place(page);
  await plays();
  assert((await place(page)).step >= step);
  await close();
});

test("on a phone, a message is dragged as far as the finger goes", async () => {
  const { page, context, close } = await site.open(phone);
  await walk(page, 1);
  await showLanes(page);
  const { x, y, width, height } = await page.locator(".diagram-flight .diagram-grip").boundingBox();
  const [from, line] = [x + width / 2, y + height / 2];
  const finger = await context.newCDPSession(page);
  const touch = (type, by, down = 0) =>
    finger.send("Input.dispatchTouchEvent", { type, touchPoints: type === "touchEnd" ? [] : [{ x: from + by, y: line + down }] });
  await touch("touchStart", 0);
  for (let by = 4; by <= 60; by += 4) await touch("touchMove", by, by / 10);
  await page.locator(".diagram-later", { hasText: /\+.*later/ }).waitFor();
  await touch("touchEnd");
  await stepIs(page, 2);
  await page.locator(".caption").getByText(/delayed|later/).waitFor();
  await close();
});

for (const [what, screen] of [["the axis", still], ["a phone’s axis", phone], ["the strip", { ...phone, path: "#playground/lock/redis" }]]) {
  test(`dragging along ${what} seeks`, async () => {
    const { page, close } = await site.open({ ...screen, first: true });
    await (screen.path ? page.keyboard.press("End") : showLanes(page));
    const { step } = await place(page);
    const { x, y, width, height } = await page.locator(".diagram-slider").boundingBox();
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + 2, y - 20, { steps: 4 });
    await stepIs(page, 0);
    await page.mouse.move(x + width - 2, y, { steps: 4 });
    await stepIs(page, step);
    await page.mouse.up();
    await close();
  });
}

test("on a phone, a question leaves most of the diagram in sight", async () => {
  const { page, close } = await site.open({ ...phone, path: "#learn/the-lock-that-expired/wakes", first: true });
  await page.getByRole("button", { name: "Next", exact: true }).click();
  await page.locator(".question").waitFor();
  await showLanes(page);
  await expect.poll(() => lanesInSight(page)).toBeGreaterThanOrEqual(4);
  await close();
});

async function links() {
  const { page, close } = await site.open(still);
  const shared = [];
  for (const steps of [5, 2]) {
    await walk(page, steps);
    await sheet(page, "Share");
    await page.waitForFunction((last) => ![undefined, "", last].includes(document.querySelector("#share-link")?.value), shared[0]);
    shared.push(await page.locator("#share-link").inputValue());
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
  }
  await close();
  return shared.map((link) => link.split("#")[1]);
}

test("a link opens, and once, whenever the page is reloaded; and so does the next one", async () => {
  const [first, second] = await links();
  // Reloads as soon as the program has read the link, before anything is drawn.
  const prepare = (context) =>
    context.addInitScript(() => {
      if (sessionStorage.reloaded) return;
      const { setItem } = Storage.prototype;
      Storage.prototype.setItem = function (key, value) {
        setItem.call(this, key, value);
        if (key === "faultline-opening") {
          setItem.call(sessionStorage, "reloaded", "yes");
          location.reload();
        }
      };
    });
  const { page, close } = await site.open({ ...still, prepare, path: `#${first}`, first: true });
  await page.waitForFunction(() => sessionStorage.reloaded);
  await stepIs(page, 5);
  const runs = page.locator(".run-list > li");
  await tool(page, "Compare with…");
  await expect(runs).toHaveCount(0); // a single run is not listed
  assert.equal(new URL(page.url()).hash, "#playground/lock/redis");
  await page.evaluate((link) => (location.hash = link), second);
  await stepIs(page, 7);
  await expect(runs).toHaveCount(2);
  await close();
});

test("a link that comes while the page starts opens, too", async () => {
  const [first, second] = await links();
  const prepare = (context) =>
    context.addInitScript((second) => {
      const { setItem } = Storage.prototype;
      Storage.prototype.setItem = function (key, value) {
        setItem.call(this, key, value);
        // The program has just read the first one.
        if (key === "faultline-opening") setTimeout(() => (location.hash = second));
      };
    }, second);
  const { page, close } = await site.open({ ...still, prepare, path: `#${first}`, first: true });
  await stepIs(page, 7);
  await close();
});
