// A lesson of one's own is edited as slides. crates/lessons/src/editing/tests.rs checks what each edit does to the script.
import { after, before, test } from "node:test";
import { assertAccessible, editorIn, expect, start } from "./harness.mjs";
import { goTo, sheet } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site.stop());

const open = (path, how) => site.open({ first: true, reducedMotion: "reduce", path, ...how });
const button = (page, name) => page.getByRole("button", { name, exact: true });
const field = (page, name) => page.getByRole("textbox", { name, exact: true });
const slides = (page) => page.locator(".slide-list li > button");
const sentence = (page) => field(page, "The slide’s sentence");

/** Turns the slides until the projector has shown each of `texts`, in this order. */
async function presents(page, texts) {
  for (const text of texts) {
    await expect(async () => {
      await page.keyboard.press("PageDown");
      await expect(page.locator(".story")).toContainText(text, { timeout: 500 });
    }).toPass({ timeout: 20_000, intervals: [0] });
  }
}

test("a broken Redisson run becomes a talk in the team's names, and its link opens in another browser", async () => {
  const { page, close } = await open("#playground/lock/redisson");
  await page.locator(".tries .line").first().click();
  await page.locator(".board.bad").waitFor();
  await sheet(page, "Share");
  await button(page, "Make a lesson of this run").click();
  await expect(page).toHaveURL(/#teach\/edit\/own-/);

  for (const [ours, theirs] of [["worker-a", "pay-7f9c"], ["worker-b", "pay-2d41"], ["bank", "card-api"]]) {
    await field(page, ours).fill(theirs);
    await page.keyboard.press("Enter");
  }
  await field(page, "Title").fill("Why we charged twice");
  await sentence(page).fill("");
  await sentence(page).pressSequentially("Our setup on 3 March. Lock #1 is in Redis.");
  await slides(page).nth(1).click();
  await sentence(page).fill("worker-a has the lock, and stalls.");
  await button(page, "Add a question").click();
  await expect(field(page, "Question")).toBeFocused();
  await page.keyboard.type("Who was paged?");
  await field(page, "Choice 1").fill("Nobody");
  await field(page, "Choice 2").fill("Payments");
  await page.getByRole("checkbox", { name: "Choice 1 is right" }).check();
  await assertAccessible(page, "the slide editor");
  await expect(page.locator(".slide-list")).not.toContainText(/worker-[ab]/);

  const talk = ["Our setup on 3 March. Lock #1 is in Redis.", "pay-7f9c has the lock, and stalls.", "Who was paged?", /The answer:\s*Nobody/, "card-api"];
  await button(page, "Present").click();
  await expect(page.locator(".slide.opening")).toContainText("Why we charged twice");
  await presents(page, talk);
  await page.keyboard.press("Escape");
  await expect(field(page, "Question")).toHaveValue("Who was paged?");

  await page.locator(".slide-tools").getByRole("button", { name: "Share" }).click();
  await expect(page.locator("#share-link")).toHaveValue(/#./);
  const link = new URL(await page.locator("#share-link").inputValue());
  await close();

  const other = await open(`?present${link.hash}`);
  await expect(other.page.locator(".story")).toContainText(talk[0]);
  await expect(other.page.locator(".stage")).toContainText("pay-2d41");
  await presents(other.page, talk.slice(1));
  await other.close();
});

test("on a phone, typing survives a reload, is undone in one go, and is in the script", async () => {
  const { page, close } = await open("#teach", { width: 390, height: 664, touch: true });
  await button(page, "Write a lesson").tap();
  const before = await sentence(page).inputValue();
  await sentence(page).fill("");
  await sentence(page).pressSequentially("# play until quiet ");
  await expect(sentence(page)).toHaveValue("# play until quiet ");
  await page.reload();
  await expect(sentence(page)).toHaveValue("# play until quiet");
  await sentence(page).press("ControlOrMeta+z");
  await expect(sentence(page)).toHaveValue(before);
  await sentence(page).fill("Far too many words. ".repeat(30));
  await expect(page.locator(".too-long")).toContainText("Too long");
  await sentence(page).fill("Ours.");
  await button(page, "A step later").tap();
  await assertAccessible(page, "the slide editor on a phone");
  await button(page, "Edit as a script").tap();
  await expect.poll(() => editorIn(page).text()).toContain("play until worker-a acquires\nplay 1 step\nsay Ours.\n");
  await goTo(page, "teach");
  await expect(page.locator(".own-lessons h3")).toHaveText(["My first lesson"]);
  await close();
});
