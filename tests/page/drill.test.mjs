// A class's exercises: from the projector to a phone's simulator, and back.
import { test } from "node:test";
import { begin, breakTheLock, devices, setLockExercise } from "./classroom.mjs";
import { assertAccessible, expect } from "./harness.mjs";

const sees = (page, text) => page.getByText(text).waitFor();
const follow = (page, name) => page.getByRole("link", { name }).click();

test("a student breaks it while the server is away, the projector plays the run, and then the student fixes it", async (t) => {
  const open = await devices(t);
  let served = await begin();
  t.after(() => served.stop());
  const [trainer, student] = [await open(served.trainer, 1280, 720), await open(served.students, 390, 844)];
  await setLockExercise(trainer);
  await expect(trainer.getByRole("timer")).toHaveText(/^8:/);
  await trainer.getByRole("button", { name: "One minute more" }).click();
  await expect(trainer.getByRole("timer")).toHaveText(/^9:/);
  await follow(student, "Do it in the simulator");
  await sees(trainer, "1 begun · 0 solved");

  await served.stop();
  await breakTheLock(student);
  await sees(student, "Handing in your solution");
  served = await begin(served.port);
  await sees(student, "Your solution counts.");
  await follow(student, "Back to the class");
  await student.locator("p.right", { hasText: "Your solution counts." }).waitFor();

  await sees(trainer, "1 × Solution 1");
  await assertAccessible(trainer, "an exercise");
  await trainer.keyboard.press("ArrowRight");
  await trainer.getByRole("button", { name: "1 × lose “charge #1” worker-a → bank" }).click();
  await sees(trainer, "From the class: lose “charge #1” worker-a → bank");
  await trainer.locator(".headline", { hasText: "charged twice" }).waitFor();
  await trainer.keyboard.press("ArrowRight");
  await trainer.getByRole("heading", { name: "How two-phase commit works" }).waitFor();
  await trainer.keyboard.press("ArrowLeft");
  await sees(trainer, "1 begun · 1 solved");

  await trainer.keyboard.press("g");
  await trainer.locator(".slide-jumps").getByRole("button", { name: "Exercise: fix it" }).click();
  await sees(student, "Exercise: fix it"); // until then, the phone may still link to the first exercise
  await follow(student, "Do it in the simulator");
  await student.getByRole("button", { name: /token from a sequence/ }).click();
  await sees(student, "Your solution counts.");
  await sees(trainer, "1 begun · 1 solved");

  await trainer.keyboard.press("Escape");
  await trainer.getByRole("row", { name: /Exercise: break it lose “charge #1” worker-a → bank 1 100/ }).waitFor();
  await trainer.getByRole("row", { name: /hints taken 1 × / }).waitFor();
  await trainer.getByRole("row", { name: /first picks .*sequence 1 100/ }).waitFor();
  await trainer.getByRole("row", { name: /Exercise: fix it .*token from a sequence.* 1 100/ }).waitFor();
});
