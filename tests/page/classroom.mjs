// The server of a class that votes.
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { dist, faultline } from "./harness.mjs";

/** Serves a class on this computer only. Returns the trainer's and the students' addresses. */
export async function begin(port = "0") {
  const child = spawn(faultline, ["serve", "page", "--dir", dist, "--class", "127.0.0.1", "--port", port], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const stop = () => new Promise((done) => (child.on("exit", done), child.kill()));
  const found = [];
  for await (const line of createInterface({ input: child.stdout })) {
    found.push(/http:\S+/.exec(line)[0]);
    if (found.length === 2) break;
  }
  const [trainer, students] = found;
  return { trainer, students, port: new URL(trainer).port, stop };
}
