// "Find a way to break it" finds mistakes, from the start of a run and within the bounds that stand here. One or two of
// each arena: tests/engine/explore.rs searches every protocol, by the same engine.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { expect, settle, start } from "./harness.mjs";
import { openForm, sheet } from "./visitor.mjs";

let site;
before(async () => (site = await start()));
after(() => site?.stop());

const ONCE = "an_order_is_charged_once";
const SETTLED = "every_order_is_settled";

/**
 * A protocol: the switch that is its mistake, what else is set for it to show, the law that it breaks,
 * and with how many faults of which kinds (all but those of clocks, where none are named).
 */
const PROTOCOLS = {
  "lock/redis": { mistake: ["fencing", "off"], law: ONCE },
  "lock/redisson": { mistake: ["renews-until", "count-0"], law: SETTLED, faults: 2, kinds: ["drop"] },
  "commit/two-phase": { mistake: ["in-doubt", "decide-alone"], law: "a_transfer_is_atomic" },
  "commit/percolator": {
    mistake: ["reads", "plain"],
    set: [["transfers", "2"], ["funds", "100"], ["payers", "shared-limit"]],
    law: "a_shared_limit_holds",
  },
  "queue/jobs-table": { mistake: ["effect", "outside-transaction"], set: [["top-ups", "1"]], law: "a_top_up_is_credited_once" },
  "agree/raft": { mistake: ["reads", "leader-alone"], law: "a_balance_read_is_current" },
  "cache/cached-decision": { mistake: ["decide-on", "cache"], law: "no_account_is_overdrawn" },
  "checkout/webhooks": { mistake: ["duplicates", "unchecked"], set: [["paid-order", "shipped-again"]], law: "an_order_is_shipped_once" },
};

const still = { reducedMotion: "reduce" };
const lab = (page) => page.locator(".lab");
const KINDS = ["crash", "pause", "cut", "drop", "duplicate", "delay"];

/** Opens a protocol as it is, and sets some of its settings. */
async function choose(page, id, set) {
  const dialog = await sheet(page, "All settings");
  if (id !== "lock/redis") {
    await dialog.getByLabel("Protocol").selectOption(id);
    await page.waitForURL(`**/${id}`);
  }
  await dialog.getByLabel("Protocol").and(page.locator(`:has(option[value="${id}"]:checked)`)).waitFor();
  for (const [name, value] of set) {
    const radio = dialog.locator(`input[type=radio][name="${name}"][value="${value}"]`);
    const field = dialog.locator(`#set-${name}`);
    if (await radio.count()) await radio.check();
    else if (await field.count()) {
      await field.fill(value);
      await field.blur();
    } else assert.equal(name, "fencing", `there is no ${name}`); // the one that not every lock has
  }
  await page.keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });
}

/** Fills the form in, searches, and returns what is said of it. */
async function search(page, open, begin, { law, faults = 1, kinds = KINDS }, outcome) {
  await openForm(page, open);
  await lab(page).getByLabel("The law").selectOption(law);
  // The kinds that are proposed for it come first: they would undo what is filled in before.
  const proposed = law.endsWith("_is_settled") ? "input[name=pause]:not(:checked)" : "input[name=pause]:checked";
  await lab(page).locator(proposed).waitFor();
  await lab(page).getByLabel("Maximum faults").selectOption(String(faults));
  for (const kind of KINDS) await lab(page).locator(`input[name=${kind}]`).setChecked(kinds.includes(kind));
  await lab(page).getByRole("button", { name: begin, exact: true }).click();
  const title = lab(page).getByRole("heading", { name: outcome, level: 2 });
  await title.waitFor();
  return lab(page).locator("[role=status]").innerText();
}

// One for each arena.
const PROVED = {
  lock: ["lock/redis", ONCE],
  commit: ["commit/two-phase", "a_transfer_is_atomic"],
  queue: ["queue/redis-reliable", "a_top_up_is_credited_once"],
  agree: ["agree/raft", "a_balance_read_is_current"],
  cache: ["cache/leases", "the_cache_catches_up"],
  checkout: ["checkout/webhooks", "an_order_is_shipped_once"],
};

/** Every load is a first visit. */
const prepare = (context) =>
  context.addInitScript(() => {
    if (location.protocol === "about:") return; // the blank page between two visits has no storage
    for (const storage of [localStorage, sessionStorage]) storage.clear();
  });

for (const [arena, [proved, law]] of Object.entries(PROVED)) {
  test(`${arena}: mistakes are found, and a cure is proved`, async (t) => {
    const { page, close } = await site.open({ ...still, prepare });
    const afresh = async () => {
      await page.goto("about:blank");
      await page.goto(site.url);
      await settle(page);
    };
    for (const [id, searched] of Object.entries(PROTOCOLS).filter(([id]) => id.startsWith(`${arena}/`))) {
      const { mistake, set = [], ...bounds } = searched;
      await t.test(id, async () => {
        await afresh();
        await choose(page, id, [...set, ...(mistake ? [mistake] : [])]);
        const clock = await page.locator(".clock").textContent();
        const found = await search(page, "Find a way to break it", "Start the search", bounds, "It breaks");
        assert.match(found, /breaks with (no fault|\d)/);
        await page.locator(".laws li.broken").first().waitFor();
        await page.getByRole("button", { name: "Undo" }).click();
        await expect(page.locator(".clock")).toHaveText(clock);
      });
    }
    await t.test(`${proved} is proved`, async () => {
      await afresh();
      await choose(page, proved, [["fencing", "on"]]); // the page opens without
      const said = await search(page, "Find a way to break it", "Start the search", { law }, "It holds");
      assert.match(said, /” holds under 1 fault/);
    });
    await close();
  });
}

test("two-phase commit is safe, its headline names the blocking, and a row opens that run", async () => {
  const { page, close } = await site.open({ ...still, prepare });
  await choose(page, "commit/two-phase", []);
  await page.getByRole("button", { name: "Find a way to break it" }).first().click();
  await lab(page).getByRole("heading", { name: "It holds, but it can block" }).waitFor();
  await lab(page).getByText("The money is safe under 1 fault, but 1 crash of the coordinator blocks the transfer.").waitFor();
  await lab(page).getByRole("button", { name: /^blocked/ }).click();
  await page.locator(".laws li.broken", { hasText: "Every transfer is settled" }).waitFor();
  await close();
});

test("a bank that books without end still gets an answer, which says what is undecided", async () => {
  const { page, close } = await site.open({ ...still, prepare });
  await choose(page, "commit/tcc", [["confirm", "not-idempotent"]]);
  await page.getByRole("button", { name: "Find a way to break it" }).first().click();
  await lab(page).getByRole("heading", { name: "It breaks" }).waitFor();
  await lab(page).locator("summary").click();
  await lab(page).getByText("The undecided ones may break, too").waitFor();
  await expect(lab(page).getByText("undecided", { exact: true })).toHaveCount(2);
  await close();
});

test("random runs find what takes two crashes of Redis, and prove nothing of two-phase commit", async () => {
  for (const [id, outcome, said] of [
    ["lock/redis", "It breaks", /^Not safe: random run \d+ breaks/],
    ["commit/two-phase", "No random run broke a safety law", /^No breach of “.+” found in 20,000 runs\. That is no proof/],
  ]) {
    const { page, close } = await site.open({ ...still, prepare });
    await choose(page, id, [["fencing", "on"]]);
    await openForm(page, "Find a way to break it");
    await lab(page).getByRole("button", { name: "Try random runs" }).click();
    await lab(page).getByRole("heading", { name: outcome, level: 2 }).waitFor();
    await lab(page).getByText(said).waitFor();
    await close();
  }
});
