// All machines, side by side: the table shares the window with the picture.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { assertAccessible, expect, saved, start } from "./harness.mjs";
import { runScript, tool } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const SCREENS = [{ width: 1440, height: 900 }, { width: 1366, height: 650 }, { width: 390, height: 664, touch: true }];
const open = (how) => site.open({ reducedMotion: "reduce", first: true, ...how });

async function assertBothInSight(page) {
  const [stage, controls, table] = await Promise.all([".stage-place", ".transport", ".machines"].map((part) => page.locator(part).boundingBox()));
  assert.ok(stage.y >= 0 && stage.height >= 200, `the stage is at ${stage.y}, and ${stage.height} px high`);
  assert.ok(stage.y + stage.height <= controls.y + 1 && controls.y + controls.height <= table.y + 1, "the controls are between the two");
  assert.ok(table.height >= 140 && table.y + table.height <= page.viewportSize().height + 1, `the table is at ${table.y}, and ${table.height} px high`);
}

for (const screen of SCREENS) {
  for (const path of ["#playground/commit/two-phase", "#learn/committed-almost/damage"]) {
    test(`at ${screen.width} px, ${path} has the picture, the controls and the table in sight`, async () => {
      const { page, close } = await open({ ...screen, path });
      await tool(page, "Machines");
      await assertBothInSight(page);
      await assertAccessible(page);
      await close();
    });
  }
}

test("a long log unfolds, a timer fires, and the table is back after a reload", async () => {
  const { page, close } = await open();
  await runScript(page, `run agree/raft\nplay 100ms\n${"submit deposit at replica-a\nplay 50ms\n".repeat(8)}crash replica-c`);
  await page.locator("main.page").waitFor();
  await page.keyboard.press("End");
  await tool(page, "Machines");
  await expect(page.getByRole("columnheader", { name: "replica-c crashed" })).toBeVisible();
  const disk = page.locator(".machines .disk td").first();
  await expect(disk).not.toContainText("entry 2");
  await disk.getByRole("button", { name: "6 more" }).click();
  await expect(disk).toContainText("entry 2");
  await page.getByRole("button", { name: "Fire now: replica-a, heartbeat" }).click();
  await expect(page.locator(".rule")).toContainText("send_heartbeats");
  await saved(page);
  await page.reload();
  await expect(page.locator(".machines")).toContainText("nextIndex");
  await close();
});
