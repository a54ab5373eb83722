// The film and the pictures of README and manual: the first lesson, and what a first visit shows when it stands still.
// `make shots`, after a change of how the page looks.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { here, start } from "./harness.mjs";
import { sheet } from "./visitor.mjs";

process.env.FONTCONFIG_FILE = join(here, "readme-fonts.conf");
assert.match(String(execFileSync("fc-match", ["sans-serif", "family"])), /Inter/, "install the font Inter: on Debian, fonts-inter");

const folder = join(here, "../../docs/pictures");
mkdirSync(folder, { recursive: true });

const pictures = [
  { name: "wide-dark-zh", width: 1440, height: 900, theme: "dark", language: "zh-CN" },
  { name: "phone-light-en", width: 390, height: 844, theme: "light", language: "en", touch: true },
];

const site = await start();
for (const { name, ...how } of pictures) {
  const { page, close } = await site.open({ ...how, reducedMotion: "reduce", first: true });
  await page.screenshot({ path: join(folder, `${name}.png`) });
  console.log(`${name}.png`);
  await close();
}

const { page, close } = await site.open({ reducedMotion: "reduce", first: true });
await sheet(page, "Share");
const [film] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Stage as a film" }).click()]);
await film.saveAs(join(folder, "the-lock-that-expired.gif"));
console.log("the-lock-that-expired.gif");
await close();
await site.stop();
