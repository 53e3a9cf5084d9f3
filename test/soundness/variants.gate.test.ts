import { describe, expect, test } from "vitest";
import { check, compile } from "../../src/index.js";
import { specOf } from "../support/outcome.js";
import { refined } from "../support/refinement.js";

const FILES: Readonly<Record<string, string>> = {
  "votes.steps": "spec Votes\ntype Vote = yes | no\ntype Msg = Cast(v: Vote) | Stop",
  "middle.steps": 'spec Middle\nimport "votes.steps" as Q\ntype V = Q.Vote\nconst No = Q.no',
  "counts.steps": 'spec Counts\nimport "votes.steps" as Q\ndef count(S) = size({i for (i, yes) in S})',
  "pairs.steps": "spec Pairs\ndef firsts(S) = {i for (i, yes) in S}",
};

const read = (path: string): string => FILES[path] ?? "";

/** Returns the status of the claim `I`, and the codes of the diagnostics. */
async function verdictOf(declarations: string): Promise<string> {
  const { model, diagnostics } = compile(specOf(declarations), { read });
  const claims = model === undefined ? [] : (await check(model, { engine: "reference" })).claims;
  return [
    ...claims.filter(({ name }) => name === "I").map(({ status }) => status),
    ...diagnostics.map(({ code }) => code),
  ].join();
}

describe.each([
  ["an alias", 'import "votes.steps" as Q\ntype V = Q.Vote\nconst No = Q.no', "write `Q.yes`"],
  ["an import of an import", 'import "middle.steps"', "import `votes.steps`"],
])("a name in a pattern equals a variant behind %s", (_, imports, hint) => {
  const declared = `${imports}\nvar votes: set of (1..2, V) = {(1, No)}`;

  test.each([
    "invariant I: size({i for (i, yes) in votes}) == size(votes)",
    "invariant I: exists {v: yes} in {{v: v} for (_, v) in votes}: true",
    "invariant I: forall (_, v) in votes: match v { yes: true, no: false }",
    "invariant I: let (i, yes) = min(votes): i == 1",
    "action A((i, yes) in votes) { votes := {(i + 1, No)} }",
    "action A { pick (_, yes) in votes { votes := {} } }",
    "action A { match No { yes: { votes := {} } } }",
    "channel c of V max 1  init { send No to c }  action A { receive yes from c  votes := {} }",
    "def ayes(S) = {i for (i, yes) in S}  invariant I: ayes(votes) == {}",
    "def ayes(S) = {i for (i, yes) in S}  invariant I: ayes(votes) == ayes({(1, true)})",
    "def decided(S) = {i for (i, yes) in S} union {i for (i, no) in S}  invariant I: decided(votes) == {1}",
    "def isNo(x) = match x { yes: false, no: true }  invariant I: isNo(No)",
  ])("it is an error in %s", (text) => {
    const { model, diagnostics } = compile(specOf(`${declared}\n${text}`), { read });
    expect(model).toBeUndefined();
    expect(diagnostics.find(({ code }) => code === "E0222")?.hint).toContain(hint);
  });

  test.each([
    ["invariant I: {(i, yes) for (i, yes) in votes} == votes", "holds,W0105"],
    ["invariant I: forall (yes, no) in {(v, v) for (_, v) in votes}: yes != no", "fails,W0105,W0105"],
    ["def seconds(S) = {yes for (_, yes) in S}  invariant I: seconds(votes) == {}", "fails,W0105"],
    ["invariant I: match min(votes) { (_, yes): yes == No }", "holds,W0105"],
    ["invariant I: exists yes in {v for (_, v) in votes}: true", "holds,W0105"],
    ["action A { pick yes in {No} { votes := {} } }  invariant I: votes != {}", "fails,W0105"],
    ["invariant I: exists yes in {v for (_, v) in votes}: yes == No", "holds"],
    ["invariant I: sum(1 for yes in V) == size(votes)", "fails"],
    ["invariant I: exists (yes, _) in votes: yes == 1", "holds"],
    ["invariant I: exists (yes, _) in votes: true", "holds"],
    ["invariant I: exists (_, yess) in votes: true", "holds,W0103"],
    ["invariant I: exists (_, n) in votes: true", "holds"],
    ['import "pairs.steps"  invariant I: firsts(votes) == {1}', "holds"],
  ])("it stays a name in %s: %s", async (text, expected) => {
    expect(await verdictOf(`${declared}\n${text}`)).toBe(expected);
  });
});

test.each([
  ['import "counts.steps"  invariant I: count({(1, true)}) == 0', "E0222"],
  ['import "votes.steps" as Q  var m: Q.Msg = Q.Cast(Q.no)  invariant I: exists Q.Cast(yes) in {m}: true', "E0222"],
  ['import "votes.steps" as Q  var m: Q.Msg = Q.Stop  invariant I: exists (_, Cast) in {(1, m)}: true', "E0222"],
  ['import "votes.steps" as Q  var m: Q.Msg = Q.Cast(Q.no)  invariant I: exists Q.Cast(Q.yes) in {m}: true', "fails"],
  ["type V = yes | no  var v: V = no  invariant I: exists (_, Yes) in {(1, v)}: true", "holds,W0103"],
])("%s: %s", async (text, expected) => expect(await verdictOf(text)).toBe(expected));

test.each([
  ["V", "yes", "no", "holds"],
  ["set of {v: V}", "{}", "{{v: no}}", "holds"],
  ["V -> W", "[_: Stop]", "[yes: Cast(no), no: Stop]", "holds"],
  ["V", "yes", "yes", "fails"],
])("an import of the abstract spec keeps the variants in a local of type %s", async (type, first, second, verdict) => {
  const specWith = (value: string): string => `type V = yes | no\ntype W = Cast(v: V) | Stop
    process P { var v: ${type} = ${first}  go: v := ${value} }`;
  const abstract = specWith(second === first ? "no" : second);
  const text = `spec C\nimport "b.steps" as A\n${specWith(second)}\nrefines B from "b.steps"`;
  expect((await refined(text, `spec B\n${abstract}`)).status).toBe(verdict);
});
