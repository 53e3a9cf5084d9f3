import { describe, expect, test } from "vitest";
import { nameDoubtfulWarnings } from "../../../../src/check/report/strict.js";
import { Source } from "../../../../src/core/base/source.js";
import { parse } from "../../../../src/core/language/syntax/parse.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { format } from "../../../../src/tools/editor/format/print.js";

const plain = `spec Lamp

type Room = 1..3

var lit: set of Room = {}
var count: 0..9 = 0

action Switch(r in Room) says "room {r - 1} ≤ 3, isn’t it" {
  when r not in lit and not (count >= 9)  // ∧ “quoted”
  lit := lit union {r}
  count := count + 1
}

invariant Few: forall r in lit: r <= 3 and count != 12
`;

/** What is wrong with a spec, each with the text that it is about. */
function errors(text: string): readonly string[] {
  const { diagnostics, source } = compile(text, { name: "lamp.steps" });
  return diagnostics.map(({ code, span }) => `${code} ${span === undefined ? "" : source.slice(span)}`);
}

const formatted = (text: string) => format(new Source("lamp.steps", text));

describe("the formatter makes a plain spec of one", () => {
  const code = (change: (text: string) => string): string =>
    plain.replace(/"[^"\n]*"|\/\/.*|[^"/]+/g, (piece) => (/^["/]/.test(piece) ? piece : change(piece)));

  test.each<[string, string]>([
    [
      "with the signs of mathematics",
      code((text) =>
        text
          .replace("not in", "∉")
          .replace("and not (", "∧¬(")
          .replace(">=", "≥")
          .replace("union", "∪")
          .replace("{}", "∅")
          .replace("forall r in", "∀r∈")
          .replace("<=", "≤")
          .replace("and count", "∧count")
          .replace("!=", "≠")
          .replaceAll("..", "…")
          .replaceAll(":=", "≔"),
      ),
    ],
    ["with signs in its sentences", plain.replace("{r - 1}", "{r − 1}")],
    ["with an unequal sign of two characters", plain.replace("!=", "=\u0338")],
    ["with strokes before their signs", plain.replace(" !=", "\u0338=").replace("not in", "\u0338 ∈")],
    [
      "with the signs of a PDF file",
      plain.replaceAll(":=", "∶=").replace("r - 1", "r \u2010 1").replace("not in", "/∈"),
    ],
    ["with curly quotes", plain.replace('"room', "“room").replace('it"', "it”")],
    ["with angle quotes", plain.replace('"room', "«room").replace('it"', "it»")],
    [
      "with full-width signs",
      code((text) =>
        text.replace(/:=|[:(){}+=,]+|\d/g, (signs) =>
          signs.replace(/./g, (sign) => String.fromCharCode(sign.charCodeAt(0) + 0xfee0)),
        ),
      ),
    ],
    ["with other blanks", code((text) => text.replaceAll(" ", "\u00a0"))],
    [
      "with invisible characters",
      code((text) => text.replace("count", "co\u00adunt").replaceAll(":=", "\u200b:=").replace("Few", "F\ufeffew")),
    ],
    ["in a code block", `\`\`\`steps\n${plain}\`\`\`\n`],
    ["in a block between tildes", `~~~\n${plain}~~~\n`],
  ])("%s", (_, pasted) => {
    expect(pasted).not.toBe(plain);
    expect(formatted(pasted)).toEqual({ text: plain });
    expect(formatted(pasted.replaceAll("\n", "\r\n"))).toEqual({ text: plain.replaceAll("\n", "\r\n") });
  });

  test("but lists only what it cannot mend, at its place, if there are other errors", () => {
    const text = plain.replace("lit union {r}", "lit ∪ {r} % lit").replace("<=", "≤");
    const result = formatted(text);
    if (!("diagnostics" in result)) throw new Error("it was formatted");
    const texts = result.diagnostics.map(({ code, span }) => [code, span && text.slice(span.start, span.end)]);
    expect(texts).toEqual([["E0107", "%"]]);
  });

  test("and leaves signs of other languages to the author", () => {
    for (const sign of ["%", "/\\", "≡"])
      expect(formatted(plain.replace("and count", `${sign} count`))).toHaveProperty("diagnostics");
  });
});

describe("names", () => {
  const decomposed =
    "spec Konto\nvar za\u0308hler: 0..2 = 0\naction Auf { when zähler < 2  za\u0308hler := zähler + 1 }\n";
  const claim = (name: string) => `${decomposed}invariant Klein: ${name} <= 2\n`;

  test("are the same however their accents are encoded", () => {
    expect(errors(claim("zähler"))).toEqual([]);
    expect(errors(claim("za\u0308hler"))).toEqual([]);
    expect(parse(new Source("", decomposed)).spec?.declarations[0]).toMatchObject({ name: { text: "zähler" } });
  });

  test("are composed by the formatter, and strings stay", () => {
    const text = claim("zähler").replace("Auf {", 'Auf says "za\u0308hlt {za\u0308hler}" {');
    expect(formatted(text)).toEqual({
      text: expect.stringContaining('action Auf says "za\u0308hlt {zähler}" { when zähler < 2  zähler := zähler + 1 }'),
    });
  });

  test("have their places in the text as it was written", () => {
    const text = claim("za\u0308hler + x");
    const { diagnostics, source } = compile(text);
    expect(diagnostics.map(({ span }) => span && source.slice(span))).toEqual(["x"]);
  });
});

describe("dashes", () => {
  const counter = (line: string) => `spec Counter\nvar n: 0..3 = 0\n${line}\ninvariant Small: n <= 3\n`;

  test("begin no comment", () => {
    expect(errors(counter("-- the counter"))).toEqual(["E0110 --"]);
    expect(errors(counter("action Up { when n < 3  n := n + 1 }  -- goes up, as it should"))).toEqual(["E0110 --"]);
  });

  test("are two signs where a value follows", () => {
    expect(errors(counter("action Up { when n < 3  n := n --1 }"))).toEqual([]);
    expect(errors(counter("action Up { when n < 3  n := n -- m }"))).toEqual(["E0203 m"]);
    expect(errors(counter("action Up { when n < 3 && n >= 0  n := n -- 1 }"))).toEqual(["E0107 &&"]);
  });
});

test("the formatter joins the halves of an arrow", () => {
  const text = `${plain}invariant Even: (count * 2 == 2 => true) <=> true\n`;
  expect(formatted(text.replace("*", "∗").replace("=>", "=⇒").replace("<=>", "⇐⇒"))).toEqual({ text });
});

test.each(["\u0338<", "\uf0a3", "\uf0e0", "\ue000", "<= 2\u2062", "<= \u00ad"])(
  "the sign in %j is not removed",
  (sign) => {
    const text = plain.replace("<= ", sign);
    expect(compile(text).diagnostics).toMatchObject([{ code: "E0106", hint: expect.not.stringContaining("remove") }]);
    expect(formatted(text)).toHaveProperty("diagnostics");
  },
);

test.each(["1:", "1.", "(1)", "1"])("%s is a line number", (number) => {
  expect(errors(plain.replace("  when", `${number} when`))).toEqual([`E0118 ${number}`]);
});

test.each(["  lit :=", "invariant"])("a page number before %j is reported at its place", (line) => {
  expect(errors(plain.replace(line, `17\n${line}`))).toEqual(["E0113 17"]);
});

describe("a soft line break in a comment", () => {
  test.each(["\v", "\f", "\v// more\v"])("is a doubt before text: %j", (gap) => {
    const line = `// note${gap}invariant None: false`;
    expect(nameDoubtfulWarnings(compile(plain + line).diagnostics)).toEqual(["the warning W0116"]);
    const { diagnostics } = compile(`${plain}import "other.steps"`, { read: () => `spec Other ${line}` });
    expect(diagnostics).toMatchObject([{ code: "W0116" }]);
  });

  test.each(["// note\v \r\n", "// note\f// more", "\vconst N = 1"])("is harmless in %j", (line) => {
    expect(errors(plain + line)).toEqual([]);
  });

  test("is noted at the error that it causes", () => {
    const [first] = compile(plain.replace("\ntype", "// rooms\vtype")).diagnostics;
    expect(first?.notes.at(-1)?.message).toContain("U+000B");
  });

  test.each([
    ["\\* c\vassert FALSE;", "", "", ["W0116"]],
    ["", "\\* c\u2028ASSUME FALSE", "", ["W0116"]],
    ["", "", "\\* c\fINVARIANT I", ["W0116"]],
    ["", "\\* c\f(* d *)\f----", "", []],
    ["", "\\* c\f(* d *) ASSUME FALSE (* e *)", "", ["W0116"]],
    ["", "(* \\* c\vd *)", "\\* c\v\\* d", []],
  ])("of TLA+: %j, %j, %j", (statement, unit, entry, codes) => {
    const text = `----MODULE M----\n(* --algorithm A { variable x = 0; { a: skip; ${statement}\n} } *)\n${unit}\n====`;
    const config = { name: "M.cfg", text: `SPECIFICATION Spec ${entry}` };
    expect(compileTla(text, { name: "M.tla", config }).diagnostics.map(({ code }) => code)).toEqual(codes);
  });
});
