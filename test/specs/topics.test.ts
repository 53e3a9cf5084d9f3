import { expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import { check, compile } from "../../src/index.js";
import { textOf as wordsOf } from "../../src/tools/stepping/causality/participant-labels.js";
import { textOf } from "../support/models.js";

const exampleOf = (name: string): string => textOf(`examples/${name}.steps`);

/** Checks every claim with the constants of a model, also those that the model does not name. */
async function failuresOf(text: string, name?: string) {
  const { model, diagnostics } = compile(text.replaceAll(/\{\s*fails \w+\s*\}/g, "{ }"), { model: name });
  // With a seed, the check also seeks rising loops.
  const options = { continue: true, seed: 1 };
  const { claims, faults } = await check(model ?? expect.unreachable(diagnostics[0]?.message), options);
  expect(faults).toEqual([]);
  return claims.filter(({ status }) => status !== "holds");
}

/** Expects that exactly one claim fails. Returns the sentences of its trace, and what its last state shows. */
async function storyOf(example: string, model: string, claim: string) {
  // Only the partial cut has a constraint, beyond which its terms rise.
  const failures = (await failuresOf(exampleOf(example), model)).filter(({ status }) => status !== "holds within");
  expect(failures.map(({ name }) => name)).toEqual([claim]);
  const { states, loop } = present(failures[0]?.trace);
  const shown = Object.fromEntries(present(states.at(-1)).shows.map((line) => [line.name, wordsOf(line)]));
  return { sentences: states.slice(1).map(({ step }) => step?.says), shown, loop };
}

it.each([
  ["cap", "connected"],
  ["ties", "paper"],
  ["announcements", "updated"],
  ["announcements", "all_speak"],
  ["partial_cut", "pre_vote"],
  ["partial_cut", "connected"],
])("%s holds in model %s", async (example, model) => {
  expect(await failuresOf(exampleOf(example), model)).toEqual([]);
});

it("reads an old value across the cut, after the write has finished", async () => {
  const { sentences } = await storyOf("cap", "answers", "Consistent");
  expect(sentences).toEqual([
    "Constantinople begins to write the new value",
    "the road is cut",
    "Constantinople answers alone: “written”",
    "a read in Syracuse returns the old value",
  ]);
});

it("lets a write wait for ever at the cut", async () => {
  const { sentences, shown } = await storyOf("cap", "waits", "Available");
  expect(sentences).toEqual(["Constantinople begins to write the new value", "the road is cut"]);
  expect(shown["request(Constantinople)"]).toBe("write waiting");
});

it("gives one timestamp to two concurrent events", async () => {
  const { sentences, shown } = await storyOf("ties", "no_names", "TotalOrder");
  expect(sentences.at(-1)).toBe("John reads at 9: a tie, and neither is first");
  expect(shown).toMatchObject({
    "clock(Anna)": "time 9",
    "clock(John)": "time 9",
    "counts(Anna)": "vector (2, 0)",
    "counts(John)": "vector (1, 1)",
    "both(John)": "concurrent",
  });
});

it("gives an earlier timestamp to an event that is no cause", async () => {
  const { sentences, shown } = await storyOf("ties", "no_vectors", "TellsCauses");
  expect(sentences).toEqual(["Anna writes to John at time 8", "John writes to Anna at time 5"]);
  expect(shown["both(John)"]).toBe("concurrent");
});

it("lets the old announcement win everywhere if the clock is not updated", async () => {
  const { sentences, shown } = await storyOf("announcements", "lost_update", "NewestWins");
  expect(sentences.slice(0, 3)).toEqual([
    "Anna announces “I am on duty” at 8",
    "John hears Anna, but the clock lags",
    "John announces “I take over” at 5",
  ]);
  for (const member of ["Anna", "John", "Zoe"]) expect(shown[`duty(${member})`]).toBe("on duty: Anna");
});

it("lets two servers depose each other in a loop", async () => {
  const { sentences, loop } = await storyOf("partial_cut", "cut", "Settles");
  // Concurrent steps can come in either order.
  expect([...sentences.slice(present(loop).start), loop?.back?.says].sort()).toEqual([
    "East hears no leader, and stands for election",
    "East is deposed by West’s term",
    "East wins the election",
    "Middle votes for East",
    "Middle votes for West",
    "West hears no leader, and stands for election",
    "West is deposed by East’s term",
    "West wins the election",
  ]);
  expect(loop?.rising?.rises).toMatchObject([{ variables: expect.arrayContaining(["term"]), by: 2 }]);
});

it.each(["pre_vote", "connected", "cut"])("no message is more than a term ahead in model %s", async (model) => {
  const counted = exampleOf("partial_cut")
    .replace(/^property Settles.*$/m, "")
    .concat("invariant Near: forall s in Server: forall m in inbox[s]: m.term - term[s] in {0, 1}");
  const failures = await failuresOf(counted, model);
  expect(failures.filter(({ status }) => status === "fails")).toEqual([]);
});

it.each([
  ["cap", "copy[p] := v", "skip", "Consistent"],
  ["cap", "receive Ack from post[p]", "skip", "Consistent"],
  ["cap", "send Ack to post[Constantinople]", "skip", "Available"],
  ["ties", "C[p] := max(C[p], m.time)", "skip", "CauseFirst"],
  ["ties", "max(V[p][q], vector[m.event][q])", "V[p][q]", "TellsCauses"],
  ["ties", "V[p][p] += 1", "skip", "TellsCauses"],
  ["announcements", "clock[m] += 1", "skip", "NewestWins"],
  ["announcements", "rank(board[m]) < rank(n)", "true", "Agreement"],
  ["partial_cut", "exists t in peers(s): not hearsLeader(t)", "true", "Settles"],
  ["partial_cut", "Tell(s, Vote(m.for, m.term))", "skip", "Settles"],
])("%s, with `%s` changed to `%s`, fails %s", async (example, right, wrong, claim) => {
  const model = example === "announcements" ? "all_speak" : undefined;
  const failures = await failuresOf(exampleOf(example).replace(right, wrong), model);
  expect(failures.filter(({ status }) => status === "fails").map(({ name }) => name)).toContain(claim);
});
