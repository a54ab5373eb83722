// Lighthouse on the built page, as a laptop and as a phone with a slow network. Each time a first
// visit: in a profile of its own, for Lighthouse leaves alone what a page has stored.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { launch } from "chrome-launcher";
import lighthouse, { defaultConfig, desktopConfig } from "lighthouse";
import { chromiumArgs, chromiumPath, serve } from "./harness.mjs";

const ATTEMPTS = 6; // a busy machine can make the page look slow, never fast
const LEAST = { accessibility: 1, "best-practices": 1, performance: 0.95 };

// The phone is simulated by slowing down this machine, four times if it is as fast as Lighthouse
// expects. Its documentation, "Calibrating the CPU slowdown", has a slower one slowed down less, so that
// it is still that phone which is simulated.
const EXPECTED_INDEX = 1500;

let server;
before(async () => (server = await serve()));
after(() => server?.stop());

async function firstVisit(config, slowdown) {
  const profile = mkdtempSync(join(tmpdir(), "faultline-profile-"));
  const chrome = await launch({ chromePath: chromiumPath, chromeFlags: chromiumArgs, userDataDir: profile });
  try {
    const throttling = { ...config.settings?.throttling, ...slowdown };
    const flags = { port: chrome.port, onlyCategories: Object.keys(LEAST), logLevel: "error" };
    const { lhr } = await lighthouse(server.url, flags, { ...config, settings: { ...config.settings, throttling } });
    return lhr;
  } finally {
    chrome.kill();
    rmSync(profile, { recursive: true, force: true });
  }
}

for (const [machine, config] of [
  ["laptop", desktopConfig],
  ["phone", defaultConfig],
]) {
  test(`Lighthouse, ${machine}`, async () => {
    let short, slowdown;
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const lhr = await firstVisit(config, slowdown);
      if (lhr.runtimeError) {
        console.log(`${machine}: ${lhr.runtimeError.message}`); // of Lighthouse, which asks to be run again
        continue;
      }
      const scores = Object.entries(lhr.categories).map(([name, { score }]) => [name, score]);
      const ms = (audit) => `${Math.round(lhr.audits[audit].numericValue)} ms`;
      const index = lhr.environment.benchmarkIndex;
      const times = lhr.configSettings.throttling.cpuSlowdownMultiplier;
      console.log(
        `${machine}: ${scores.map(([name, score]) => `${name} ${Math.round(score * 100)}`).join(", ")}; ` +
          `first paint ${ms("first-contentful-paint")}, largest ${ms("largest-contentful-paint")}, ` +
          `blocked ${ms("total-blocking-time")}, shifted ${lhr.audits["cumulative-layout-shift"].numericValue.toFixed(3)}; ` +
          `this machine: index ${Math.round(index)}, slowed down ${times.toFixed(1)} times`,
      );
      short = scores.filter(([name, score]) => !(score >= LEAST[name])).map(([name]) => ({
        name,
        because: lhr.categories[name].auditRefs
          .filter(({ id, weight }) => weight > 0 && lhr.audits[id].score !== null && lhr.audits[id].score < 1)
          .map(({ id }) => `${id}: ${lhr.audits[id].displayValue ?? lhr.audits[id].title}`),
      }));
      if (short.every(({ name }) => name !== "performance")) break;
      if (times > 1 && index < EXPECTED_INDEX) {
        slowdown = { cpuSlowdownMultiplier: Math.max(1, (4 * index) / EXPECTED_INDEX) };
      }
    }
    assert.deepEqual(short, []);
  });
}
