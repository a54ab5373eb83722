// What is wrong with what comes from outside: it is told with its place and its remedy, the page
// still steps, and the run that was there before is still there.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, editorIn, expect, showLaws, settle, start } from "./harness.mjs";
import { assertSteps, cause, goTo, leave, place, runScript, sheet, stepIs, told, walk } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const still = { reducedMotion: "reduce" };

// The page makes no such link: it has markup where a title and a node's name stand.
const WITH_MARKUP =
  "run-cwAAAJHYAQUwLjEuMAAAAAAAAAAAAAAAAAAAAAdNy0EKgCAQBdC9pxg8QNY-vYuYlGQz8DXs-IUQuH-vppojrenaqSDYh4QjILC6Jd6kTfBsF-0UbqYs4TT8CeUrzYUCfDl6Nj2bP4_XqRcQLs56N9ai2w";

/** A link to a run in which six steps were taken, as the page itself makes it. */
async function share() {
  const { page, close } = await site.open(still);
  await walk(page, 6);
  const dialog = await sheet(page, "Share");
  const address = await dialog.getByLabel("Link to this moment of the run").inputValue();
  await close();
  return address.split("#")[1];
}

let shared;
const sharedLink = () => (shared ??= share());

/** Opens a link in a page where five steps were taken, and comes back with what the page says. */
async function follow(page, fragment) {
  await walk(page, 5);
  await page.evaluate((fragment) => (location.hash = fragment), fragment);
  return told(page);
}

async function backToLesson(page) {
  await page.getByRole("link", { name: "Learn", exact: true }).click();
  await page.locator(".lesson-nav").waitFor();
}

async function assertNothingIsLost(page, steps = 5) {
  await stepIs(page, steps);
  await assertSteps(page);
}

test("journey: a link that is whole opens beside what was there", async () => {
  const link = await sharedLink();
  const { page, close } = await site.open(still);
  assert.equal(await follow(page, link), "Opened the run from the link.");
  await stepIs(page, 6);
  await sheet(page, "Compare with…");
  await page.getByRole("button", { name: "Show: The lock that expired" }).click();
  await assertNothingIsLost(page);
  await close();
});

for (const [what, line, place, says] of [
  ["an unknown node", "at 5s crash worker-z", "Line 4, column 13", /no node 'worker-z'.*worker-a/],
  ["a message that is not in flight", "drop bank -> worker-a", "Line 4, column 1", /bank.*worker-a/],
  ["a negative time", "at -5s crash worker-a", "Line 4, column 4", /cannot be negative: leave out the '-'/],
]) {
  test(`a script with ${what}: its place is told, the text stays, and nothing is lost`, async () => {
    const { page, close } = await site.open(still);
    await walk(page, 5);
    const text = `run lock/redis\nset fencing off\nat 0s submit order 42\n${line}\n`;
    const home = await runScript(page, text);
    const trouble = home.locator(".troubles");
    await trouble.getByText(says).waitFor();
    await trouble.getByRole("button", { name: place }).click();
    const chosen = await editorIn(home).selected();
    assert.equal(chosen, line, "the place is shown in the text");
    await backToLesson(page);
    await assertNothingIsLost(page);
    // What was written is still there, and so is the run's own script.
    const again = await sheet(page, "Script");
    await expect.poll(() => editorIn(again).text()).toMatch(/^run lock\/redis[^]*play 6 steps/);
    const offer = again.locator(".code-notes button");
    await offer.click();
    await offer.waitFor({ state: "detached" });
    await expect.poll(() => editorIn(again).text()).toBe(text);
    await close();
  });
}

test("a script of ten megabytes: told, and nothing is lost, not even by a reload", async () => {
  const { page, close } = await site.open(still);
  await walk(page, 5);
  const home = await sheet(page, "Script");
  await home.locator("textarea").evaluate((area) => {
    area.value = "# ten megabytes of the same\n".repeat(375_000);
    area.dispatchEvent(new InputEvent("input", { bubbles: true }));
  });
  await home.getByRole("button", { name: "Run this script" }).click();
  await home.locator(".troubles").getByText(/the limit is 262144/).waitFor();
  await backToLesson(page);
  await assertNothingIsLost(page);
  // The text is too large to be kept; the run is not.
  await leave(page);
  await page.reload();
  await stepIs(page, 6);
  await close();
});

for (const [what, deny] of [
  [
    "denied",
    () =>
      Object.defineProperty(window, "localStorage", {
        get: () => {
          throw new DOMException("denied", "SecurityError");
        },
      }),
  ],
  [
    "full",
    () => {
      Storage.prototype.setItem = () => {
        throw new DOMException("full", "QuotaExceededError");
      };
    },
  ],
]) {
  test(`storage is ${what}: the page says so, offers the file, and works`, async () => {
    const prepare = (context) => context.addInitScript(deny);
    const { page, close } = await site.open({ ...still, prepare });
    await page.locator(".toast", { hasText: "Not saved" }).getByText("Save progress").waitFor();
    await assertNothingIsLost(page, 0);
    const home = await sheet(page, "Script");
    await expect.poll(() => editorIn(home).text()).toMatch(/play 1 step/);
    await close();
  });
}

test("text from a link, a script or a name is never markup", async () => {
  const markup = '<img src=x onerror="window.ran=1">';
  const { page, close } = await site.open({ ...still, path: `#${WITH_MARKUP}`, first: true });
  const linked = page.locator("main.home");
  assert((await editorIn(linked).text()).startsWith(`title ${markup}`));
  assert((await told(page)).includes("<img/src"), "quoted as text");
  await linked.getByRole("button", { name: "Run this script" }).click();
  await linked.locator(".troubles").getByText("<img/src").first().waitFor();
  await editorIn(linked).fill(`title ${markup}\nrun lock/none\nat 0s submit order 42\n`);
  await linked.getByRole("button", { name: "Run this script" }).click();
  await linked.getByRole("heading", { name: markup }).waitFor();
  await linked.getByRole("link", { name: "Open in the player" }).click();
  await linked.waitFor({ state: "detached" });

  await showLaws(page);
  await walk(page, 2);
  await page.getByRole("slider", { name: "Step" }).fill("1");
  await cause(page, "bank", "Crash");
  await sheet(page, "Compare with…");
  await page.getByLabel("Name of this branch").fill(markup);
  await page.getByLabel("Name of this branch").press("Enter");
  await page.getByRole("button", { name: markup }).waitFor();
  await page.keyboard.press("Escape");

  const settings = await sheet(page, "All settings");
  await settings.getByRole("textbox", { name: "Ask again" }).fill(markup);
  await settings.getByRole("textbox", { name: "Ask again" }).press("Enter");
  await settings.getByRole("alert").first().waitFor();

  await page.reload();
  await sheet(page, "Compare with…");
  await page.getByRole("button", { name: markup }).waitFor();
  await expect(page.locator("img, [onerror]")).toHaveCount(0);
  await expect.poll(() => page.evaluate(() => window.ran)).toBe(undefined);
  await close();
});

for (const [what, refuse] of [
  ["refused", () => (Clipboard.prototype.writeText = () => Promise.reject(new DOMException("no")))],
  ["missing", () => Object.defineProperty(Navigator.prototype, "clipboard", { value: undefined })],
]) {
  test(`the clipboard is ${what}: the text is there to be selected by hand`, async () => {
    const prepare = (context) => context.addInitScript(refuse);
    const { page, close } = await site.open({ ...still, prepare });
    await walk(page, 5);
    const dialog = await sheet(page, "Share");
    const selected = () =>
      page.evaluate(() => {
        const { value, selectionStart, selectionEnd } = document.activeElement;
        return value?.slice(selectionStart, selectionEnd);
      });
    await dialog.getByRole("button", { name: "Copy", exact: true }).click();
    await dialog.getByRole("alert").getByText("Ctrl+C").waitFor();
    await expect.poll(selected).toMatch(/^http.*#run-/);
    await dialog.getByRole("button", { name: "Copy as incident report" }).click();
    await page.waitForFunction(() => document.activeElement.value?.startsWith("Incident report"));
    await expect.poll(selected).toMatch(/^Incident report: [^]*Fingerprint/);
    await assertAccessible(page);
    await close();
  });
}

test("the clipboard takes the link and the report", async () => {
  const { page, context, close } = await site.open(still);
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const clipboard = () => page.evaluate(() => navigator.clipboard.readText());
  const dialog = await sheet(page, "Share");
  await dialog.getByRole("button", { name: "Copy", exact: true }).click();
  await page.getByText("Copied.").waitFor();
  await expect.poll(clipboard).toMatch(/#run-/);
  await dialog.getByRole("button", { name: "Copy as incident report" }).click();
  await expect.poll(clipboard).toMatch(/^Incident/);
  await close();
});

test("a panic: the page says so, offers the script of the run, and a way back", async () => {
  const { page, context, troubles } = await site.open(still);
  await walk(page, 5);
  await leave(page);
  // A browser that draws nothing more: what the page relies on is gone.
  await page.evaluate(() => {
    Document.prototype.createElementNS = () => {
      throw new Error("no more drawing");
    };
  });
  await page.keyboard.press("ArrowRight");
  await page.getByRole("alert").getByText("Something in this page went wrong").waitFor();
  const script = await page.getByLabel("Script of the run").inputValue();
  assert.match(script, /^run lock\/redis[^]*play [56] steps/);
  await assertAccessible(page, "the page of a panic");
  assert(troubles.some((trouble) => trouble.includes("panicked")), "and the console has the reason");

  await page.getByRole("button", { name: "Reload" }).click();
  await page.getByRole("region", { name: "Transport" }).waitFor();
  await stepIs(page, 5);
  await runScript(page, script);
  await page.locator("main.home").waitFor({ state: "detached" });
  assert((await place(page)).step >= 5);
  await context.close();
});

test("a panic: who starts afresh begins at the beginning", async () => {
  const { page, context } = await site.open(still);
  await walk(page, 5);
  await leave(page);
  await page.evaluate(() => (Document.prototype.createElementNS = null));
  await page.keyboard.press("ArrowRight");
  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Start afresh" }).click()]);
  await settle(page);
  await stepIs(page, 0);
  await context.close();
});

test("a run with which the page does not start comes back as text, and the others are still there", async () => {
  const { page, close } = await site.open(still);
  await walk(page, 5);
  const link = await sharedLink();
  // As if the page had ended while it opened the link.
  await page.evaluate((link) => addEventListener("unload", () => sessionStorage.setItem("faultline-opening", link)), link);
  await page.reload();
  await expect.poll(() => told(page)).toMatch(/The page did not start with your last run/);
  await assertNothingIsLost(page);
  assert.match(await editorIn(await goTo(page, "code/script")).text(), /^run lock\/redis[^]*play \d+ steps/m);
  await close();
});

for (const [what, said] of [
  ["a truncated session", /could not be read: run 1.* aside, not deleted/],
  ["a failed start", /did not start last time.* aside, not deleted/],
]) {
  test(`${what} costs neither progress nor the draft`, async () => {
    const { page, context, close } = await site.open(still);
    await walk(page, 2);
    await context.addInitScript((what) => {
      let kept = sessionStorage.getItem("faultline").replace('"done":[]', '"done":["the-herd"]').replace("\n", '\n{"draft":"# mine"}\n');
      if (what === "a failed start") sessionStorage.setItem("faultline-opening", "");
      else kept = kept.slice(0, kept.indexOf('"timeline"'));
      for (const key of ["faultline", "bent"]) sessionStorage.setItem(key, kept);
    }, what);
    await page.reload();
    await expect.poll(() => told(page)).toMatch(said);
    await expect.poll(() => page.evaluate(() => localStorage.getItem("faultline-unreadable") === sessionStorage.getItem("bent"))).toBe(true);
    await page.waitForFunction(() => /"done":\["the-herd"\].*"draft":"# mine".*"timeline"/s.test(localStorage.getItem("faultline")));
    await close();
  });
}

test("two tabs keep their own runs", async () => {
  const { page, context, close } = await site.open(still);
  await page.evaluate((link) => (location.hash = link), await sharedLink());
  await stepIs(page, 6);
  const other = await context.newPage();
  await other.goto(page.url());
  await walk(other, 1);
  await other.close();
  await page.reload();
  await stepIs(page, 6);
  await close();
});
