// The timeline under real input, and its sizes. tests/web/timeline.rs has its stories.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { expect, start } from "./harness.mjs";
import { stepIs } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

/** Opens the Redis lock, pauses its holder, and plays to the end. */
async function expired(view, how) {
  const opened = await site.open({ first: true, reducedMotion: "reduce", path: "#playground/lock/redis", ...how });
  await opened.page.locator(".tries .line").first().click();
  await opened.page.locator(`.views [name=${view}]`).click();
  await opened.page.evaluate(() => scrollTo(0, 0));
  return opened;
}

const pause = (page) => page.locator(".diagram-block .diagram-solid").boundingBox();
const labelSize = (page) => page.locator(".diagram-wire").first().evaluate((text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a);
const assertNear = (found, wanted) => assert(Math.abs(found - wanted) < 3, `${found} is not ${wanted}`);

async function drag(page, [x, y], [right, down]) {
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + right, y + down, { steps: 4 });
  await page.mouse.up();
}

test("labels have 13 px under the stage, grow as the divider moves, and have 16 px alone", async () => {
  const { page, close } = await expired("both");
  const sizes = [await labelSize(page)];
  const { x, y, width, height } = await page.getByRole("separator").boundingBox();
  await drag(page, [x + width / 2, y + height / 2], [0, -100]);
  await expect.poll(() => labelSize(page)).toBeGreaterThan(sizes[0]);
  sizes.push(await labelSize(page));
  await page.getByRole("separator").press("ArrowUp");
  await expect.poll(() => labelSize(page)).toBeGreaterThan(sizes[1]);
  await page.locator(".views [name=timeline]").click();
  await expect.poll(() => labelSize(page)).toBeGreaterThanOrEqual(16);
  assert(sizes[0] >= 13);
  await close();
});

for (const [width, height] of [[1440, 900], [1366, 650]]) {
  test(`at ${width}×${height}, 2PC opens with ten labels and two phases, and zoom comes when it is used`, async () => {
    const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: "#playground/commit/two-phase/draft", width, height });
    await expect(page.locator(".diagram .diagram-wire")).toHaveCount(10);
    await expect(page.locator(".diagram-phase-name")).toHaveText(["Phase 1: vote", "Phase 2: decide"]);
    await expect(page.locator(".diagram-buttons, .diagram-hinge")).toHaveCount(0);
    await page.keyboard.press("+");
    await page.getByRole("button", { name: "Fit" }).waitFor();
    await close();
  });
}

test("the wheel zooms at the pointer, and a drag pans without moving the playhead", async () => {
  const { page, close } = await expired("timeline");
  const whole = await pause(page);
  await page.mouse.move(whole.x, whole.y + 60);
  await page.mouse.wheel(0, -200);
  await expect.poll(async () => (await pause(page)).width).toBeGreaterThan(1.5 * whole.width);
  assertNear((await pause(page)).x, whole.x);
  await drag(page, [whole.x + 200, whole.y + 60], [-40, 0]);
  assertNear((await pause(page)).x, whole.x - 40);
  await stepIs(page, 40);
  await close();
});

test("a phone gives it the screen, and two fingers zoom", async () => {
  const { page, context, close } = await expired("timeline", { width: 390, height: 664, touch: true });
  assert((await page.locator(".diagram-place").boundingBox()).height > 470); // the tray has a row above it
  const [whole, fingers] = [await pause(page), await context.newCDPSession(page)];
  const touch = (type, apart) => fingers.send("Input.dispatchTouchEvent", { type, touchPoints: apart ? [-1, 1].map((side) => ({ x: 200 + side * apart, y: 300 })) : [] });
  await touch("touchStart", 40);
  for (const apart of [50, 60, 70, 80]) await touch("touchMove", apart);
  await touch("touchEnd");
  await expect.poll(async () => (await pause(page)).width).toBeGreaterThan(1.8 * whole.width);
  await close();
});

test("a point of a lane takes the playhead there, and no notice covers a picture", async () => {
  const { page, close } = await expired("both");
  await page.keyboard.press("End"); // on from the damage
  const [pictures, block] = [await page.locator(".stage").boundingBox(), await pause(page)];
  await page.keyboard.press("ArrowRight");
  const notice = await page.locator(".toast").boundingBox();
  await page.mouse.click(block.x + 1, block.y + block.height / 2);
  await stepIs(page, 5);
  await page.locator(".fault-menu").getByRole("button", { name: "Resume" }).waitFor();
  assert(notice.x + notice.width <= pictures.x);
  assert.deepEqual(await pause(page), block);
  await close();
});

test("in the past, a message under way is dragged to delay it", async () => {
  const { page, close } = await expired("timeline");
  await page.locator(".scrubber input").fill("2");
  const { x, y } = await page.locator(".diagram-grip").boundingBox();
  await drag(page, [x + 8, y + 8], [120, 0]);
  await page.locator(".faults").getByText("delay “lock?”").waitFor();
  await close();
});

// One `:has()` that is followed by a universal selector, in any style sheet, has Chromium restyle the page in every frame.
test("a step restyles only a small part of the page", async () => {
  const { page, close } = await expired("both");
  await page.keyboard.press("PageUp");
  await site.browser.startTracing(page, { categories: ["devtools.timeline"] });
  await page.keyboard.press("ArrowLeft");
  await stepIs(page, 34);
  const restyled = JSON.parse(await site.browser.stopTracing()).traceEvents.map((event) => event.args?.elementCount ?? 0);
  const [most, all] = [Math.max(...restyled), await page.locator("main *").count()];
  assert(most > 0 && most < all / 3, `${most} of ${all}`);
  await close();
});

// So does a `:has()` on an ancestor of the stage, in a rule for its descendants.
for (const path of ["#playground/lock/redis/draft", "#learn/the-lock-that-expired/damage"]) {
  test(`a new envelope restyles nothing else: ${path}`, async () => {
    const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path });
    if (path.endsWith("draft")) for (const name of ["Hint", "Show me"]) await page.getByRole("button", { name, exact: true }).click();
    await site.browser.startTracing(page, { categories: ["devtools.timeline"] });
    await page.locator(".s-envelope").first().evaluate((envelope) => {
      envelope.getBBox();
      console.timeStamp("cloning");
      envelope.after(envelope.cloneNode(true));
      envelope.getBBox();
    });
    const events = JSON.parse(await site.browser.stopTracing()).traceEvents.sort((one, other) => one.ts - other.ts);
    const { ts } = events.find((event) => event.args?.data?.message === "cloning");
    const { elementCount } = events.find((event) => event.ts >= ts && event.args?.elementCount).args;
    assert(elementCount < 16, `${elementCount} elements`);
    await close();
  });
}
