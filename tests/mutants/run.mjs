// Removes the rules of `rules.txt` one at a time, and asks a search to notice it. All are in one program, each behind a
// question, so that it is built once.

import { spawnSync } from "node:child_process";
import { appendFileSync, cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { asked, rules } from "./rules.mjs";

const COPY = "target/mutants/project";
const PARTS = ["Cargo.toml", "Cargo.lock", "Trunk.toml", "benches", "build.rs", "crates", "index.html", "rust-toolchain.toml", "src", "static", "tests"];

const QUESTION = `
/// Whether the rule of this name is gone.
pub fn is_removed(name: &str) -> bool {
    static REMOVED: std::sync::OnceLock<String> = std::sync::OnceLock::new();
    REMOVED.get_or_init(|| std::env::var("REMOVED").unwrap_or_default()) == name
}
`;

const ours = (path) => !path.includes("node_modules");
for (const part of PARTS) cpSync(part, join(COPY, part), { recursive: true, preserveTimestamps: true, filter: ours });
appendFileSync(join(COPY, "crates/kernel/src/lib.rs"), QUESTION);
for (const rule of rules) {
  const file = join(COPY, rule.file);
  writeFileSync(file, asked(rule, readFileSync(file, "utf8")));
}

const fast = { CARGO_PROFILE_RELEASE_CODEGEN_UNITS: "16" };
const build = ["build", "--quiet", "--release", "--bin", "faultline", "--target-dir", "../build"];
const built = spawnSync("cargo", build, { cwd: COPY, env: { ...process.env, ...fast }, stdio: "inherit" });
if (built.status !== 0) process.exit(2);

const explore = (asks, removed) => {
  const env = { ...process.env, REMOVED: removed };
  const search = spawnSync("target/mutants/build/release/faultline", ["explore", ...asks.split(" ")], { env });
  return { 0: "holds", 1: "breaks" }[search.status] ?? "no answer";
};

for (const { name, title, asks } of rules.filter((rule) => rule.asks)) {
  const [whole, removed] = [explore(asks, ""), explore(asks, name)];
  const isNoticed = whole === "holds" && removed === "breaks";
  if (!isNoticed) process.exitCode = 1;
  console.log(`${isNoticed ? "noticed" : `NOT NOTICED (${whole}, then ${removed})`}  ${title}`);
}
