import { describe, expect, it } from "vitest";
import { fencesOf, filesOf } from "../../scripts/manual/blocks.mjs";
import { check, compile } from "../../src/index.js";
import { projectFiles } from "../support/files.js";
import { textOf } from "../support/models.js";
import { useSmallBatches } from "../support/small-batches.js";

useSmallBatches();

const page = textOf("docs/recipes.md");

/** Returns the specs that a text shows whole, and those that it quotes or links to. */
function specsOf(text: string): { name: string; text: string }[] {
  const quoted = text.match(/(?<=specs\/recipes\/)\w+\.steps/g) ?? [];
  return [...filesOf(text), ...quoted.map((name) => ({ name, text: textOf(`specs/recipes/${name}`) }))];
}

const recipes = new Map(specsOf(page).map(({ name, text }) => [name.replace(".steps", ""), text]));

/** Matches a spec that expects a claim to fail, or has a `reachable`. Other tests run the models. */
const CAN_FAIL = /^reachable |^model .*\{[^}]*\bfails /m;

function edited(recipe: string, right: string, wrong: string): string {
  const parts = recipes.get(recipe)?.split(right) ?? [];
  expect(parts).toHaveLength(2);
  return parts.join(wrong);
}

async function claimsOf(text: string, name?: string) {
  const { model, diagnostics } = compile(text, { model: name });
  if (model === undefined) throw new Error(diagnostics[0]?.message);
  return (await check(model)).claims;
}

async function statusOf(text: string, model: string, claim: string) {
  return (await claimsOf(text, model)).find(({ name }) => name === claim)?.status;
}

const BUGS: [recipe: string, model: string, claim: string, right: string, wrong: string][] = [
  ["payment", "together", "RetryAnswered", "if recorded { goto reply }", "if recorded { goto idle }"],
  ["payment", "together", "Charged", "charges := charges + 1", "skip"],
  ["payment", "together", "RetryAnswered", "tries < 2", "tries < 1"],
  ["payment", "together", "Charged", "{ goto reply }", "{ goto reply }  recorded := true"],
  ["transaction", "serializable", "OffCall", "let isCurrent =", "let isCurrent = not Serializable and"],
  ["bucket", "two", "Burst", "when available > 0", "when available > 1"],
  ["retries", "careful", "Durable", "return false", "return true"],
  ["disk", "ordered", "Durable", "fsync()\n  reply", "\n  reply"],
  ["transaction", "serializable", "SomeoneOnCall", "version + 1", "version"],
  ["handlers", "careful", "NoLeak", "finish: free += 1", "finish: if r in answered { free += 1 }"],
  ["cancel", "careful", "NoLeak", "if not CleansUp", "if CleansUp"],
  ["versions", "careful", "NoLostUpdate", "version: seen.version + 1", "version: seen.version"],
  ["controller", "fixed_names", "Settles", "pods -= {name}\n  send pods to watch", "pods -= {name}"],
  ["cache_aside", "versioned", "Fresh", "deletedAt := version", "deletedAt := replica"],
  ["cache_aside", "plain", "Fresh", "seen := replica", "seen := primary"],
  ["handshake", "two", "InStep", "when forall m in wire: m.sender != s", "skip"],
  ["handshake", "two", "Released", "forall m in wire: m.sender != s", "wire == []"],
  ["bucket", "two", "Limited", "available - 1", "available"],
  ["resend", "lossy", "Arrives", "fair action Send", "action Send"],
  ["resend", "lossy", "Arrives", "fair lossy", "lossy"],
  ["lock", "two", "Counted", "write: count", "mutexUnlock(lock, t)  mutexLock(lock, t)\n  write: count"],
  ["increment", "x86", "Counted", "{ goto read }", "{ skip }"],
  ["condition", "with_while", "Joined", "if not Rechecks", "if Rechecks"],
  ["sum", "two", "Conserved", "balance[a] for a in 1..2", "range(balance)"],
  ["reachability", "three", "AllOnCycle", "closure(S union successors(S))", "S union successors(S)"],
  ["history", "two", "InsideEntered", "append(entered, p)", "[p] ++ entered"],
  ["bag", "three", "Conserved", "net[m] == 1", "net[m] >= 1"],
  ["string_keys", "six", "Listed", "a[k] < b[k]", "a[k] > b[k]"],
];

describe("the recipes", () => {
  it("each have a spec with a `reachable` or a broken model, and a planted bug", () => {
    for (const section of page.split(/^## /m).slice(1, -1)) {
      const specs = specsOf(section);
      expect(specs, section).not.toEqual([]);
      for (const { text } of specs) expect(text).toMatch(CAN_FAIL);
    }
    expect(new Set(BUGS.map(([recipe]) => recipe))).toEqual(new Set(recipes.keys()));
  });

  it("check each `reachable`, and leave the deadlock check on", () => {
    for (const text of recipes.values()) {
      for (const name of text.match(/(?<=^reachable )\w+/gm) ?? []) expect(text).toMatch(RegExp(`holds .*${name}`));
      expect(text).not.toContain("done when true");
    }
  });

  it.each(BUGS)("%s, model %s: %s fails if `%s` becomes `%s`", async (recipe, model, claim, right, wrong) => {
    expect(await statusOf(edited(recipe, right, wrong), model, claim)).toBe("fails");
  });

  it("show a leak after a cancellation as a deadlock, which needs the guard of `Cancel`", async () => {
    const deadlockOf = (text: string) => statusOf(`${text}model m with CleansUp = false { }`, "m", "deadlock");
    const withoutClaims = (text = "") => text.replace(/^(invariant|model) .*\n?/gm, "");
    expect(await deadlockOf(withoutClaims(recipes.get("cancel")))).toBe("fails");
    expect(await deadlockOf(withoutClaims(edited("cancel", "when r not in cancelled", "")))).toBe("holds");
  });

  it("do not stop the system to bound its history", async () => {
    const text = `${edited("history", "action Leave", "fair action Leave")}
      property Quiet: inside != none ~> always inside == none
      model quiet { holds Quiet }`;
    expect(await statusOf(text, "quiet", "Quiet")).toBe("undecided");
  });
});

describe("a chapter", () => {
  const chapters = projectFiles().filter((path) => /^docs\/(tutorial|algorithms)\/(?!README).*\.md$/.test(path));

  it.each(chapters)("%s has a `reachable`, or a broken variant that a claim catches", async (path) => {
    const chapter = textOf(path);
    const quoted = fencesOf(chapter).filter(({ language, rest }) => language === "steps" && rest.includes("/"));
    const drawn = chapter.match(/(?<=<!-- everystep check )\S+\/\S+/g) ?? [];
    if ([...quoted.map(({ rest }) => rest), ...drawn].some((spec) => CAN_FAIL.test(textOf(spec)))) return;
    for (const { text } of filesOf(chapter).filter(({ name }) => name.endsWith(".steps")))
      if ((await claimsOf(text)).some(({ status }) => status === "fails")) return;
    expect.fail("no spec of this chapter can fail");
  });
});

describe("the section on bounds", () => {
  const election = (timeout: string, restart = "votes := 0") => `spec Election
    var term: int = 0
    var votes: 0..2 = 0
    fair action Vote { when votes < 2  votes += 1 }
    action Timeout { when votes < 2  let old = term  ${timeout}  ${restart} }
    constraint Small: term <= 3
    done when votes == 2
    property Elected: eventually votes == 2
    model m { holds Elected }`;
  const stopped = "term := min(term + 1, 3)";

  it.each([
    ["a constraint leaves a livelock undecided", election("term += 1"), "undecided"],
    ["a guard hides it", election("when term < 3  term += 1"), "holds"],
    ["a stopped counter shows it", election(stopped), "fails"],
    ["a stopped counter hides it if a step compares it", election(stopped, "if term != old { votes := 0 }"), "holds"],
  ])("is right that %s", async (_, text, status) => {
    expect(textOf("docs/large-models.md")).toContain(stopped);
    expect(await statusOf(text, "m", "Elected")).toBe(status);
  });
});
