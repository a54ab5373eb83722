// Every view of the page, held against axe-core. The first visit is, in every combination, elsewhere.
import { after, before, test } from "node:test";
import { assertAccessible, editorIn, start as startSite } from "./harness.mjs";
import { goTo, showLanes, tool } from "./visitor.mjs";

let site;
before(async () => (site = await startSite()));
after(() => site?.stop());

const press = (page, key, times = 1) =>
  times > 0 ? page.keyboard.press(key).then(() => press(page, key, times - 1)) : undefined;
/** Takes so many steps from the start, and waits until they are taken. */
const steps = async (page, count) => {
  await press(page, "ArrowRight", count);
  await page.waitForFunction((count) => document.querySelector(".scrubber input").value === String(count), count);
};
const opened = (page) => page.getByRole("dialog").waitFor();
const dialog = (name) => async (page) => {
  await page.locator(".bar, .drawer").getByRole("button", { name }).click();
  await opened(page);
};
const SCRIPT = /^(Script|脚本)$/;
const inHelp = (act) => async (page) => {
  await press(page, "?");
  await opened(page);
  await act(page.getByRole("dialog"));
};

/** Asks the laboratory by one of the buttons of Inspect. */
const asked = (button, then) => async (page) => {
  await press(page, "End", 2);
  await page.locator(".board.bad").waitFor();
  await page.locator(button).click();
  await then(page);
};

// Each leaves the page in a view; in either language.
const views = {
  "in the middle of the run": (page) => steps(page, 9),
  "the map": async (page) => {
    const map = await goTo(page, "learn");
    for (const fold of await map.locator("summary").all()) await fold.click();
    await map.locator(".close-up").nth(6).waitFor();
  },
  "the steps": async (page) => {
    await steps(page, 9);
    await tool(page, /^(Steps|步骤)$/);
  },
  "a node": (page) => page.getByRole("tab").nth(2).click(),
  "the run as a script": (page) => page.getByRole("tab").last().click(),
  "the settings": dialog(/All settings|全部设置/),
  "the script": async (page) => {
    await tool(page, SCRIPT);
    await editorIn(page).content.waitFor();
  },
  "a script with an error": async (page) => {
    await tool(page, SCRIPT);
    await editorIn(page).fill("run lock/redis\nat 0s crash worker-z\n");
    await page.locator(".home .primary[aria-keyshortcuts]").click();
    await page.locator(".home .troubles li").waitFor();
  },
  "the share sheet": dialog(/Share|分享/),
  "the keys": dialog(/Help|帮助/),
  "what is not modelled": inHelp(async (help) => {
    await help.locator(".help > button").click();
    await help.locator("ul.prose").waitFor();
  }),
  "the glossary": inHelp((help) => help.getByRole("searchbox").fill("lease")),
  "a broken law": async (page) => {
    await press(page, "End");
    await page.locator(".board.bad").waitFor();
  },
  "a selected message": async (page) => {
    await steps(page, 3);
    await showLanes(page);
    await page.locator(".diagram-flight [role=button]").first().press("Enter");
    await page.locator(".fault-menu").waitFor();
  },
  "the faults of a lane": async (page) => {
    await steps(page, 3);
    await showLanes(page);
    await page.locator(".diagram-head").nth(1).press("Enter");
    await page.locator(".fault-menu").waitFor();
  },
  "a crashed node and a branch": async (page) => {
    await steps(page, 6);
    await press(page, "ArrowLeft", 2);
    await showLanes(page);
    await page.locator(".diagram-head").nth(1).click();
    await page.locator(".fault-menu").getByRole("button", { name: /^(Crash|崩溃)$/ }).click();
    await page.locator("[name=compare]").click();
    await page.locator(".branch-list > li:nth-child(2)").waitFor({ state: "attached" });
  },
  "why a law broke": asked(".laws .why", (page) => page.locator(".why-words li").first().waitFor()),
  "the bounds of a search": asked("[name=search]", async (page) => {
    await page.locator(".lab").getByRole("button", { name: /a proof|证明/ }).click();
    await page.locator(".lab .check").first().waitFor();
  }),
  "what a search found": asked("[name=search]", async (page) => {
    await page.locator(".lab p.bad").waitFor();
  }),
  "the history of a run": asked("[role=tab]:nth-child(4)", (page) => page.locator(".history li").first().waitFor()),
  "two runs compared": async (page) => {
    await page.evaluate(() => (location.hash = "learn/the-lock-that-expired/advice"));
    await page.getByRole("button", { name: /Both timelines|对比时间线/ }).click();
    await page.locator(".diagram-earlier").waitFor();
  },
  "a challenge": async (page) => {
    await goTo(page, "learn");
    await page.locator(".map-challenge").first().click();
    await page.locator(".tries .par").waitFor();
  },
  "a notice": async (page) => {
    await page.evaluate(() => (location.hash = "run-nonsense"));
    await page.locator(".toast").waitFor();
  },
  "a question of the lesson": async (page) => {
    await press(page, "n", 5);
    await page.locator(".question").waitFor();
  },
  "an answer of the lesson": async (page) => {
    await press(page, "n", 5);
    await page.locator(".question button").first().click();
    await page.locator(".revealed").waitFor();
  },
  "a goal with its hint": async (page) => {
    await page.evaluate(() => (location.hash = "learn/in-doubt-for-ever/votes/goal"));
    for (const y of [10, 100]) await page.locator(".hand-ground").click({ position: { x: 5, y } });
    await page.locator(".hand-bar .primary").click();
    await page.locator("[name=hint]").click();
    await page.locator(".hand .spot-pattern").first().waitFor({ state: "attached" });
  },
  "the end of the lesson": async (page) => {
    await page.evaluate(() => (location.hash = "learn/the-lock-that-expired/advice"));
    await page.locator(".comparison").waitFor();
  },
  "the lessons for a symptom": async (page) => {
    await goTo(page, "learn");
    await page.locator(".finder-chips button").first().click();
    await page.locator(".map-found").waitFor();
  },
};

const wide = { width: 1440, height: 900 };
const phone = { width: 390, height: 844, touch: true };
// Every pair of width, theme and language. The views take turns.
const guises = [
  { ...wide, theme: "light", language: "en" },
  { ...phone, theme: "dark", language: "en" },
  { ...wide, theme: "dark", language: "zh" },
  { ...phone, theme: "light", language: "zh" },
];

for (const [nth, [what, show]] of Object.entries(views).entries()) {
  test(what, async () => {
    const guise = guises[nth % guises.length];
    const { page, close } = await site.open({ ...guise, reducedMotion: "reduce" });
    await show(page);
    await assertAccessible(page, `${what}, ${Object.values(guise).join(" ")}`);
    await close();
  });
}
