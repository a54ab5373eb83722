// The stage: watching it, and interfering by mouse, finger and keyboard.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, editorIn, expect, installClock, start } from "./harness.mjs";
import { focusIs, placeBeyond, runScript, sheet, stepIs } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const PHONE = { width: 390, height: 844, touch: true };
/** Two-phase commit, with both PREPAREs under way. */
const PREPARING = "run commit/two-phase\nat 0s submit transfer 7\nplay 2 steps\n";

const onStage = (page, name) => page.locator(".stage-drawing").getByRole("button", { name });
const inMenu = (page, name) => page.locator(".fault-menu").getByRole("button", { name, exact: true });

async function open(how, script = PREPARING) {
  const opened = await site.open({ reducedMotion: "reduce", first: true, ...how });
  await (await runScript(opened.page, script)).waitFor({ state: "detached" });
  return opened;
}

async function middle(target) {
  const { x, y, width, height } = await target.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

const written = async (page) => editorIn(await sheet(page, "Script")).text();

/** Taps and strokes, as a mouse or a finger makes them. */
async function hand(page, touch) {
  const session = await page.context().newCDPSession(page);
  const finger = (type, ...touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
  return {
    async tap(target) {
      const { x, y } = await middle(target);
      await (touch ? page.touchscreen.tap(x, y) : page.mouse.click(x, y));
    },
    async stroke(from, [right, down]) {
      await (touch ? finger("touchStart", from) : page.mouse.move(from.x, from.y).then(() => page.mouse.down()));
      for (const share of [0.25, 0.5, 0.75, 1]) {
        const to = { x: from.x + share * right, y: from.y + share * down };
        await (touch ? finger("touchMove", to) : page.mouse.move(to.x, to.y));
      }
      await (touch ? finger("touchEnd") : page.mouse.up());
    },
  };
}

for (const [by, how] of [["mouse", {}], ["touch", PHONE]]) {
  test(`journey: a machine is crashed, an envelope delayed and a wire cut, by ${by}`, async () => {
    const { page, close } = await open(how);
    const { tap } = await hand(page, how.touch);
    await tap(onStage(page, /^coordinator,/));
    await inMenu(page, "Crash").waitFor();
    await assertAccessible(page, "the stage with its menu");
    await tap(inMenu(page, "Crash"));
    await onStage(page, /^coordinator, .*crashed, memory lost/).waitFor();

    await tap(onStage(page, /^Envelope from coordinator to bank-south: PREPARE/));
    await tap(inMenu(page, /^Delay/));
    await onStage(page, /to bank-south: PREPARE in \d+ s/).waitFor();

    await tap(onStage(page, "Wire between gateway and coordinator"));
    await tap(inMenu(page, "Cut → gateway"));
    await onStage(page, /gateway and coordinator, cut from coordinator to gateway$/).waitFor({ state: "attached" }); // a straight line has no area
    assert.match(await written(page), /crash transfers\ndelay transfers -> bank-south \d+s\ncut transfers -> gateway\n/);
    await close();
  });

  test(`an envelope that is dropped on its receiver is delivered, by ${by}`, async () => {
    const { page, close } = await open(how);
    const { stroke } = await hand(page, how.touch);
    const [from, to] = [await middle(onStage(page, /to bank-south: PREPARE/)), await middle(onStage(page, /^bank-south/))];
    await stroke(from, [to.x - from.x, to.y - from.y]);
    await onStage(page, /^Envelope from bank-south to coordinator: YES/).waitFor();
    await close();
  });

  test(`an envelope is pulled along its wire and off it, and a stroke cuts, by ${by}`, async () => {
    const { page, close } = await open(how);
    const { stroke } = await hand(page, how.touch);
    await stroke(await middle(onStage(page, /to bank-south: PREPARE/)), [24, 0]);
    await stepIs(page, 3);
    await stroke(await middle(onStage(page, /to bank-north: PREPARE/)), [0, -130]);
    await stepIs(page, 4);
    const { x, y } = await middle(onStage(page, "Wire between gateway and coordinator"));
    await (how.touch ? stroke({ x: x - 60, y }, [120, 0]) : stroke({ x, y: y - 60 }, [0, 120]));
    await stepIs(page, 6);
    assert.match(await written(page), /delay transfers -> bank-south \d+s\ndrop transfers -> bank-north\ncut gateway <?-> transfers\n/);
    await close();
  });
}

test("a machine is paused by keyboard, its mail waits unread, and the focus comes back", async () => {
  const { page, close } = await open();
  const bank = onStage(page, /^bank-north/);
  for (const keys of [["Escape"], ["Tab", "Enter"]]) {
    await bank.press("Enter");
    await focusIs(inMenu(page, /^See as/));
    await page.keyboard.press("Tab");
    await focusIs(inMenu(page, "Crash"));
    for (const key of keys) await page.keyboard.press(key);
    await focusIs(bank);
  }
  await onStage(page, /to bank-north: PREPARE unread/).waitFor();
  await bank.press("Enter");
  await inMenu(page, "More").press("Enter");
  await inMenu(page, "Clock, timers and links").press("Enter");
  await page.getByRole("button", { name: "Clock +10 s" }).click();
  await onStage(page, /^bank-north.*\+10 s/).waitFor();
  await close();
});

for (const [reducedMotion, moves] of [["no-preference", true], ["reduce", false]]) {
  test(`a step ${moves ? "moves, and then the stage rests" : "does not move where motion is unwanted"}`, async () => {
    const { page, close } = await open({ reducedMotion });
    await page.evaluate(() => {
      const stage = document.querySelector(".stage-drawing");
      window.hasMoved = false;
      new MutationObserver(() => (window.hasMoved ||= stage.matches(".s-moving"))).observe(stage, { attributes: true });
    });
    await page.keyboard.press("ArrowRight");
    await onStage(page, /: YES/).waitFor();
    await page.locator(".s-moving").waitFor({ state: "detached" });
    await expect.poll(() => page.evaluate(() => window.hasMoved)).toBe(moves);
    const asked = await page.evaluate(async () => {
      const ask = window.requestAnimationFrame;
      let asked = 0;
      window.requestAnimationFrame = (then) => (asked++, ask(then));
      for (let frame = 0; frame < 18; frame++) await new Promise(ask);
      return asked;
    });
    assert.equal(asked, 0, "a stage at rest asks for no frames");
    await close();
  });
}

test("a touch on an envelope stops time until its fault is chosen", async () => {
  const { page, close } = await open({ reducedMotion: "no-preference", prepare: installClock });
  const play = page.getByRole("button", { name: "Play", exact: true });
  await play.click();
  await play.waitFor({ state: "detached" });
  const envelope = page.locator(".s-envelope").first();
  await envelope.dispatchEvent("click");
  await page.locator(".stage-clock").getByText("time stands").waitFor();
  await page.clock.runFor(3000);
  await stepIs(page, 2);
  await inMenu(page, "Lose").click();
  await page.locator(".faults .what").getByText(/^lose/).waitFor();
  await stepIs(page, 3);
  await page.clock.runFor(1500);
  await placeBeyond(page, 3);
  await close();
});

test("a phone has the protocol’s name, Undo, the stage and the suggestion in sight", async () => {
  const { page, close } = await site.open({ ...PHONE, height: 664, path: "#playground/commit/two-phase", first: true, reducedMotion: "reduce" });
  const wanted = [page.getByRole("link", { name: /Two-phase commit/ }), page.getByRole("button", { name: "Take “Crash”" }), page.locator(".stage-drawing"), page.locator("section.tries .line")];
  for (const part of wanted) await expect(part).toBeInViewport({ ratio: 0.99 });
  await wanted[3].tap();
  await page.locator(".tries .done").first().waitFor();
  for (const part of [wanted[2], page.getByRole("button", { name: "Undo" })]) await expect(part).toBeInViewport({ ratio: 0.99 });
  await close();
});

test("the page loads its own font", async () => {
  const { page, close } = await site.open({ first: true });
  await expect.poll(() => page.evaluate(() => [...document.fonts].map((font) => `${font.family} ${font.status}`))).toEqual(["Inter loaded"]);
  await close();
});

test("a menu opens on the fault that the lesson asks for", async () => {
  const { page, close } = await site.open({ path: "#learn/did-the-charge-go-through/charge", first: true, reducedMotion: "reduce" });
  await page.locator(".stage [data-next]").press("Enter");
  await focusIs(inMenu(page, "Lose"));
  await close();
});
