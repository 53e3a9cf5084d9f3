import { describe, expect, it } from "vitest";
import { createLanguageService } from "../../../src/tools/editor/service.js";

const uri = "file:///specs/edited.steps";

const SPEC = `spec S
type Msg =
  | Ask(term: 0..3, from: 1..2)
  | Tell(term: 0..3)
type Light = red | green
var m: Msg = Ask(term: 1, from: 2)
var n: 0..3 = 0
action A says "{got}" { when m is Ask(term: got) and got > 0  n := got }
invariant I: m is Ask or m is Tell(term: 0)
model a { holds I }
`;

/** Opens a text, and returns the place of its `‸`. */
function opened(marked: string) {
  const service = createLanguageService();
  service.open(uri, marked.replace("‸", ""));
  const lines = marked.slice(0, marked.indexOf("‸")).split("\n");
  return { service, position: { line: lines.length - 1, character: lines.at(-1)?.length ?? 0 } };
}

describe("`is`, fields by name and `like` in an editor", () => {
  it.each([
    ["term: got", 3],
    ["term: 0)", 2],
    ["Ask or", 4],
    ["got > 0", 4],
  ])("renames %s in %i places", (part, count) => {
    const { service, position } = opened(SPEC.replace(part, `‸${part}`));
    const renaming = service.rename(uri, position, "other");
    expect("changes" in renaming ? renaming.changes?.[uri] : renaming).toHaveLength(count);
  });

  it.each([
    ["invariant J: m ‸", "is", "n"],
    ["invariant J: m is ‸", "Ask Tell", "n none"],
    ["action B { when m is ‸", "Ask Tell", "n when"],
    ["invariant J: m is Ask(‸", "term from", "when"],
    ["invariant J: match m { Ask(term: t, ‸", "from", "term"],
    ["invariant J: m is Ask(t, _) and ‸", "t", "got"],
    ["action B { when m is Ask(t, _)  n := ‸", "t", "got"],
    ["action B { if m is Ask(t, _) { n := ‸", "t", "got"],
    ["action B { if m is Ask(t, _) { skip } else { n := ‸", "n", "t"],
    ["model b ‸", "like with", "a"],
    ["model b like ‸", "a", "b n"],
    ["model b like a ‸", "with", "like"],
  ])("completes %s", (text, offered, absent) => {
    const { service, position } = opened(SPEC + text);
    const labels = service.completion(uri, position).map(({ label }) => label);
    expect(labels).toEqual(expect.arrayContaining(offered.split(" ")));
    expect(labels.filter((label) => absent.split(" ").includes(label))).toEqual([]);
  });

  it.each([
    ["invariant J: m ‸is Ask", "tests for a variant"],
    ["model b ‸like a { }", "takes over"],
  ])("explains %s", (text, help) => {
    const { service, position } = opened(SPEC + text);
    expect(JSON.stringify(service.hover(uri, position))).toContain(help);
  });
});
