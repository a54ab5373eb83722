// Takes the picture that chats show for each lesson's plain page. `make dist` runs it.
// `node tests/page/previews.mjs SITE`
import { readdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright-core";
import { chromiumArgs, chromiumPath } from "./harness.mjs";

const PATIENCE = 300_000; // ms; a slow machine must get the pictures too
const INDEXES = [".", "zh"];

const learn = resolve(process.argv[2], "learn");
const pages = readdirSync(learn, { recursive: true }).filter((file) => file.endsWith("index.html") && !INDEXES.includes(dirname(file)));

const browser = await chromium.launch({ executablePath: chromiumPath, args: chromiumArgs, timeout: PATIENCE });
try {
  // To the pages' policy, one file is another's foreign host.
  const page = await browser.newPage({ viewport: { width: 1200, height: 630 }, colorScheme: "light", bypassCSP: true });
  page.setDefaultTimeout(PATIENCE);
  for (const file of pages) {
    await page.goto(pathToFileURL(join(learn, file)).href);
    await page.evaluate(() => {
      document.body.classList.add("preview");
      const title = document.querySelector("h1");
      title.style.zoom = title.clientWidth / title.scrollWidth;
    });
    await page.screenshot({ path: join(learn, dirname(file), "preview.jpg"), quality: 80 });
  }
} finally {
  await browser.close();
}
