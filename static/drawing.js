// Turns a drawing of the page into a picture that needs no style sheet, for programs that know only SVG 1.1.

/** The properties that SVG also has as attributes. */
const PAINTS = ["fill", "fill-opacity", "stroke", "stroke-width", "stroke-opacity", "stroke-dasharray", "stroke-linecap", "stroke-linejoin", "opacity"];
const LETTERS = ["font-family", "font-size", "font-weight", "text-anchor", "paint-order"];
/** The parts that only invite a click. */
const CONTROLS = ".s-hint, .s-turn";
/** Somebody's texts may contain characters that XML forbids. */
const FORBIDDEN = /[\p{Cc}\ufffe\uffff]/gu;
/** The width of a picture. A PNG has twice as many pixels each way. */
const WIDTH = 1280;
const SHARPNESS = 2;
const MARGIN = 16;

const plain = (value) =>
  value
    .replace(/color\(srgb (\S+) (\S+) (\S+)\)/, (_, ...rgb) => `rgb(${rgb.slice(0, 3).map((part) => Math.round(255 * part)).join(", ")})`)
    .replace("rgba(0, 0, 0, 0)", "none")
    .replace(/url\(.*(#[\w-]+)"?\)/, "url($1)");

/** Writes the look of `part` into the attributes of its copy. */
function paint(part, copy) {
  const style = getComputedStyle(part);
  for (const name of part.matches("text") ? [...PAINTS, ...LETTERS] : PAINTS) copy.setAttribute(name, plain(style.getPropertyValue(name)));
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

/** Returns the page's font as a rule that an image can use, or nothing if the font cannot be had. */
async function fontRule() {
  const response = await fetch(new URL("inter.woff2", import.meta.url)).catch(() => null);
  if (!response?.ok) return "";
  const bytes = Array.from(new Uint8Array(await response.arrayBuffer()), (byte) => String.fromCharCode(byte));
  return `<style>@font-face { font-family: Inter; font-weight: 100 900; src: url(data:font/woff2;base64,${btoa(bytes.join(""))}) }</style>`;
}

/** Returns the address of an SVG file that has some parts, one below the other, and then the markup `more`. */
function file(parts, more = "") {
  let height = 0;
  for (const part of parts) {
    part.setAttribute("y", height);
    height += Number(part.getAttribute("height"));
  }
  const paper = element("rect", { width: "100%", height: "100%", fill: "#ffffff" });
  const whole = element("svg", { width: WIDTH, height, viewBox: `0 0 ${WIDTH} ${height}` }, paper, ...parts);
  const text = new XMLSerializer().serializeToString(whole).replace(FORBIDDEN, " ");
  return `data:image/svg+xml,${encodeURIComponent(text.replace(/(?=<\/svg>$)/, more))}`;
}

async function decoded(src) {
  const picture = Object.assign(new Image(), { src, alt: "" });
  await picture.decode();
  return picture;
}

/** Makes an `<img>` of one drawing. */
export const image = (shown) => decoded(file([painted(shown)]));

/** Returns the address of an SVG file with all headings and drawings in `source`. */
export function poster(source, more) {
  const parts = [...source.querySelectorAll("h1, h2 > :not(:empty), svg:not(.icon, svg *, button *)")];
  return file(parts.map((part) => (part.matches("svg") ? painted(part) : line(part))), more);
}

/** Returns the address of the same as a PNG file, in the page's font even where that is not installed. */
export async function png(source) {
  const picture = await decoded(poster(source, await fontRule()));
  const canvas = Object.assign(document.createElement("canvas"), { width: picture.width * SHARPNESS, height: picture.height * SHARPNESS });
  canvas.getContext("2d").drawImage(picture, 0, 0, canvas.width, canvas.height);
  return canvas.toDataURL();
}
