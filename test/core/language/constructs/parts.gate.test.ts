import { describe, expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { Source } from "../../../../src/core/base/source.js";
import { evaluateConstants } from "../../../../src/core/interpreter/semantics/abstract-program.js";
import type { CompileOptions } from "../../../../src/core/language/compilation.js";
import { compileQueries } from "../../../../src/core/language/compile-queries.js";
import { choiceOf } from "../../../../src/core/language/model.js";
import { parse } from "../../../../src/core/language/syntax/parse.js";
import { otherFiles } from "../../../../src/core/language/syntax/spec-graph.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { check, createLanguageService, createStepper, format, formatReport } from "../../../../src/index.js";
import { mutantsOf } from "../../../../src/tools/mutate/mutants.js";
import { specSubject } from "../../../../src/tools/mutate/subject.js";

type Files = Readonly<Record<string, string>>;

const FILES: Files = {
  "main.steps": `spec Relay
include "sender.steps"
const N = 2
channel wire of Msg max 1
include "parts/receiver.steps"
include "models.steps"
`,
  "sender.steps": `part of "main.steps"
type Msg = data(n: 1..N) | stop
var sent: 0..N = 0
action Send { when sent < N  sent += 1  send data(sent) to wire }
def Note(k) { got := k }
`,
  "parts/receiver.steps": `part of "../main.steps"
include "claims.steps"
var got: 0..N = 0
action Receive { receive data(k) from wire  Note(k) }
`,
  "parts/claims.steps": `part of "../main.steps"
done when got == N
invariant Behind: got <= sent
invariant Never: got < N
`,
  "models.steps": `part of "main.steps"
model three with N = 3 { holds Behind }
model broken { fails Never }
`,
};

function optionsOf(files: Files, options: CompileOptions = {}): CompileOptions {
  const read = (path: string): string => {
    const text = files[path];
    if (text === undefined) throw new Error("there is no such file");
    return text;
  };
  return { name: "main.steps", read, ...options };
}

function compileAll(changes: Files = {}, options: CompileOptions = {}) {
  const files = { ...FILES, ...changes };
  return compile(present(files[options.name ?? "main.steps"]), optionsOf(files, options));
}

function placesOf({ diagnostics, source: main }: ReturnType<typeof compile>): string[] {
  return diagnostics.map(
    ({ code, span, source = main }) => `${code} ${source.name}:${source.lineOf(span?.start ?? 0)}`,
  );
}

function appended(file: string, line: string): Files {
  return { [file]: `${FILES[file]}${line}\n` };
}

function inOneFile(files: Files, file = "main.steps"): string {
  const folder = file.replace(/[^/]*$/, "");
  const own = present(files[file]).replace(/^part of .*\n/, "");
  return own.replace(/^include "(.*)"$/gm, (_, path) => inOneFile(files, folder + path));
}

describe("a spec in parts", () => {
  test.each<CompileOptions>([{}, { model: "broken" }, { constants: { N: "4" } }])(
    "has the results of the same spec in one file: %j",
    async (options) => {
      const [parts, whole] = [compileAll({}, options), compile(inOneFile(FILES), options)];
      expect(parts.diagnostics).toEqual([]);
      expect(parts.models).toEqual(["three", "broken"]);
      expect(choiceOf(present(parts.model))).toEqual(choiceOf(present(whole.model)));
      const [one, other] = [await check(present(parts.model)), await check(present(whole.model))];
      expect(one.counts).toEqual(other.counts);
      expect(one.claims.map(({ trace }) => trace?.states.map(({ values }) => values))).toEqual(
        other.claims.map(({ trace }) => trace?.states.map(({ values }) => values)),
      );
    },
  );

  test("orders the fields of records as one file does", () => {
    const files = {
      "main.steps": 'spec S\ninclude "a.steps"\nconst B = {x: 2, y: 1}\nassume A > B\n',
      "a.steps": 'part of "main.steps"\nconst A = {y: 2, x: 1}\n',
    };
    expect(placesOf(compile(inOneFile(files))).filter((each) => each.startsWith("E"))).toEqual([]);
    expect(compileAll(files).model).toBeDefined();
  });

  test("uses a macro of another part whose name is `break`", async () => {
    const { model } = compileAll({
      "main.steps": 'spec S\ninclude "a.steps"\naction A { for i in 1..2 { break } }\ninvariant I: not broken\n',
      "a.steps": 'part of "main.steps"\nvar broken: bool = false\ndef break { broken := true }\n',
    });
    expect((await check(present(model))).status).toBe("fails");
  });

  test("imports and refines from the folder of a part, and may repeat an import", () => {
    const files = {
      ...appended("sender.steps", 'import "parts/lib.steps" as L\nassume L.M > 0'),
      ...appended("parts/claims.steps", 'import "lib.steps" as L\nassume L.M < 9\nrefines A from "abstract.steps"'),
      "parts/lib.steps": 'spec Lib\ninclude "more.steps"',
      "parts/more.steps": 'part of "lib.steps"\nconst M = 1',
      "parts/abstract.steps": 'spec A\ninclude "state.steps"\naction Up { sent += 1 }',
      "parts/state.steps": 'part of "abstract.steps"\nvar sent: int = 0',
    };
    const { model } = compileAll(files);
    const all = { ...FILES, ...files };
    const others = Object.keys(all).slice(1).sort();
    expect(model?.tree.files.map(({ path }) => path).sort()).toEqual(others);
    const graph = otherFiles(
      { name: "main.steps", text: present(FILES["main.steps"]) },
      { read: present(optionsOf(all).read) },
    );
    expect(graph.map(({ path }) => path).sort()).toEqual(others);
  });

  test("has the runs of all files, in the order of one file", async () => {
    const { model } = compileAll(
      {
        ...appended("main.steps", "run last in model broken { Send  Receive  expect got == 1 }"),
        ...appended("models.steps", "run second in model broken { Receive }"),
        ...appended("sender.steps", "run first in model broken { Send }"),
      },
      { model: "broken" },
    );
    const stepper = createStepper(present(model));
    expect(stepper.runs.map(({ name }) => name)).toEqual(["first", "second", "last"]);
    const kinds = await Promise.all(stepper.runs.map(async ({ name }) => (await stepper.follow(name)).kind));
    expect(kinds).toEqual(["fits", "fails", "fits"]);
  });

  test("answers queries about the names of all parts", () => {
    const queries = compileQueries(present(compileAll().model), ["sent - got", "Behind"], evaluateConstants);
    expect(queries.diagnostics).toEqual([]);
  });

  test("names the part in a report", async () => {
    const { model, source } = compileAll(appended("sender.steps", "action Wrong { got += N + 1 }"));
    expect(formatReport(await check(present(model)), { source })).toContain("sender.steps:6:");
  });

  test("has the mutants of one file, each in its part", () => {
    const [text, whole] = [present(FILES["main.steps"]), inOneFile(FILES)];
    const listIn = (source: Source) => mutantsOf(present(parse(source).spec), source, undefined, optionsOf(FILES).read);
    const mutants = listIn(new Source("main.steps", text));
    const expected = listIn(new Source("", whole)).map(({ description }) => description);
    expect(mutants.map(({ description }) => description).sort()).toEqual(expected.sort());
    const dropped = present(mutants.find(({ description }) => description === "drop `sent += 1`"));
    expect(dropped.file).toBe("sender.steps");
    expect(specSubject(text, optionsOf(FILES)).modelOf?.(dropped)?.source.allText).toContain("N  skip  send");
  });

  test("is formatted file by file", () => {
    const text = '// Head\npart   of "m.steps"\ninclude   "a.steps"\naction A { Note(1) }\n';
    expect(format(new Source("", text))).toEqual({ text: text.replaceAll("   ", " ") });
  });

  test("leaves `include` and `part` to names", () => {
    const text = "spec part  const include = 1  type T = 0..include  var part: T = include  invariant I: part > 0";
    expect(compile(text).model).toBeDefined();
  });

  test.each<[Files, string]>([
    [appended("sender.steps", "invariant I: nobody"), "E0203 sender.steps:6"],
    [appended("sender.steps", "action A { Missing(1) }"), "E0203 sender.steps:6"],
    [appended("sender.steps", "var x: bool == true"), "E0122 sender.steps:6"],
    [appended("models.steps", "var got: bool = true"), "E0201 models.steps:4"],
    [appended("models.steps", "var unread: bool = true"), "W0101 models.steps:4"],
    [appended("models.steps", 'include "gone.steps"'), "E0240 models.steps:4"],
    [appended("models.steps", 'include "./sender.steps"'), "E0241 models.steps:4"],
    [appended("parts/claims.steps", 'include "receiver.steps"'), "E0241 parts/claims.steps:5"],
    [appended("models.steps", 'include "main.steps"'), "E0241 models.steps:4"],
    [{ "models.steps": "spec Models" }, "E0242 main.steps:6"],
    [{ "models.steps": "model m {}" }, "E0242 main.steps:6"],
    [appended("main.steps", 'import "sender.steps"'), "E0242 main.steps:7"],
    [appended("main.steps", 'refines A from "sender.steps"'), "E0242 main.steps:7"],
  ])("reports mistake %#", (changes, expected) => {
    expect(placesOf(compileAll(changes))).toEqual([expected]);
  });

  test("says which file to check in place of a part", () => {
    const { diagnostics } = compileAll({}, { name: "parts/claims.steps" });
    expect(diagnostics).toMatchObject([{ code: "E0243", hint: expect.stringContaining("`main.steps`") }]);
  });
});

describe("an editor with an open part", () => {
  const uriOf = (file: string): string => `file:///w/${file}`;

  function open(file: string, changes: Files = {}) {
    const files = { ...FILES, ...changes };
    const read = (uri: string): string => present(optionsOf(files).read)(uri.slice(uriOf("").length));
    const service = createLanguageService({ read });
    const [uri, text] = [uriOf(file), present(files[file])];
    service.open(uri, text);
    const at = (word: string) => {
      const { line, column } = new Source("", text).position(text.indexOf(word));
      return { line: line - 1, character: column - 1 };
    };
    return { service, uri, at };
  }

  test.each(Object.keys(FILES))("has no error in %s", (file) => {
    const { service, uri } = open(file);
    expect(service.diagnostics(uri)).toEqual([]);
  });

  test("finds and offers the names of other files", () => {
    const { service, uri, at } = open("parts/claims.steps");
    expect(service.definition(uri, at("sent"))).toMatchObject({ uri: uriOf("sender.steps") });
    expect(service.hover(uri, at("N\n"))?.contents.value).toContain("`3` in model `three`");
    expect(service.completion(uri, at("sent")).map(({ label }) => label)).toEqual(
      expect.arrayContaining(["sent", "got", "N"]),
    );
  });

  test.each([
    ["parts/claims.steps", "got", ["parts/claims.steps", "parts/receiver.steps", "sender.steps"]],
    ["main.steps", "N =", Object.keys(FILES)],
    ["models.steps", "Never", ["models.steps", "parts/claims.steps"]],
    ["parts/receiver.steps", "data", ["parts/receiver.steps", "sender.steps"]],
  ])("renames from %s `%s` in all files", (file, word, changed) => {
    const { service, uri, at } = open(file);
    const renamed = service.rename(uri, at(word), "fresh");
    expect("changes" in renamed ? Object.keys(renamed.changes).sort() : renamed).toEqual(changed.map(uriOf).sort());
  });

  test("renames a field in all files", () => {
    const { service, uri, at } = open("parts/claims.steps", {
      ...appended("main.steps", "type R = {term: 0..1}\nvar r: R = {term: 0}"),
      ...appended("sender.steps", "action Up { r.term := 1 }"),
      ...appended("parts/claims.steps", "invariant Low: r.term < 2"),
    });
    const renamed = service.rename(uri, at("term"), "round");
    expect("changes" in renamed ? Object.values(renamed.changes).flat().length : renamed).toBe(4);
  });

  test("knows the runs of all parts", () => {
    const changes = appended("models.steps", "run once in model broken { Send  expect sent == 1 }");
    const { service, uri, at } = open("sender.steps", changes);
    expect(service.diagnostics(uri)).toEqual([]);
    for (const word of ["Send", "sent"])
      expect(service.rename(uri, at(word), "fresh")).toHaveProperty(["changes", uriOf("models.steps"), "length"], 1);
    const wrong = open("models.steps", appended("models.steps", "run once in model broken { Sennd }"));
    expect(wrong.service.diagnostics(wrong.uri)).toMatchObject([{ range: { start: wrong.at("Sennd") } }]);
  });

  test.each([
    ["an action", "action Get { receive data(v) from wire  got := v }", 2],
    ["a macro", "def Take { receive data(v) from wire  got := v }\naction Get { Take }", 2],
    [
      "two branches",
      "action Get { either { receive data(v) from wire  got := v } or { pick v in 1..N { got := v } } }",
      4,
    ],
  ])("renames a choice of %s in the run of another part", (_, declarations, count) => {
    const changes = {
      ...appended("sender.steps", declarations),
      ...appended("models.steps", "run once { Send  Get with v = 1 }"),
    };
    for (const [file, word] of [
      ["sender.steps", "v) from"],
      ["models.steps", "v = 1"],
    ] as const) {
      const { service, uri, at } = open(file, changes);
      expect(service.diagnostics(uri)).toEqual([]);
      expect(service.rename(uri, at(word), "fresh")).toMatchObject({
        changes: { [uriOf("sender.steps")]: { length: count }, [uriOf("models.steps")]: { length: 1 } },
      });
    }
  });

  test("can leave an error to the file that has it, and to the `import` of that file", () => {
    const filesWithErrors = (changes: Files) =>
      Object.keys(FILES).filter((file) => {
        const { service, uri } = open(file, changes);
        expect(service.diagnostics(uri)).toHaveLength(1);
        return service.diagnostics(uri, { includeParts: false }).length > 0;
      });
    for (const file of ["main.steps", "parts/claims.steps"])
      expect(filesWithErrors(appended(file, "invariant I: missing"))).toEqual([file]);
    const library = { "lib.steps": "spec Lib\nconst Most = missing" };
    expect(filesWithErrors({ ...library, ...appended("sender.steps", 'import "lib.steps"') })).toEqual([
      "sender.steps",
    ]);
  });

  test("refuses a name that another part has", () => {
    const { service, uri, at } = open("sender.steps");
    expect(service.rename(uri, at("sent"), "Behind")).toHaveProperty("refused");
  });

  test("corrects a misspelt name of another file", () => {
    const { service, uri, at } = open("models.steps", appended("models.steps", "invariant I: sennt >= 0"));
    const [fix] = service.codeActions(uri, { start: at("sennt"), end: at("sennt") });
    expect(fix?.edit.changes[uri]).toMatchObject([{ newText: "sent" }]);
  });

  test("follows the edits of another part", () => {
    const { service, uri } = open("parts/claims.steps");
    expect(service.diagnostics(uri)).toEqual([]);
    service.open(uriOf("sender.steps"), present(FILES["sender.steps"]).replaceAll("sent", "count"));
    expect(service.diagnostics(uri)).toMatchObject([{ code: "E0203", range: { start: { line: 2 } } }]);
  });

  test.each(["main.steps", "gone.steps", "sender.steps"])("reports that %s does not include it", (spec) => {
    const { service, uri } = open("new.steps", { "new.steps": `part of "${spec}"\ninvariant I: got >= 0` });
    expect(service.diagnostics(uri).map(({ code }) => code)).toEqual(["E0242"]);
    // This is what the hint says.
    service.open(uri, 'part of "main.steps"\ninvariant I: got >= 0');
    service.open(uriOf("main.steps"), `${FILES["main.steps"]}\ninclude "new.steps"`);
    expect(service.diagnostics(uri)).toEqual([]);
  });
});
