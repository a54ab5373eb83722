// Puts a drawing of the stage and its words on a canvas, and hands each such frame to the encoder: see src/bin/gif.rs.
import { download, image } from "./drawing.js";

const [WIDTH, HEIGHT] = [960, 540];
/** The height of the line above the stage, and the margin of all text. */
const [HEAD, MARGIN] = [40, 20];
const [INK, QUIET, BAD] = ["#1c2733", "#55616d", "#a63400"];
/** What a line may not break: a word, or a Chinese character with the signs after it. */
const WORD = /\p{Script=Han}[^\p{L}\p{N}]*|[^\s\p{Script=Han}]+\s*/gu;

class Camera {
  #pen = Object.assign(document.createElement("canvas"), { width: WIDTH, height: HEIGHT }).getContext("2d", { willReadFrequently: true });
  #family = getComputedStyle(document.body).fontFamily;
  #film;

  constructor(film) {
    this.#film = film;
  }

  /** Adds a frame. Without `words`, the verdict has their place below the stage. */
  async shoot(drawing, title, verdict, isBad, words, ms) {
    const [pen, stage, room] = [this.#pen, await image(drawing), WIDTH - 2 * MARGIN];
    const bottom = HEAD + Math.round((WIDTH * stage.height) / stage.width);
    pen.fillStyle = "#fff";
    pen.fillRect(0, 0, WIDTH, HEIGHT);
    pen.drawImage(stage, 0, HEAD, WIDTH, bottom - HEAD);
    pen.textBaseline = "middle";
    this.#choose("400 16px", QUIET, "left");
    pen.fillText(title, MARGIN, 22, room / 2);
    this.#choose("600 16px", isBad ? BAD : QUIET, "right");
    if (words) pen.fillText(verdict, WIDTH - MARGIN, 22, room / 2 - MARGIN);
    this.#choose("600 24px", isBad && !words ? BAD : INK, "center");
    const lines = this.#lines(words || verdict, room);
    lines.forEach((line, nth) => pen.fillText(line, WIDTH / 2, (bottom + HEIGHT) / 2 + 30 * nth - 15 * (lines.length - 1), room));
    this.#film.add(pen.getImageData(0, 0, WIDTH, HEIGHT).data, ms);
  }

  bytes() {
    return this.#film.bytes();
  }

  save(name) {
    download(new Blob([this.#film.finish()], { type: "image/gif" }), name);
  }

  #choose(font, fillStyle, textAlign) {
    Object.assign(this.#pen, { font: `${font} ${this.#family}`, fillStyle, textAlign });
  }

  /** Breaks a text that is too long into two lines of about the same length. */
  #lines(text, room) {
    const width = (part) => this.#pen.measureText(part).width;
    if (width(text) <= room) return [text];
    const { index } = [...text.matchAll(WORD)].find((word) => width(text.slice(0, word.index)) >= width(text) / 2) ?? { index: text.length };
    return [text.slice(0, index).trimEnd(), text.slice(index)];
  }
}

export async function camera() {
  const encoder = await import("../faultline-gif.js");
  await Promise.all([encoder.default(), document.fonts.ready]);
  return new Camera(new encoder.Film(WIDTH, HEIGHT));
}
