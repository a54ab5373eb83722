// Colours where modern CSS is unknown: in older browsers, and in programs that open an exported diagram.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { faultline, root, start } from "./harness.mjs";
import { goTo, sheet } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const STILL = { reducedMotion: "reduce", first: true };
const PAINTS = ["fill", "stroke", "fill-opacity", "stroke-opacity", "stroke-width", "stroke-dasharray", "opacity", "font-size", "font-weight"];
const MODERN = /var\(|light-dark\(|color-mix\(|color\(|<style>(?!@font-face {[^}]*}<\/style>)|style="/;

/** Lists the computed `properties` of all elements that match `css`, with colours in one notation. */
const looks = (page, css, properties) =>
  page.$$eval(
    css,
    (parts, properties) => {
      const rgb = (_, ...channels) => `rgb(${channels.slice(0, 3).map((it) => Math.round(255 * it)).join(", ")})`;
      const plain = (value) => value.replace(/color\(srgb (\S+) (\S+) (\S+)\)/, rgb).replace("rgba(0, 0, 0, 0)", "none");
      const look = (part) => {
        const style = getComputedStyle(part);
        const shown = properties.filter((name) => part.matches("text") || !name.startsWith("font"));
        return `${part.tagName}.${part.classList} { ${shown.map((name) => `${name}: ${plain(style.getPropertyValue(name))}`).join("; ")} }`;
      };
      return parts.map(look);
    },
    properties,
  );

/** Shows an SVG file in a page of its own, with `css` if there is any. */
async function looksOfFile(svg, css = "") {
  const page = await site.browser.newPage();
  await page.setContent(`<style>${css}</style>${svg}`);
  const found = await looks(page, "svg [class]:not(g, svg)", PAINTS);
  await page.close();
  assert(found.length > 50);
  return found;
}

/** Has the browser meet an unknown function wherever a style sheet says light-dark(). */
const withoutLightDark = (context) =>
  context.route("**/*.css", async (route) => {
    const body = (await (await route.fetch()).text()).replaceAll("light-dark(", "unknown(");
    await route.fulfill({ contentType: "text/css", body });
  });

test("a browser without light-dark() shows the light colours, also on a dark system", async () => {
  const shown = [];
  for (const how of [{}, { theme: "dark", prepare: withoutLightDark }]) {
    const { page, close } = await site.open({ ...STILL, ...how });
    await page.locator(".stage-drawing").waitFor();
    const colours = () => looks(page, "body, body *", ["color", "background-color", "border-top-color", "fill", "stroke"]);
    const lesson = await colours();
    await goTo(page, "learn");
    await page.locator(".close-up").nth(6).waitFor();
    shown.push([lesson, await colours()]);
    await close();
  }
  assert.deepEqual(shown[1], shown[0]);
});

test("the diagram that the page exports has its light colours as plain attributes", async () => {
  const { page, close } = await site.open({ ...STILL, theme: "dark" });
  const dialog = await sheet(page, "Share");
  const [download] = await Promise.all([page.waitForEvent("download"), dialog.getByRole("button", { name: "Timeline as SVG" }).click()]);
  const svg = readFileSync(await download.path(), "utf8");
  assert.doesNotMatch(svg, MODERN);
  await page.emulateMedia({ colorScheme: "light" });
  assert.deepEqual(await looksOfFile(svg), await looks(page, ".handout .diagram-drawing [class]:not(g)", PAINTS));
  await close();
});

test("the diagram of `run --svg` looks as its style sheet says, with plain attributes alone", async () => {
  const css = readFileSync(join(root, "static/diagram.css"), "utf8");
  const protocols = JSON.parse(execFileSync(faultline, ["list", "--json"]));
  const scripts = ["the-lock-that-expired", "nobody-waits", ...new Map(protocols.filter((it) => it.scripts.length).map((it) => [it.arena, it.scripts[0]])).values()];
  for (const script of scripts) {
    const svg = spawnSync(faultline, ["run", script, "--svg"], { encoding: "utf8" }).stdout;
    assert.doesNotMatch(svg, MODERN);
    // Without the attributes that the command wrote. Patterns are the diagram's own.
    const bare = svg.replace(/ (fill|stroke|opacity|font)[a-z-]*="(?!url)[^"]*"/g, "");
    assert.deepEqual(await looksOfFile(svg), await looksOfFile(bare, css), script);
  }
});
