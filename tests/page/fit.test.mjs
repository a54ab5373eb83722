// The warning about too many words agrees with the projector. crates/pictures/src/slide_fit.rs has the sizes.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, expect, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site.stop());

const open = (path) => site.open({ first: true, reducedMotion: "reduce", width: 1280, height: 720, path });
const button = (page, name) => page.getByRole("button", { name, exact: true });
const TOO_LONG = "Too long for the slide";
const words = (count) => Array.from({ length: count }, (_, nth) => "The lease ends while its holder is paused".split(" ")[nth % 8]).join(" ");

/** Finds the largest count for which `text(count)` in the field brings no warning, and leaves that text there. */
async function mostThatFits(page, field, text, tooMany) {
  let fits = 1;
  const type = async (count) => {
    await field.fill(text(count));
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
    return page.getByText(TOO_LONG).isVisible();
  };
  while (tooMany - fits > 1) {
    const between = (fits + tooMany) >> 1;
    if (await type(between)) tooMany = between;
    else fits = between;
  }
  await type(fits);
  return fits;
}

test("a slide of text is said to be too long exactly when it runs off the projector", async () => {
  const { page, close } = await open("#teach");
  await page.getByRole("checkbox").first().click();
  await page.getByText("Add a slide of text").click();
  await page.getByLabel("Heading").fill("Rules");
  await mostThatFits(page, page.getByLabel("Text, a paragraph a line"), (lines) => "Ask early.\n".repeat(lines), 16);
  await button(page, "Add at the end").click();
  await button(page, "Move “Rules” up").click();
  await page.locator(".planner").getByRole("button", { name: /^Present/ }).click();
  await page.keyboard.press("PageDown");
  const runsOff = () => page.locator(".slide.text").evaluate((slide) => slide.scrollHeight > slide.clientHeight);
  assert.equal(await runsOff(), false);
  await page.locator(".slide.text > p").last().evaluate((line) => line.after(line.cloneNode(true)));
  assert.equal(await runsOff(), true);
  await close();
});

test("the longest words without a warning leave the picture its size, and twice as many do not", async () => {
  for (const [protocol, slide, label, shown] of [
    ["lock/redis", "Our setup", "The slide’s sentence", ".lesson-key"],
    ["lock/redis", "How does this end?", "Question", "#asked"],
    ["lock/redis", "answers worker-a", "The slide’s sentence", ".lesson-key"],
    ["wallet/check-then-debit", "app-a reads a balance", "The slide’s sentence", ".lesson-key"],
  ]) {
    const { page, close } = await open(`#playground/${protocol}`);
    await page.locator(".tries .line").first().click();
    await page.locator(".board.bad").waitFor();
    await page.getByRole("link", { name: "Teach" }).click();
    await button(page, "Make a lesson of your Playground run").click();
    await page.locator(".slide-list li button", { hasText: slide }).first().click();
    const count = await mostThatFits(page, page.getByRole("textbox", { name: label, exact: true }), words, 128);
    await button(page, "Present").click();
    await expect(async () => {
      if (!(await page.locator(".slide").count()) && (await page.locator(shown).allTextContents()).includes(words(count))) return;
      await page.keyboard.press("PageDown");
      assert.fail("not there yet");
    }).toPass({ timeout: 20_000 });
    const grown = () => page.locator(".story").evaluate((story) => story.offsetHeight - parseFloat(getComputedStyle(story).getPropertyValue("--band")));
    assert.ok((await grown()) <= 1, `${protocol} ${slide}: ${count} words take ${await grown()} pixels too many`);
    await page.locator(shown).evaluate((text, more) => text.append(more), ` ${words(count)}`);
    assert.ok((await grown()) > 1, `${protocol} ${slide}: far more than ${count} words fit`);
    await close();
  }
});

test("what the planner adds can be taken out and put back, with the sum in sight", async () => {
  const { page, close } = await site.open({ first: true, width: 390, height: 664, touch: true, path: "#teach" });
  const sum = page.locator(".planned-sum");
  await page.getByRole("checkbox").first().click();
  await expect(sum).toContainText("1 lesson · 50 min");
  await expect(sum).toBeInViewport({ ratio: 1 });
  await button(page, "Take “Your own system” out").click();
  await expect(sum).toContainText("1 lesson · 20 min");
  await expect(sum).toBeInViewport({ ratio: 1 });
  await assertAccessible(page, "a course with a row that is left out");
  await page.reload();
  await button(page, "Put “Your own system” back").click();
  await expect(sum).toContainText("1 lesson · 50 min");
  await close();
});
