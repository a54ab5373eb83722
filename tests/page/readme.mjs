// The README's pictures: what a first visit shows when it stands still.
// `make shots`, after a change of how the page looks.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { here, start } from "./harness.mjs";

const folder = join(here, "../../docs/pictures");
mkdirSync(folder, { recursive: true });

const pictures = [
  { name: "wide-light-en", width: 1440, height: 900, theme: "light", language: "en" },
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
await site.stop();
