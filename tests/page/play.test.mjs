// Free play from a first visit, and a page that loses nothing.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, editorIn, expect, start } from "./harness.mjs";
import { goTo, headline, headlineIs, leave, place, runScript, stepIs, told, tool } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const PHONE = { width: 390, height: 844, touch: true };
const button = (page, name) => page.getByRole("button", { name, exact: true });
const onStage = (page, name) => page.locator(".stage-drawing").getByRole("button", { name });
const inMenu = (page, name) => page.locator(".fault-menu").getByRole("button", { name, exact: true });
const faults = (page) => page.locator(".faults li .what");

/** A first visit, to a `system` of the Playground or the first lesson's. `press` counts, and fails at the seventh; stepping is free. */
async function visit(how = {}, system) {
  const opened = await site.open({ reducedMotion: "reduce", first: true, ...how });
  const { page } = opened;
  const use = (target) => (how.touch ? target.tap() : target.click());
  let presses = 0;
  const press = async (target) => {
    assert(++presses <= 6, "more than six presses");
    await use(target);
  };
  const stepUntil = async (target) => {
    for (let steps = 0; steps < 200 && !(await target.count()); steps++) {
      const { step } = await place(page);
      await use(button(page, "One step"));
      await page.locator(".clock .count", { hasNotText: new RegExp(`^step ${step} of`) }).waitFor();
    }
    await target.first().waitFor();
  };
  if (system) {
    await press(page.getByRole("link", { name: "Playground", exact: true }));
    await press(page.getByRole("link", { name: system, exact: true }));
  } else {
    await press(button(page, "Break it yourself"));
    await onStage(page, /^Envelope from gateway to worker-a/).waitFor();
  }
  return { ...opened, press, stepUntil, toEnd: () => use(button(page, "To the end")) };
}

for (const [device, how] of [["a desktop", {}], ["a phone", PHONE]]) {
  test(`journey: on ${device}, two-phase commit is blocked by crashing its coordinator`, async () => {
    const { page, press, stepUntil, toEnd, close } = await visit(how, "Two-phase commit (2PC)");
    await stepUntil(onStage(page, /^bank-south.*Commit or abort/));
    await press(onStage(page, /^coordinator,/));
    await press(inMenu(page, "Crash"));
    await toEnd();
    await headlineIs(page, "Transfer 7 blocked: waiting for a decision");
    await expect(page.locator(".draft .at-fault b")).toHaveText("A limit of this design: blocking");
    await close();
  });

  test(`journey: on ${device}, a pause has an order charged twice, unless fencing is on`, async () => {
    const { page, press, stepUntil, toEnd, close } = await visit(how);
    await stepUntil(onStage(page, /^worker-a.*I hold the lock/));
    await press(onStage(page, /^worker-a/));
    await press(inMenu(page, "Pause 40 s"));
    await toEnd();
    await headlineIs(page, "Order 42 charged twice");
    await press(page.getByRole("group", { name: "Fencing tokens" }).getByRole("button", { name: "on" }));
    await page.getByText(/refuses .*token 1.* With “Fencing tokens: off”: order charged twice\./).waitFor();
    await assertAccessible(page, "free play");
    await press(button(page, "Run it that way"));
    await headlineIs(page, "Order 42 charged twice");
    await close();
  });

  test(`journey: on ${device}, one balance is spent twice`, async () => {
    const { page, press, close } = await visit(how, /^Deciding on a cached balance/);
    for (const name of ["Hint", "Show me"]) await press(button(page, name));
    await onStage(page, /^database.*alice, -60\.00/).waitFor();
    await expect(headline(page)).toHaveText(/Account overdrawn/, { useInnerText: true });
    await close();
  });
}

test("a stroke between replicas is one wall and one fault, and a tap on the wall ends it", async () => {
  const { page, close } = await visit({}, "Raft");
  const [upper, right, left] = await Promise.all([..."abc"].map((it) => onStage(page, new RegExp(`^replica-${it}`)).boundingBox()));
  const y = (upper.y + upper.height + left.y) / 2;
  await page.mouse.move(left.x + 10, y);
  await page.mouse.down();
  await page.mouse.move(right.x + right.width - 10, y, { steps: 4 });
  await page.mouse.up();
  await page.locator(".caption").getByText("The network is split").waitFor();
  await expect(faults(page)).toHaveText(["partition replica-a | replica-b, replica-c"], { useInnerText: true });
  const onWall = await page.locator(".s-wall").evaluate((wall) => DOMPoint.fromPoint(wall.getPointAtLength(8)).matrixTransform(wall.getScreenCTM()).toJSON());
  await page.mouse.click(onWall.x, onWall.y);
  await inMenu(page, "Reconnect").click();
  await onStage(page, /^Wall/).waitFor({ state: "detached" });
  await close();
});

test("a message that has arrived is lost after all, on the stage and on the timeline", async () => {
  const { page, stepUntil, close } = await visit();
  await stepUntil(onStage(page, /redis to worker-a: OK arrived/));
  await onStage(page, /redis to worker-a: OK arrived/).click();
  await inMenu(page, "Lose").click();
  await faults(page).getByText("lose “OK”").waitFor();
  await page.locator(".diagram-drawing").getByText("lock?", { exact: true }).click({ force: true });
  await page.locator(".fault-menu").getByRole("button", { name: "Delay 40 s" }).click();
  await stepIs(page, 3, 3);
  await expect(faults(page)).toHaveText(["delay “lock?” worker-a → redis"], { useInnerText: true });
  await page.getByText("It lacks what came later: lose “OK” redis → worker-a.").waitFor();
  await button(page, "Back to the old branch").click();
  await faults(page).getByText("lose “OK”").waitFor();
  await close();
});

test("a fault is changed, removed and brought back, and other protocols are put to it", async () => {
  const { page, close } = await visit();
  await button(page, /^As in the lesson/).click();
  await headlineIs(page, "Order 42 charged twice");
  await page.getByLabel("How long: pause worker-a").fill("5000000");
  await headlineIs(page, "Order 42 charged once");
  await button(page, "Remove: pause worker-a").click();
  await faults(page).waitFor({ state: "detached" });
  await button(page, "Undo").click();
  await button(page, "Undo").click();
  await headlineIs(page, "Order 42 charged twice");
  await expect(page.getByLabel("How long: pause worker-a")).toHaveValue("40000000");
  await tool(page, "Compare with…");
  const row = (name) => page.locator(".rivals ul").last().getByRole("button", { name });
  await row(/^etcd lease Order 42 charged twice/).waitFor();
  await expect(row(/^Redlock/)).toHaveCount(1);
  await close();
});

test("typed Python survives a reload, and a second tab deletes nothing of the first", async () => {
  const { page, context, close } = await site.open({ reducedMotion: "reduce", first: true });
  const tab = async () => {
    const other = await context.newPage();
    await other.goto(site.url);
    return other;
  };
  const editor = async (tab) => editorIn(await goTo(tab, "code/python"));
  const second = await tab();
  await (await runScript(page, "title Mine\nrun lock/none\nat 0s submit order 42\nsay Look.\n")).waitFor({ state: "detached" });
  await (await editor(page)).fill("def pay(order): pass");
  await page.reload();
  assert.equal(await (await editor(page)).text(), "def pay(order): pass");
  await button(second, "One step").click();
  await leave(second);

  const third = await tab();
  await tool(third, "Compare with…");
  await third.getByRole("button", { name: "Show: Mine" }).click();
  await third.getByRole("heading", { name: "Mine" }).waitFor();
  assert.equal(await (await editor(third)).text(), "def pay(order): pass");
  await close();
});

for (const file of ["faultline-python_bg.wasm", "faultline-python.js"]) {
  test(`if ${file} does not arrive the page says so, and it can be tried again`, async () => {
    const { page, context, troubles, close } = await site.open({ reducedMotion: "reduce", first: true });
    const isIt = (url) => url.pathname.endsWith(file);
    const fail = () => context.route(isIt, (route) => route.abort());
    await fail();
    await goTo(page, "code/python");
    await page.getByText("The Python interpreter could not be loaded").waitFor();
    await context.unroute(isIt);
    await button(page, "Try again").click();
    await button(page, "Watch it run").click();
    await page.locator(".listing").waitFor();
    await headlineIs(page, "Order 42 charged once");
    const end = await place(page);

    await fail();
    await page.reload();
    await expect.poll(() => told(page)).toMatch(/could not be loaded, so programs do not run/);
    await context.unroute(isIt);
    await button(page, "Try again").click();
    await stepIs(page, end.step, end.of);
    await headlineIs(page, "Order 42 charged once");
    assert.deepEqual(troubles.splice(0).filter((it) => !/ERR_FAILED/.test(it)), []);
    await close();
  });
}

test("a script's second click is listed among the moves, and can be removed", async () => {
  const { page, close } = await site.open({ reducedMotion: "reduce" });
  await runScript(page, "run checkout/webhooks\nset attempts new-payment\nat 0s submit order 42\nat 1s submit order 42\nplay until quiet");
  await expect(faults(page)).toHaveText([/^request: .*42/]);
  await page.locator(".faults").getByRole("button", { name: /^Remove/ }).click();
  await expect(faults(page)).toHaveCount(0);
  await close();
});
