import { describe, expect, it } from "vitest";
import { isDoubt, nameDoubtfulWarnings } from "../../../src/check/report/strict.js";
import { compile, createLanguageService } from "../../../src/index.js";

/* Text that means something else in Python or in a book. */

const HEAD = `spec Familiar
const N = 4
const Shards = 2
var n: 0..9 = 0
var workers: set of 1..2 = {}
var all: set of 1..2 = {}
var maybe: (set of 1..2)? = {}
var q: seq of 1..2 = []
`;

/** Returns the code that each warning proposes. */
function proposals(declarations: string, library = ""): readonly (string | undefined)[] {
  const { model, diagnostics } = compile(HEAD + declarations, { read: () => `spec Library\n${library}` });
  expect(model, diagnostics[0]?.message).toBeDefined();
  expect(nameDoubtfulWarnings(diagnostics)).toEqual([]);
  return diagnostics.filter(isDoubt).map(({ hint }) => hint?.split("`")[1]);
}

describe("a warning names the right form", () => {
  it.each([
    ["invariant I: workers <= all", "workers subset of all"],
    ["invariant I: workers >= all union {1}", "all union {1} subset of workers"],
    ["invariant I: not workers < all", "(workers subset of all and workers != all)"],
    ["action A { when workers > {} }", "({} subset of workers and workers != {})"],
    ["invariant I: maybe <= 1..2", "maybe subset of 1..2"],
    ["step invariant I: workers <= workers'", "workers subset of workers'"],
    ["assume {1} <= {2}", "{1} subset of {2}"],
    ["def le(a, b) = a <= b  def via(a) = le(a, a)  invariant I: le(1, 2) and via(all) and via({q})", "a subset of b"],
    ["invariant I: n + 1 mod N > 0", "(n + 1) mod N"],
    ["action A { n := n + N - 1 mod N }", "(n + N - 1) mod N"],
    ["def left(i) = i - 1 + N mod N", "(i - 1 + N) mod N"],
    ["const Q = N // 2", "N div 2"],
    ["const Q = N // 3\r\n", "N div 3"],
    ["invariant I: all >= if n > 0 then all else {}", "(if n > 0 then all else {}) subset of all"],
    ["const Q = Shards // 2", "Shards div 2"],
    ["const Q = N // 4", "N div 4"],
    ["const Q = 1 + N // 2", "1 + N div 2"],
    ["const R = {y: 2}  const Q = N // R.y", "N div R.y"],
    ["def part = N // q[1]", "N div q[1]"],
    ["def part = N // max(n, 2)", "N div max(n, 2)"],
    ["const Q = 5 // 2", "5 div 2"],
    ["const Q = N//2 + 1", "N div 2 + 1"],
    ["const Q = (N + 1) // 2", "(N + 1) div 2"],
    ["const Q = N * 2 // 3 + 1  // a quorum", "N * 2 div 3 + 1"],
    ["const Q = N // 2 + 1  # a quorum", "N div 2 + 1"],
    ["const Q = N // Shards", "N div Shards"],
    ["const Q = N // (Shards + 1)", "N div (Shards + 1)"],
    ["type Half = 0..N // 2", "N div 2"],
    ["def middle = len(q) // 2", "len(q) div 2"],
    ["def mean = n // len(q)", "n div len(q)"],
    ["def half(x) = x // 2", "x div 2"],
    ["def share(x, parts) = x // parts", "x div parts"],
    ["invariant I: size(all) > N // 2 and n == 0", "N div 2 and n == 0"],
    ["invariant I: size(all) > N // Shards => n == 0", "N div Shards => n == 0"],
    ["action A { n := n // 2  all := {}\n}", "n div 2  all := {}"],
    ["model m with Shards = N // 2\n{ }", "N div 2"],
  ])("%s", (declarations, right) => {
    expect(proposals(declarations)).toEqual([right]);
  });

  it("in an imported file", () => {
    const library = "const K = 2\ndef share(x) = x // K\ndef le(a, b) = a <= b";
    const uses = 'import "library.steps" as L  invariant I: L.le(all, all) and L.share(n) == 0';
    expect(proposals(uses, library)).toEqual(["x div K", "a subset of b"]);
  });

  it("in an editor, without a quick fix that changes the meaning", () => {
    const [service, uri] = [createLanguageService(), "file:///familiar.steps"];
    service.open(uri, "spec S\nconst N = 4\nconst Q = N // 2\ninvariant I: {N} <= {Q}");
    expect(service.diagnostics(uri).map(({ code }) => code)).toEqual(["W0109", "W0108"]);
    expect(service.codeActions(uri, { start: { line: 0, character: 0 }, end: { line: 9, character: 0 } })).toEqual([]);
  });
});

it.each([
  "invariant I: size(workers) <= size(all) and min(workers, all) == all and (n, all) <= (n, all)",
  "def le(a, b) = a <= b  invariant I: le(n, 2)",
  "const Q = 3 // 2 is too few",
  "invariant I: 1 + n mod N == n + (1 mod N) or (n + 1) mod N == n mod N + 1",
  "const Q = 3 // 5",
  "const Q = N div 2 + 1  // 3",
  "const Q = N - 1 // 4",
  "const Q = N * Shards // 8",
  "const Q = N - Shards // 2",
  "const Q = N // README.md",
  "action A { n := n + 0 // 2\n}",
  "const Q = 3 // 2 or 3",
  "const Q = 3 // Shards",
  "const Q = N // 2 workers",
  "const Q = N // 2 or more",
  "const Q = N // 2 in production",
  "const Q = N // 2-phase",
  "const Q = N // 2..5",
  "const Q = N // 2. step",
  "const Q = N // (2)",
  "const Q = N // 1 + n",
  "const Q = N // workers",
  "const Q = N // size",
  "const Q = N //",
  "const Q = N\n// 2",
  "const Q = {N} // 2",
  "action A { n := n + 1 // n <= N\n}",
  'action A says "{n} // 2" { skip }',
])("no warning: %s", (declarations) => {
  expect(proposals(declarations)).toEqual([]);
});
