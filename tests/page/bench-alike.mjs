// Measures See as: how soon the worker has the runs that look alike, at the end of a damaged run of each protocol.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { breakingScripts } from "./bench-why.mjs";
import { faultline } from "./harness.mjs";

const BUDGET_MS = 500;

/** Lists a question for each machine of a script's run. */
function questions(text) {
  // A suggestion of the Playground has no moves, and a wallet's no requests either. A blocked run is never quiet.
  const requests = /submit /.test(text) || !/^run wallet/m.test(text) ? "" : "at 0s submit payment 1\nat 0s submit payment 2\n";
  const script = /^play /m.test(text) ? text : text.replace(/^expect /m, `${requests}play 60s\nexpect `);
  const { steps } = JSON.parse(spawnSync(faultline, ["run", "-", "--json"], { input: script, encoding: "utf8", maxBuffer: 1 << 28 }).stdout);
  const nodes = new Set(steps.flatMap((step) => step.node ?? []));
  return [...nodes].map((node) => ({ run: { title: "", script, step: steps.length }, node }));
}

/** Asks a worker of its own each question in turn. Returns the time until each first answer, and whether it has tried runs. */
async function timeAnswers(protocols) {
  const worker = new Worker("static/lab.js");
  let number = 0;
  const ask = (question) =>
    new Promise((done) => {
      const language = { needs_python: /^run \S+python/m.test(question.run.script), needs_sql: /^run wallet\/sql/m.test(question.run.script) };
      const began = performance.now();
      let ms;
      worker.onmessage = ({ data }) => {
        // An idle worker sends the number of requests that it has had.
        if (typeof data !== "string") return;
        ms ??= performance.now() - began;
        const { is_done, tried } = JSON.parse(data);
        if (is_done) done({ ms, hasTried: tried !== "" });
      };
      worker.postMessage(JSON.stringify({ topic: "alike", number: ++number, lang: "en", ...language, ...question }));
    });
  // The first answer waits for the worker to load.
  await ask(protocols[0][0]);
  const answers = [];
  for (const questions of protocols) {
    answers.push([]);
    for (const question of questions) answers.at(-1).push(await ask(question));
  }
  return answers;
}

export async function alikeRuns(site, { row, at }) {
  const scripts = breakingScripts();
  const protocols = [...scripts.keys()];
  const { page, close } = await site.open({ first: true });
  const answers = await page.evaluate(timeAnswers, [...scripts.values()].map(questions));
  await close();
  assert.deepEqual(protocols.filter((_, nth) => !answers[nth].some((answer) => answer.hasTried)), [], "nothing was searched");
  const times = answers.map((ofProtocol) => Math.max(...ofProtocol.map((answer) => answer.ms)));
  const slow = protocols.flatMap((protocol, nth) => (times[nth] > BUDGET_MS ? [`${protocol} ${times[nth].toFixed(0)} ms`] : []));
  row(`See as, the slowest machine of ${times.length} protocols`, times);
  console.log(`nine in ten within ${at(0.9, times).toFixed(0)} ms (budget ${BUDGET_MS} ms); slower: ${slow.join(", ") || "none"}`);
}
