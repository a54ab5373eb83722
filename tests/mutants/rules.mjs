// The rules of `rules.txt`, and a project without one of them.

import { readFileSync } from "node:fs";

/** The lines that begin with a sign, without it. */
const after = (sign, lines) => lines.filter((line) => line[0] === sign).map((line) => line.slice(1)).join("\n");

export const rules = readFileSync(new URL("rules.txt", import.meta.url), "utf8")
  .split(/\n\n+/)
  .slice(1)
  .map((block) => {
    const [title, file, ...lines] = block.trimEnd().split("\n");
    const [was, is, asks, why] = ["-", "+", "=", "?"].map((sign) => after(sign, lines));
    return { name: title.split(":")[0], title, file, was, is, asks: asks.trim(), why: why.trim() };
  });

/** The file's text, in which a question decides whether the rule is there. */
export function asked({ name, file, was, is }, text) {
  const parts = text.split(was);
  if (parts.length !== 2) throw new Error(`${name}: ${file} has its text ${parts.length - 1} times`);
  return parts.join(is.replaceAll("REMOVED", `faultline_kernel::is_removed("${name}")`));
}
