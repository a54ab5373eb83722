// Packs files into one archive. static/drawing.js loads it when somebody saves all of a lesson's slides.
export { zipSync } from "fflate";
