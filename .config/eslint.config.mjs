// The rules for `.ci/lint-scripts`. eslint is installed with the page's tests.
import { createRequire } from "node:module";

const require = createRequire(new URL("../tests/page/", import.meta.url));
const { browser, node, worker } = require("globals");

export default [
  require("@eslint/js").configs.recommended,
  { files: ["static/**", "editor/**", "tools/manual/**", "tools/stand-in.js"], languageOptions: { globals: { ...browser, ...worker } } },
  { ignores: ["static/**", "editor/**", "tools/manual/**", "tools/stand-in.js"], languageOptions: { globals: node } },
  // These hand functions to the browser.
  { files: ["tests/page/**"], languageOptions: { globals: browser } },
];
