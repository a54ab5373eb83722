// Measures See as: how soon the worker has the runs that look alike, for each protocol under its classic fault.
import { spawnSync } from "node:child_process";
import { faultline } from "./harness.mjs";

const BUDGET_MS = 500;

const output = (args, input) => spawnSync(faultline, args, { input, encoding: "utf8", maxBuffer: 1 << 28 }).stdout;

/** Plays a protocol's classic fault. Picks the first time-out after it, or else the last step, and that step's machine. */
function classicQuestion(protocol) {
  const spots = output(["weak-spots", protocol, "--json", "--no-fixes"]);
  // A protocol that runs the user's program has no run without one.
  if (!spots) return null;
  const [{ windows }] = JSON.parse(spots).maps;
  const script = windows.find((window) => window.script)?.script;
  if (!script) return null;
  const { steps } = JSON.parse(output(["run", "-", "--json"], script));
  const fault = steps.findIndex((step) => step.by === "hand");
  const step = steps.slice(fault + 1).find((later) => later.fired) ?? steps.findLast((any) => any.node);
  return { run: { title: "", script, step: step.step }, node: step.node };
}

/** Asks a worker of its own each question in turn, and returns the time until each first answer. */
async function timeAnswers(questions) {
  const worker = new Worker("static/lab.js");
  const times = [];
  for (const [number, question] of [questions[0], ...questions].entries()) {
    const language = { needs_python: /python/.test(question.run.script), needs_sql: /^run wallet/.test(question.run.script) };
    const began = performance.now();
    let first;
    worker.postMessage(JSON.stringify({ topic: "alike", number: number + 1, lang: "en", ...language, ...question }));
    await new Promise((done) => {
      worker.onmessage = ({ data }) => {
        first ??= performance.now() - began;
        if (JSON.parse(data).is_done) done();
      };
    });
    times.push(first);
  }
  // The first answer has waited for the worker to load.
  return times.slice(1);
}

export async function alikeRuns(site, { row, at }) {
  const protocols = output(["list"]).match(/^[a-z]+\/[\w-]+/gm);
  const asked = protocols.map((protocol) => [protocol, classicQuestion(protocol)]).filter(([, question]) => question);
  const { page, close } = await site.open({ first: true });
  const times = await page.evaluate(timeAnswers, asked.map(([, question]) => question));
  await close();
  const slow = asked.flatMap(([protocol], nth) => (times[nth] > BUDGET_MS ? [`${protocol} ${times[nth].toFixed(0)} ms`] : []));
  row(`See as, in ${times.length} protocols`, times);
  console.log(`nine in ten within ${at(0.9, times).toFixed(0)} ms (budget ${BUDGET_MS} ms); slower: ${slow.join(", ") || "none"}`);
}
