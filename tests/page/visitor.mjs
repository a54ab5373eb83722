// What a visitor sees of the page and does to it, in the words of the page.
import assert from "node:assert/strict";
import { ACTIVITIES, atRest, editorIn, expect, ignore, showPane, showTools } from "./harness.mjs";

/** What the scoreboard says of the money. */
export const headline = (page) => page.locator(".board .headline span");

/** Waits until the scoreboard says this. */
export async function headlineIs(page, text) {
  await expect(headline(page).getByText(text, { exact: true })).toBeVisible();
}

/** Where the run stands: `{ step, of }`. */
export async function place(page) {
  const [, step, of] = /step (\d+) of (\d+)/.exec(await page.locator(".clock .count").textContent());
  return { step: Number(step), of: Number(of) };
}

/** Waits until the run stands at a step, of so many if that is said. */
export async function stepIs(page, step, of = "\\d+") {
  await expect(page.locator(".clock .count")).toHaveText(new RegExp(`^step ${step} of ${of}$`));
}

/** Waits until the run stands elsewhere than at a step. Returns where. */
export async function placeBeyond(page, step) {
  await page.locator(".clock .count", { hasNotText: new RegExp(`^step ${step} of `) }).waitFor();
  return place(page);
}

/** Waits until something has the focus. */
export async function focusIs(target) {
  await expect(target.and(target.page().locator(":focus"))).toBeVisible();
}

/** What the page has to tell, when it has something to tell but that it is loading. */
export async function told(page) {
  return page.locator(".toast p", { hasNotText: /^(Loading|正在加载)/ }).innerText();
}

/** Takes steps with the keyboard. */
export async function walk(page, steps) {
  const { step } = await place(page);
  for (let taken = 1; taken <= steps; taken++) await page.keyboard.press("ArrowRight");
  await stepIs(page, step + steps);
}

/** Has the page save its session, as when it is hidden or closed. */
export async function leave(page) {
  await page.evaluate(() => dispatchEvent(new Event("pagehide")));
}

/** Asks for the timeline where it is hidden, or only a strip. */
export async function showLanes(page) {
  await showPane(page, "timeline");
  await page.locator(".diagram-head").first().waitFor();
}

/** Opens the menu of a node's lane, and uses a tool in it. */
export async function cause(page, node, tool) {
  const menu = page.locator(".fault-menu");
  await showLanes(page);
  await page.locator(".diagram-head", { hasText: node }).click();
  await menu.getByRole("button", { name: "More", exact: true }).click();
  const wanted = menu.getByRole("button", { name: tool, exact: true });
  if (!(await wanted.isVisible())) await menu.locator(".parts").click();
  await wanted.click();
  await menu.waitFor({ state: "detached" });
}

/** The page still does what it is for: it steps. */
export async function assertSteps(page) {
  const { step } = await place(page);
  await page.getByRole("button", { name: "One step", exact: true }).click();
  await stepIs(page, step + 1);
}

/** Goes to a place's home by the bar: `learn`, `playground`, `code/sql` or `teach`. Returns the home. */
export async function goTo(page, route) {
  const [way, home] = [page.locator(`.places a[href^="#${route.split("/")[0]}"]`), page.locator("main.home")];
  await way.click();
  await way.and(page.locator("[aria-current]")).waitFor();
  await way.click(); // the first press leads to the place as it was left
  await home.waitFor();
  if (!page.url().endsWith(`#${route}`)) {
    const tab = home.locator(`a[href="#${route}"]`).first();
    await tab.click();
    await tab.and(page.locator("[aria-current]")).waitFor();
  }
  return home;
}

/** Chooses a tool behind the button Explore. */
export async function explore(page, name) {
  await page.locator("[name=explore]").click();
  await page.locator(".explore li > :is(button, a)", { hasText: name }).click();
}

/** Presses a tab of Inspect, a tool behind Explore, or a button that a lesson keeps there. From the Script tab, goes on to the editor. */
export async function tool(page, name) {
  const player = page.locator("main.page");
  const wanted = player.getByRole("button", { name, exact: true }).or(player.getByRole("tab", { name, exact: true })).first();
  const waitsBehind = ["Weak spots", "Compare with…"].includes(name) && (await player.locator("[name=explore]").isVisible());
  if (!(await wanted.isVisible())) await (waitsBehind ? player.locator("[name=explore]").click() : showTools(page));
  const isScript = await wanted.evaluate((element) => element.matches("[role=tab]:last-child"));
  await wanted.click();
  if (isScript) await page.locator(".run-script [name=edit]").click();
}

/** Opens a dialog of the bar or of the tools, or the editor with the run's script. */
export async function sheet(page, name) {
  const inBar = page.locator(".bar").getByRole("button", { name });
  await ((await inBar.count()) ? inBar.click() : tool(page, name));
  const opened = page.locator(name === "Script" ? "main.home" : "dialog[open]");
  await opened.waitFor();
  return opened;
}

/** Chooses a switch's value in All settings. Both are named as in scripts. */
export async function setSwitch(page, name, value) {
  const dialog = await sheet(page, "All settings");
  await dialog.locator(`input[type=radio][name="${name}"][value="${value}"]`).check();
  await page.keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });
}

/** Writes a script and runs it. Unless it has mistakes, goes on to its run in the player. Returns the editor's home. */
export async function runScript(page, text) {
  const home = await goTo(page, "code/script");
  await editorIn(home).fill(text);
  await home.getByRole("button", { name: "Run this script" }).click();
  const toPlayer = home.locator(".code-outdated:empty ~ .script-run .to-player");
  await toPlayer.or(home.locator(".troubles li")).first().waitFor();
  if (await toPlayer.count()) await toPlayer.click();
  return home;
}

/** Presses Tab until something has the focus, as somebody without a mouse does. */
export async function tabTo(page, target, most = 120) {
  const has = () => target.evaluate((element) => element === document.activeElement);
  await atRest(page);
  ignore(page.context(), ...ACTIVITIES); // the browser moves the focus, and a frame for each press would add up to seconds
  for (let pressed = 0; pressed < most && !(await has()); pressed++) await page.keyboard.press("Tab");
  ignore(page.context());
  assert(await has(), `the focus does not come to ${target}`);
}

/** Opens the form of a search. "Find a way to break it" searches at once, and has its form behind a button. */
export async function openForm(page, name, other = "More faults, or a proof…") {
  await showTools(page);
  await page.getByRole("button", { name, exact: true }).first().click();
  const form = page.locator(".lab").getByRole("heading", { name, level: 2 });
  const further = page.locator(".lab").getByRole("button", { name: other, exact: true });
  await form.or(further).waitFor();
  if (await further.isVisible()) await further.click();
  await form.waitFor();
}

/** Tells whether a lesson is at a screen between two parts, such as a goal or the recap. */
export const isAtInterlude = (page) => page.evaluate(() => /^#\w+(\/[^/]+){3}$/.test(location.hash));

/** Goes on to a part of the lesson, also past interludes, Fix it and a question's own screen. `next` presses a key or a button. */
export async function turnTo(page, number, next = () => page.keyboard.press("n")) {
  for (let presses = 0; presses < 12; presses++) {
    await next();
    if ((await page.locator(`.lesson .dots i:nth-child(${number}).now`).count()) && !(await isAtInterlude(page))) return;
  }
  throw new Error(`Next does not lead to part ${number}`);
}

/** The names of a lesson's first button, at the damage and while its film plays. */
export const BEGIN = /How could that happen\?|Take me through it/;
