// Turns a drawing of the page into a picture that needs no style sheet, for programs that know only SVG 1.1.

/** The properties that SVG also has as attributes. */
const PAINTS = ["fill", "fill-opacity", "stroke", "stroke-width", "stroke-opacity", "stroke-dasharray", "stroke-linecap", "stroke-linejoin", "opacity"];
const LETTERS = ["font-family", "font-size", "font-weight", "text-anchor", "paint-order"];
/** The parts that only invite a click. */
const CONTROLS = ".s-hint, .s-turn";
/** Somebody's texts may contain characters that XML forbids. */
const FORBIDDEN = /[\p{Cc}\ufffe\uffff]/gu;
/** The size of a picture. A PNG has twice as many pixels each way. */
const [WIDTH, HEIGHT] = [1280, 720];
const SHARPNESS = 2;
/** The scale below which labels would be too small. A picture that needs less to fit gets taller than 16:9. */
const LEGIBLE = 0.8;
const MARGIN = 16;

const plain = (value) =>
  value
    .replace(/color\(srgb (\S+) (\S+) (\S+)\)/, (_, ...rgb) => `rgb(${rgb.slice(0, 3).map((part) => Math.round(255 * part)).join(", ")})`)
    .replace("rgba(0, 0, 0, 0)", "none")
    .replace(/url\(.*(#[\w-]+)"?\)/, "url($1)");

/** Writes the look of `part` into the attributes of its copy. */
function paint(part, copy) {
  const style = getComputedStyle(part);
  for (const name of part.matches("text, tspan") ? [...PAINTS, ...LETTERS] : PAINTS) copy.setAttribute(name, plain(style.getPropertyValue(name)));
  for (const name of ["fill", "stroke"]) {
    const [, rgb, alpha] = /^rgba\((.*), (.*)\)/.exec(copy.getAttribute(name)) ?? [];
    if (!rgb) continue;
    copy.setAttribute(name, `rgb(${rgb})`);
    copy.setAttribute(`${name}-opacity`, alpha * copy.getAttribute(`${name}-opacity`));
  }
  if (style.textDecorationLine !== "none") copy.setAttribute("text-decoration", style.textDecorationLine);
  if (part.hasAttribute("pathLength")) {
    const unit = part.getTotalLength() / part.getAttribute("pathLength");
    copy.setAttribute("stroke-dasharray", style.strokeDasharray.replace(/[\d.]+(px)?/g, (dash) => (parseFloat(dash) * unit).toFixed(2)));
    copy.removeAttribute("pathLength");
  }
  if (style.transformBox === "fill-box") {
    const { a, b, c, d, e, f } = part.parentNode.getCTM().inverse().multiply(part.getCTM());
    copy.setAttribute("transform", `matrix(${[a, b, c, d, e, f]})`);
  }
  for (const name of ["tabindex", "role"]) copy.removeAttribute(name);
}

/** Copies a drawing with its look, as wide as the picture. */
function painted(shown) {
  const copy = shown.cloneNode(true);
  const copies = copy.querySelectorAll("*");
  shown.querySelectorAll("*").forEach((part, nth) => paint(part, copies[nth]));
  copy.querySelectorAll(CONTROLS).forEach((control) => control.remove());
  const { width, height } = shown.viewBox.baseVal;
  copy.setAttribute("width", WIDTH);
  copy.setAttribute("height", Math.floor((WIDTH * height) / width));
  return copy;
}

function element(name, attributes, ...children) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [attribute, value] of Object.entries(attributes)) made.setAttribute(attribute, value);
  made.append(...children);
  return made;
}

/** Draws a line of a heading. A long one gets smaller letters. */
function line(shown) {
  const { color, fontFamily, fontWeight } = getComputedStyle(shown);
  const [size, height] = shown.matches("h1") ? [24, 48] : [17, 28];
  const ruler = Object.assign(document.createElement("canvas").getContext("2d"), { font: `${fontWeight} ${size}px ${fontFamily}` });
  const fit = Math.min(1, (WIDTH - 4 * MARGIN) / ruler.measureText(shown.textContent).width);
  const look = { fill: plain(color), "font-family": fontFamily, "font-weight": fontWeight, "font-size": size * fit };
  return element("svg", { width: WIDTH, height }, element("text", { x: MARGIN, y: height - 10, ...look }, shown.textContent));
}

const read = (blob) =>
  new Promise((done, fail) => Object.assign(new FileReader(), { onload: ({ target }) => done(target.result), onerror: fail }).readAsDataURL(blob));

let font;

/** Returns the page's font as a rule that an image can use, or nothing if the font cannot be had. */
async function fontRule() {
  if (!font) {
    const response = await fetch(new URL("inter.woff2", import.meta.url)).catch(() => null);
    if (!response?.ok) return "";
    font = await read(new Blob([await response.arrayBuffer()], { type: "font/woff2" }));
  }
  return `<style>@font-face { font-family: Inter; font-weight: 100 900; src: url(${font}) }</style>`;
}

const heightOf = (parts) => parts.reduce((sum, part) => sum + Number(part.getAttribute("height")), 0);

/** Returns an SVG file that has some parts, one below the other. */
async function file(parts) {
  parts.forEach((part, nth) => part.setAttribute("y", heightOf(parts.slice(0, nth))));
  const paper = element("rect", { width: "100%", height: "100%", fill: "#ffffff" });
  const height = heightOf(parts);
  const whole = element("svg", { width: WIDTH, height, viewBox: `0 0 ${WIDTH} ${height}`, "text-rendering": "geometricPrecision" }, paper, ...parts);
  // The page's policy forbids making a <style> element, so the rule goes in as text.
  const text = new XMLSerializer().serializeToString(whole).replace(FORBIDDEN, " ");
  return new Blob([text.replace(/(?=<\/svg>$)/, await fontRule())], { type: "image/svg+xml" });
}

async function decoded(svg) {
  const picture = Object.assign(new Image(), { src: await read(svg), alt: "" });
  await picture.decode();
  await new Promise((done) => setTimeout(done)); // Chromium may have the picture's font only one task later
  return picture;
}

/** Makes an `<img>` of one drawing. */
export const image = async (shown) => decoded(await file([painted(shown)]));

/** Returns an SVG file with all headings and drawings in `source`. The drawings share what the headings leave of 16:9. */
function poster(source) {
  const shown = [...source.querySelectorAll("h1, h2 > :not(:empty), svg:not(.icon, svg *, button *)")];
  if (!source.isConnected || !shown.some((part) => part.matches("svg"))) throw new Error("no drawing");
  const parts = shown.map((part) => (part.matches("svg") ? painted(part) : line(part)));
  const drawings = parts.filter((_, nth) => shown[nth].matches("svg"));
  const scale = 1 + (HEIGHT - heightOf(parts)) / heightOf(drawings);
  if (scale >= LEGIBLE) {
    for (const drawing of drawings) drawing.setAttribute("height", Math.floor(scale * heightOf([drawing])));
    drawings[0].setAttribute("height", heightOf([drawings[0]]) + HEIGHT - heightOf(parts));
  }
  return file(parts);
}

async function png(svg) {
  const picture = await decoded(svg);
  const canvas = Object.assign(document.createElement("canvas"), { width: picture.width * SHARPNESS, height: picture.height * SHARPNESS });
  canvas.getContext("2d").drawImage(picture, 0, 0, canvas.width, canvas.height);
  return new Promise((done) => canvas.toBlob(done));
}

const picture = async (source, extension) => (extension === "png" ? png(await poster(source)) : poster(source));

export function download(blob, name) {
  const href = URL.createObjectURL(blob);
  Object.assign(document.createElement("a"), { href, download: name }).click();
  // A browser may ask where to save the file before it reads it.
  setTimeout(() => URL.revokeObjectURL(href), 600_000);
}

/** Saves `source` as one picture. */
export const save = async (source, extension, name) => download(await picture(source, extension), `${name}.${extension}`);

/** Saves each element in `source` that names a file as a picture. Several go into one archive. */
export async function saveEach(source, extension, name) {
  const files = [];
  for (const part of source.querySelectorAll("[data-file]")) files.push([await picture(part, extension), `${part.dataset.file}.${extension}`]);
  // A page that was built without npm has no zip.js.
  const zip = files.length > 1 && (await import("./zip.js").catch(() => null));
  if (!zip) return files.forEach((one) => download(...one));
  const entries = await Promise.all(files.map(async ([blob, path]) => [path, new Uint8Array(await blob.arrayBuffer())]));
  const archive = zip.zipSync(Object.fromEntries(entries), { level: extension === "png" ? 0 : 6 });
  download(new Blob([archive], { type: "application/zip" }), `${name}-${extension}.zip`);
}
