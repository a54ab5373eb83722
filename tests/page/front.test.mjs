// The front pages: what each shows without scrolling.
import { after, before, test } from "node:test";
import { assertAccessible, expect, languages, start } from "./harness.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const LAPTOP = { first: true, reducedMotion: "reduce", width: 1440, height: 900 };

async function assertAllInSight(parts, count) {
  await expect(parts).toHaveCount(count);
  for (const part of await parts.all()) await expect(part).toBeInViewport({ ratio: 0.99 });
}

for (const language of languages) {
  test(`Learn names all seven chapters, and each name leads to its lessons: ${language}`, async () => {
    const { page, close } = await site.open({ ...LAPTOP, language, path: "#learn" });
    const names = page.locator(".chapter-jumps button");
    await assertAllInSight(names, 7);
    await names.last().click();
    await expect(page.locator(".map-chapter h3").last()).toBeInViewport();
    await close();
  });

  test(`the Playground opens on eight pictures and the finder, whose results come into sight: ${language}`, async () => {
    const { page, close } = await site.open({ ...LAPTOP, language, path: "#playground" });
    await assertAllInSight(page.locator(".featured > :has(.close-up)"), 8);
    await assertAllInSight(page.getByRole("searchbox"), 1);
    await assertAccessible(page);
    await page.getByRole("searchbox").fill("pulsar");
    await assertAllInSight(page.locator(".protocols li"), 1);
    await close();
  });

  test(`the first screen offers two-phase commit on the narrowest phone: ${language}`, async () => {
    const { page, close } = await site.open({ ...LAPTOP, language, width: 320, height: 568, touch: true });
    const films = page.locator(".scenarios button");
    await assertAllInSight(films, 3);
    await films.last().tap();
    await expect(page.locator(".headline")).toHaveText(/blocked|阻塞/);
    await expect(films.last()).toHaveAttribute("aria-pressed", "true");
    await close();
  });
}
