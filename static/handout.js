// What a class takes home: the diagram as a picture, or the run on paper. Loaded when it is asked for, by what stands
// after the question mark.
const kind = new URL(import.meta.url).search.slice(1).split("-")[0];
const beside = (name) => new URL(name, import.meta.url);

/** The properties that SVG also has as attributes. */
const PAINTS = ["fill", "fill-opacity", "stroke", "stroke-width", "stroke-opacity", "stroke-dasharray", "stroke-linecap", "stroke-linejoin", "opacity"];
const LETTERS = ["font-family", "font-size", "font-weight", "text-anchor", "paint-order"];

/** Rewrites a computed value for programs that know only SVG 1.1. */
const plain = (value) =>
  value
    .replace(/color\(srgb (\S+) (\S+) (\S+)\)/, (_, ...rgb) => `rgb(${rgb.slice(0, 3).map((part) => Math.round(255 * part)).join(", ")})`)
    .replace("rgba(0, 0, 0, 0)", "none")
    .replace(/url\(.*(#[\w-]+)"?\)/, "url($1)");

/** The diagram with its light colours as attributes: other programs draw var() and light-dark() black. */
function drawing(shown = document.querySelector(".diagram-drawing")) {
  const svg = shown.cloneNode(true);
  const copies = svg.querySelectorAll("*");
  shown.style.colorScheme = "light";
  shown.querySelectorAll("*").forEach((part, nth) => {
    const style = getComputedStyle(part);
    for (const name of part.matches("text") ? [...PAINTS, ...LETTERS] : PAINTS) copies[nth].setAttribute(name, plain(style.getPropertyValue(name)));
  });
  shown.style.colorScheme = "";
  svg.removeAttribute("style");
  svg.insertAdjacentHTML("afterbegin", '<rect width="100%" height="100%" fill="#ffffff"/>');
  return svg;
}

const address = (svg) => `data:image/svg+xml,${encodeURIComponent(new XMLSerializer().serializeToString(svg))}`;

function save(href, name) {
  const link = Object.assign(document.createElement("a"), { href, download: `faultline.${name}` });
  link.click();
}

async function png(svg) {
  const picture = Object.assign(new Image(), { src: address(svg) });
  await picture.decode();
  const canvas = document.createElement("canvas");
  const sharp = 2;
  [canvas.width, canvas.height] = [picture.width * sharp, picture.height * sharp];
  canvas.getContext("2d").drawImage(picture, 0, 0, canvas.width, canvas.height);
  return canvas.toDataURL();
}

/** What the open dialog has for it; a run comes with its diagram, and so does each lesson of a course. */
async function paper() {
  const style = Object.assign(document.createElement("link"), { rel: "stylesheet", href: beside("handout.css") });
  await new Promise((done) => {
    style.onload = done;
    document.head.append(style);
  });
  const sheet = Object.assign(document.createElement("div"), { id: "handout" });
  const source = document.querySelector(".handout");
  sheet.append(...source.cloneNode(true).children);
  document.body.append(sheet);
  const picture = (shown) => Object.assign(new Image(), { src: address(drawing(shown)), alt: "" });
  sheet.querySelector("pre")?.before(picture());
  const copies = sheet.querySelectorAll(".diagram-drawing");
  source.querySelectorAll(".diagram-drawing").forEach((shown, nth) => copies[nth].closest("article > *").replaceWith(picture(shown)));
  await Promise.all([...sheet.querySelectorAll("img")].map((it) => it.decode()));
  addEventListener("afterprint", () => (sheet.remove(), style.remove()), { once: true });
  print();
}

if (kind === "svg") save(address(drawing()), kind);
if (kind === "png") save(await png(drawing()), kind);
if (kind === "print") await paper();
