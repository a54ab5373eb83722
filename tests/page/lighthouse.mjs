// Lighthouse on the built page. Each run is a first visit in a profile of its own, for Lighthouse leaves alone what a page has stored.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { launch } from "chrome-launcher";
import lighthouse, { defaultConfig, desktopConfig } from "lighthouse";
import { chromiumArgs, chromiumPath } from "./harness.mjs";

/** Lighthouse's own throttling: the phone has a slow network, and a processor that is four times slower than this one. */
export const machines = { laptop: desktopConfig, phone: defaultConfig };

/** Returns the report on a first visit. `only` chooses its categories and audits. */
export async function audit(url, machine, only) {
  const profile = mkdtempSync(join(tmpdir(), "faultline-profile-"));
  const chrome = await launch({ chromePath: chromiumPath, chromeFlags: chromiumArgs, userDataDir: profile });
  try {
    const { lhr } = await lighthouse(url, { port: chrome.port, logLevel: "error", ...only }, machines[machine]);
    if (lhr.runtimeError) throw new Error(lhr.runtimeError.message);
    return lhr;
  } finally {
    chrome.kill();
    rmSync(profile, { recursive: true, force: true, maxRetries: 10 });
  }
}
