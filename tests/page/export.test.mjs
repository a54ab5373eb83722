// Into one's own slides and wiki: pictures, films, Mermaid, the code to embed, and a course on paper.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { assertAccessible, expect, faultline, here, root, start } from "./harness.mjs";
import { goTo, runScript, sheet } from "./visitor.mjs";

const TITLE = 'Q&A; <b>50%%</b> off, $$x$$ "end" 锁';
const MEMO = "'<i>#1;</i>&amp;%%{style:#f}'";
const AWKWARD = `title ${TITLE}
run wallet/sql
at 0s submit payment 1
at 0s submit payment 2
play until quiet
say Both <u>calls</u> are done.
program
CREATE TABLE memos (id INT PRIMARY KEY, memo VARCHAR(40));
INSERT INTO memos VALUES (1, '');
-- transaction: note()
UPDATE memos SET memo = ${MEMO} WHERE id <> 2;
-- run: note()
-- run: note()
-- never: a <memo>
SELECT * FROM memos WHERE memo <> '';
`;

let site, wiki;
before(async () => {
  site = await start();
  wiki = await site.browser.newPage();
  await wiki.addScriptTag({ path: join(here, "node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js") });
});
after(() => site?.stop());

const mermaid = (options, input) => spawnSync(faultline, ["run", "--mermaid", ...options], { input, encoding: "utf8" }).stdout;

/** Lists the texts of an SVG file; none if it is malformed. */
const textsOf = (svg) =>
  wiki.evaluate((svg) => {
    const file = new DOMParser().parseFromString(svg, "image/svg+xml");
    return file.querySelector("parsererror") ? [] : [...file.querySelectorAll("text")].map((text) => text.textContent);
  }, svg);

const sizeOf = (png) => [png.readUInt32BE(16), png.readUInt32BE(20)];

async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name }).click()]);
  return readFileSync(await download.path());
}

async function copied(page, name, advice) {
  await page.getByRole("button", { name }).click();
  return page.getByLabel(advice).inputValue();
}

test("Mermaid's parser accepts every lesson", async () => {
  const folder = join(root, "crates/lessons/src/scripts");
  const scripts = readdirSync(folder).filter((name) => name.endsWith(".script")).map((name) => readFileSync(join(folder, name), "utf8"));
  const lessons = scripts.filter((script) => /^say/m.test(script));
  assert(lessons.length > 50);
  for (const [nth, lesson] of lessons.entries()) {
    const text = mermaid(["-", "--lang", nth % 2 ? "zh" : "en"], lesson);
    assert.equal(await wiki.evaluate((text) => window.mermaid.parse(text).then((read) => read.diagramType, String), text), "sequence", text);
    assert(text.length < 50_000);
  }
});

test("a phone that shows only the stage exports everything, and awkward texts stay text", async () => {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", theme: "dark" });
  await runScript(page, AWKWARD);
  await sheet(page, "Share");
  await page.setViewportSize({ width: 390, height: 844 });

  assert.match((await textsOf(String(await saved(page, "Stage as SVG")))).join(" "), /<i>#1/);
  assert.match((await textsOf(String(await saved(page, "Timeline as SVG")))).join(" "), /UPDATE.*app-a.*app-b/);
  for (const name of ["Timeline as PNG", "Stage as PNG"]) assert.deepEqual(sizeOf(await saved(page, name)), [2560, 1440], name);

  const text = await copied(page, "Copy as Mermaid", /mermaid code block/);
  assert.equal(text, mermaid(["-"], AWKWARD));
  const drawn = await textsOf(await wiki.evaluate(async (text) => (await window.mermaid.render("run", text)).svg, text));
  for (const part of [TITLE, MEMO, "id <> 2", "Law broken"]) assert(drawn.join(" ").includes(part), `${part} in ${drawn}`);

  const code = await copied(page, "Copy embed code", /To embed it/);
  await assertAccessible(page, "Share with an export");
  await page.route("**/wiki.html", (route) => route.fulfill({ contentType: "text/html", body: code }));
  await page.goto(`${site.origin}/wiki.html`);
  await page.frameLocator("iframe").locator(".embed").getByRole("heading", { name: TITLE }).waitFor();
  await close();
});

test("a picture has its title, and each run on the screen with its verdict", async () => {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: "#learn/the-lock-that-expired/advice" });
  const words = async (name) => (await textsOf(String(await saved(page, name)))).join(" ");
  await sheet(page, "Share");
  for (const name of ["Stage as SVG", "Timeline as SVG"]) assert.match(await words(name), /^The lock that expired Redis lock.* Order 42 charged once/);
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Both timelines" }).click();
  await sheet(page, "Share");
  assert.match(await words("Comparison as SVG"), /^The lock that expired Before.*charged twice.*worker-b.*Now.*charged once.*worker-b/);
  await close();
});

test("the very first PNG has the letters of its title", async () => {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: "#learn/the-lock-that-expired/advice" });
  await sheet(page, "Share");
  const inked = await page.evaluate(async (base64) => {
    const picture = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))]));
    const pen = new OffscreenCanvas(picture.width, 80).getContext("2d"); // the title stands alone up here
    pen.drawImage(picture, 0, 0);
    return pen.getImageData(0, 0, picture.width, 80).data.filter((channel) => channel < 100).length;
  }, (await saved(page, "Stage as PNG")).toString("base64"));
  assert(inked > 3000, `${inked} dark channels`);
  await close();
});

test("a lesson's film loops from the first order to the damage, within 2 MB, and can be stopped", async () => {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", path: "#learn/double-spend", ignores: ["loading"] });
  await sheet(page, "Share");
  await page.getByRole("button", { name: "Stage as a film" }).click();
  await page.getByRole("button", { name: "Stop", exact: true }).click();
  await expect(page.locator(".export-status")).toBeEmpty();

  const film = await saved(page, "Stage as a film");
  assert(film.length <= 2_000_000);
  const { repeats, frames, reds } = await page.evaluate(async (base64) => {
    const decoder = new ImageDecoder({ type: "image/gif", data: Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0)) });
    await Promise.all([decoder.tracks.ready, decoder.completed]);
    const { frameCount, repetitionCount } = decoder.tracks.selectedTrack;
    const pen = new OffscreenCanvas(960, 540).getContext("2d", { willReadFrequently: true });
    const reds = [];
    for (const frameIndex of [0, frameCount - 1]) {
      pen.drawImage((await decoder.decode({ frameIndex })).image, 0, 0);
      reds.push(new Uint32Array(pen.getImageData(0, 0, 960, 540).data.buffer).filter((pixel) => pixel === 0xff0034a6).length);
    }
    return { repeats: String(repetitionCount), frames: frameCount, reds };
  }, film.toString("base64"));
  assert.deepEqual([repeats, frames > 100, reds[0], reds[1] > 1000], ["Infinity", true, 0, true]);
  await close();
});

test("an embed plays from the run's start to its damage by itself", async () => {
  const { page, close } = await site.open({ first: true, path: "?embed&play#learn/double-spend/damage" });
  await expect(page.locator(".s-moving")).toBeAttached();
  await expect(page.locator(".board.bad")).toContainText("overdrawn");
  await close();
});

test("a lesson's slides are saved one by one or as a zip file, in 16:9 and in the page's font", async () => {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce", theme: "dark", path: "#teach" });
  await page.getByLabel("Open lesson files").setInputFiles({ name: "mine.script", mimeType: "text/plain", buffer: Buffer.from(AWKWARD) });
  await page.locator(".own-lessons").getByRole("button", { name: "Edit", exact: true }).click();
  await page.getByRole("button", { name: "Save the slides" }).click();
  await assertAccessible(page, "Save the slides");

  assert.deepEqual(sizeOf(await saved(page, "This slide as PNG")), [2560, 1440]);
  const svg = String(await saved(page, "This slide as SVG"));
  assert((await textsOf(svg)).includes("Both <u>calls</u> are done."));
  assert.match(svg, /@font-face { font-family: Inter;[^}]*data:font\/woff2;base64,d09GMg/);

  const zip = await saved(page, "All slides as PNG");
  const names = new Set(String(zip).match(/q-a-b-50-b-off-x-end-锁-\d+\.png/g));
  assert.deepEqual([String(zip.subarray(0, 2)), ...names], ["PK", "q-a-b-50-b-off-x-end-锁-00.png", "q-a-b-50-b-off-x-end-锁-01.png"]);
  await close();
});

test("a course prints as slides, one a page, with their pictures", async () => {
  const { page, close } = await site.open({ first: true, reducedMotion: "reduce" });
  await goTo(page, "teach");
  await page.getByLabel("Open lesson files").setInputFiles({ name: "mine.script", mimeType: "text/plain", buffer: Buffer.from(AWKWARD) });
  await page.getByRole("checkbox", { name: "Shipped twice" }).check();
  await page.getByRole("group", { name: "Chapters" }).getByRole("button", { name: "Your own lessons" }).click();
  await page.getByRole("checkbox", { name: TITLE }).check();
  await page.getByRole("button", { name: "Link and hand-out: Your course" }).click();
  await page.evaluate(() => void (window.print = () => {}));
  await page.getByRole("button", { name: "Print the slides" }).click();
  await page.locator("#handout").waitFor({ state: "attached" });

  const slides = (css) => page.locator(`#handout .deck > ${css}`).allTextContents();
  const titles = await page.locator("#handout .slide-picture:has(.slide-stripe)").evaluateAll((all) => all.map((slide) => slide.ariaLabel));
  assert.deepEqual(titles, ["Shipped twice", TITLE]);
  const withCode = await slides(":has(.stage-drawing):has(.slide-code)");
  assert(withCode.at(-1).includes("Both <u>calls</u>") && withCode.at(-1).includes(MEMO));
  assert.equal((await slides(":has(.diagram-headline)")).length, 1);
  assert.equal((await slides(":has(.slide-choice)")).length, 1);
  assert.equal((await slides(":has(.slide-choice) + :has(.slide-words .slide-good)")).length, 1);
  const count = (await slides("section")).length;
  const pdf = await page.pdf({ preferCSSPageSize: true });
  assert.equal(pdf.toString("latin1").match(/\/Type \/Page\b/g).length, count);
  await close();
});
