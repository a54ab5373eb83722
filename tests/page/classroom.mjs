// The server of a class, and its devices.
import { spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { createInterface } from "node:readline";
import { TIMEOUT, atRest, dist, expect, faultline, launch } from "./harness.mjs";

const saved = mkdtempSync(`${tmpdir()}/faultline-classes-`);
process.on("exit", () => rmSync(saved, { recursive: true, force: true }));

/** Serves a class on this computer only. Returns the trainer's and the students' addresses. */
export async function begin(port = "0", ...options) {
  const child = spawn(faultline, ["serve", "page", "--dir", dist, "--class", "127.0.0.1", "--port", port, ...options], {
    env: { ...process.env, XDG_STATE_HOME: saved },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const exited = new Promise((done) => child.on("exit", done));
  const stop = () => (child.kill("SIGKILL"), exited);
  const links = {};
  for await (const line of createInterface({ input: child.stdout })) {
    const [, name, link] = /^(\w+) +(http\S+)/.exec(line) ?? [];
    links[name] = link;
    if (name === (options.includes("--public-url") ? "direct" : "students")) break;
  }
  const { trainer, students, direct = trainer } = links;
  return { trainer, students, port: new URL(direct).port, stop };
}

/** Makes saving fail on a port, also for root: a folder takes the name of the file's draft. Returns a function that ends this. */
export async function fillDisk(port) {
  const draft = `${saved}/faultline/classes/127.0.0.1-${port}.new`;
  await expect(() => mkdirSync(draft)).toPass({ timeout: TIMEOUT }); // the server may be writing just now
  return () => rmSync(draft, { recursive: true });
}

/** Starts a browser that ends with the test `t`. Returns a function that opens an address on a new device. */
export async function devices(t) {
  const browser = await launch();
  t.after(() => browser.close());
  return async (address, width, height) => {
    const page = await browser.newPage({ locale: "en-US", reducedMotion: "reduce", serviceWorkers: "block", viewport: { width, height } });
    await page.goto(address);
    return page;
  };
}

/** Waits until a phone has drawn what the trainer shows now. Only then can a test say what the phone does not show. */
export async function catchUp(phone, trainer) {
  await atRest(trainer);
  // Each of the trainer's exchanges ends with such a request. The first may have begun before the last change.
  const endsExchange = (answer) => answer.request().method() === "GET" && answer.url().endsWith("/class/now");
  for (let exchange = 0; exchange < 2; exchange++) await trainer.waitForResponse(endsExchange);
  // A phone asks for what comes after the version that it has drawn.
  const isUpToDate = async () => {
    const asked = (await phone.requests()).findLast((request) => request.url().includes("/class/now?"))?.url();
    return asked?.includes(`after=${(await (await fetch(asked.replace(/after=[^&]*/, "after="))).json()).tag}&`);
  };
  await expect.poll(isUpToDate).toBe(true);
}

/** From the invitation, presents the short course at its exercise with a lock in a table. */
export async function setLockExercise(trainer) {
  await trainer.getByRole("button", { name: "Two hours" }).click();
  await trainer.locator(".slide .agenda").getByRole("button", { name: "Exercise: break it" }).click();
  await trainer.getByText("0 begun · 0 solved").waitFor();
}

/** Solves that exercise in the simulator, by its hints. */
export async function breakTheLock(student) {
  const press = (name) => student.getByRole("button", { name }).click();
  for (let hint = 0; hint < 3; hint++) await press("Give me a hint");
  await press("Go to that step");
  await student.locator(".stage-place").getByRole("button", { name: /^Envelope.*worker-a to bank/ }).click();
  await press(/^Lose/);
  await student.locator(".transport").getByRole("button", { name: /end/ }).click();
}

/** From a homework with both exercises on that lock, solves them, and comes back. */
export async function doHomework(student) {
  const follow = (name) => student.getByRole("link", { name }).click();
  await follow(/break it/i);
  await breakTheLock(student);
  await follow("That counts. Back to the homework");
  await follow(/fix it/i);
  await student.getByRole("button", { name: /token from a sequence/ }).click();
  await follow("That counts. Back to the homework");
}

/** Signs a homework, and returns its code. */
export async function codeOf(student, name) {
  await student.getByLabel("Your name").fill(name);
  await student.locator(`a[download$=" ${name}.txt"]`).waitFor();
  return student.getByLabel("Your code").inputValue();
}
