import { describe, expect, it } from "vitest";
import { textOf } from "../../../test/support/models.js";
import { chromium, expectText, expectVerdict, openBrowser } from "../open-browser.js";
import { allLinks } from "./links.js";

const PAGE = "docs/algorithms/arc.md";

/** For each link to a right model: words of its caption, and the sentence of the step at which it opens. */
const STORIES: Record<string, readonly [caption: string, last: string]> = {
  "examples/byzantine.steps?run=outvoted&scene": ["Michael lies to Zoe", "John hears from Michael"],
  "examples/seven_generals.steps?run=two_traitors&scene=table": ["both lie", "the reports on general 6"],
  "examples/seven_generals.steps?run=same_lies&scene=table": ["outvote two lies", "the reports on general 2"],
  "examples/faulty_bus.steps?run=outvoted&scene": ["all four use high", "computer 4 tells the others"],
  "examples/cap.steps": ["The road is open", "returns the new value"],
  "examples/partial_cut.steps": ["East never stands", "East hears of West’s election"],
  "examples/dijkstra.steps?run=one_turns_back&state=12": ["only P(2) enters", "P(1) sees a flag, and turns back"],
  "examples/bakery.steps?run=tie&state=6": ["P(1) wins the tie", "P(2) waits because choosing[1] is true"],
  "examples/clocks.steps?run=catching_up&diagram": ["P(2) is behind", "receives at time 11"],
  "examples/ties.steps": ["Their names decide", "By name, Anna is first"],
  "examples/announcements.steps?run=john_takes_over&scene": ["everybody keeps it", "Zoe hears that John is on duty"],
  "examples/rumour.steps?run=everybody_hears&scene": ["all five hear it", "Harald hears it for the first time"],
};

/** What the page has to show beside some failures. */
const EXPLANATIONS: Record<string, RegExp> = {
  "specs/rounds_as_told.steps?model=seven_false_commander&scene=table": /red: false.*a tie means retreat/,
  "examples/partial_cut.steps?model=collisions&scene": /All three stand in the same term/,
};

const BAKERY_PROOF = "specs/proofs/bakery_invariant.steps?proof&every=N,MaxTicket";
const PROOFS: Record<string, RegExp> = {
  [BAKERY_PROOF]: /^Proved for every N/,
  [`${BAKERY_PROOF}&without=Doorway`]: /^True .* but not inductive$/,
};

describe.skipIf(chromium === undefined)("a link of the course", () => {
  const opened = openBrowser("/");
  const targets = new Set(allLinks().flatMap(({ page, target }) => (page === PAGE ? [target] : [])));
  const rows = textOf("explorer/test/verdicts/links.tsv").split(/\r?\n/);
  const failures = new Map(rows.map((row) => row.split("\t")).map(([, , target, claim]) => [target, claim]));

  it("exists for each story", () => {
    expect(Object.keys({ ...STORIES, ...EXPLANATIONS }).filter((target) => !targets.has(target))).toEqual([]);
  });

  it.each([...targets])("shows its goal, proof, failure or story: %s", async (target) => {
    const page = await opened.open(`#${target}`, { viewport: { width: 960, height: 540 } });
    if (target.endsWith("&play")) return expectText(page, ".game-bar .goal").toContain(failures.get(target));
    const proof = PROOFS[target];
    if (proof !== undefined) return expectVerdict(page).toMatch(proof);
    const story = STORIES[target];
    await expectVerdict(page).toMatch(story ? /^Holds/ : new RegExp(`^Fails: ${failures.get(target)}`));
    const explanation = EXPLANATIONS[target];
    if (explanation !== undefined) await expectText(page, "main").toMatch(explanation);
    if (story === undefined) return;
    await expectText(page, ".run-caption .caption").toContain(story[0]);
    await expectText(page, ".tab-panel").toContain(story[1]);
  });
});
