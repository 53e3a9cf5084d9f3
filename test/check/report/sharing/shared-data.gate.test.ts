import { describe, expect, it } from "vitest";
import { statusWithWholePaths, withShortPaths } from "../../../../src/check/report/sharing/short-paths.js";
import { compileTla } from "../../../../src/features/assembly/tla/index.js";
import { readVariables } from "../../../../src/features/assembly/tla/internal.js";

const moduleOf = (body: string) =>
  `---- MODULE M ----\nEXTENDS Json, IOUtils, Sequences, FiniteSets, TLC\nCONSTANT C\n${body}\n====`;
const options = { name: "M.tla", config: { name: "M.cfg", text: "CONSTANT C = B1" }, findModule: () => undefined };

describe("the variables that a model reads", () => {
  const environment = { A: "a", B1: "b", TOKEN: "t" };

  it.each([
    ['Unused == IOEnv.TOKEN ASSUME IOEnv.A # "TOKEN"', { A: "a" }],
    ['Env == IOEnv ASSUME Env.A # "TOKEN"', { A: "a" }],
    ['Get(env, name) == IF name \\in DOMAIN env THEN env[name] ELSE "" ASSUME Get(IOEnv, "A") = "a"', { A: "a" }],
    ['Get(name) == IOEnv[name] ASSUME Get("A") # "TOKEN"', { A: "a" }],
    ['ASSUME \\A name \\in {"A", "B1"} : IOEnv[name] # "TOKEN"', { A: "a", B1: "b" }],
    ['ASSUME (IOEnv @@ [A |-> ""]).A = "a"', { A: "a" }],
    ['ASSUME IOEnv["B" \\o ToString(1)] = "b"', { B1: "b" }],
    ['ASSUME IOEnv[ToString(C)] = "b"', { B1: "b" }],
    ['ASSUME "TOKEN" \\in DOMAIN IOEnv', { TOKEN: "…" }],
    ['ASSUME "OTHER" \\notin DOMAIN IOEnv', {}],
    ["ASSUME Cardinality(DOMAIN IOEnv) = 3", { A: "…", B1: "…", TOKEN: "…" }],
    ['ASSUME \\E name \\in DOMAIN IOEnv : IOEnv[name] = "t"', environment],
    ['ASSUME ToString(IOEnv) # ""', environment],
    ['With(F(_)) == F(IOEnv) ASSUME With(LAMBDA env : env.A = "a")', environment],
    ["ASSUME TRUE", undefined],
  ])("in `%s`", (body, expected) => {
    const [text, data] = [moduleOf(body), { files: [], strings: [], environment }];
    expect(readVariables(data, { ...options, text })).toEqual(expected);
    expect(compileTla(text, { ...options, data: { ...data, environment: expected } }).diagnostics).toEqual([]);
  });
});

describe("a model with short paths reads the same", () => {
  const ONE = "JsonDeserialize(IOEnv.A) = 1";
  const cases: [string, Record<string, string>, Record<string, string>][] = [
    ...["/ann/x", "/a b/ann (1)/x.json", "../../ann/x", "./../ann/x", "C:\\ann\\x", "c:/ann/x", "\\\\ann\\a\\x"].map(
      (A): (typeof cases)[number] => [ONE, { A }, { [A]: "1" }],
    ),
    [`${ONE} /\\ JsonDeserialize(IOEnv.B) = 2`, { A: "/ann/a/x", B: "/ann/b/x" }, { "/ann/a/x": "1", "/ann/b/x": "2" }],
    [`${ONE} /\\ JsonDeserialize("x") = 2`, { A: "/ann/x" }, { "/ann/x": "1", x: "2" }],
    ['JsonDeserialize(IOEnv.A \\o "/" \\o "x") = 1', { A: "/srv/ann" }, { "/srv/ann/x": "1" }],
    ['JsonDeserialize(IOEnv.A \\o "x") = 1', { A: "C:\\ann\\" }, { "C:\\ann\\x": "1" }],
    ['JsonDeserialize(IOEnv.A \\o "1") = 1', { A: "/ann/node" }, { "/ann/node1": "1" }],
    ["JsonDeserialize(IOEnv.A \\o IOEnv.B) = 1", { A: "/ann", B: "/a/x" }, { "/ann/a/x": "1" }],
    ['JsonDeserialize("C:\\\\ann\\\\x") = 1', {}, { "C:\\ann\\x": "1" }],
    ['JsonDeserialize(JsonDeserialize("list")) = 1', {}, { list: '"\\/ann\\/x"', "/ann/x": "1" }],
    ['JsonDeserialize(IOEnv.A) = IOEnv.A /\\ IOEnv.A = "/ann/x"', { A: "/ann/x" }, { "/ann/x": '"/ann/x"' }],
    ['JsonDeserialize(IF TRUE THEN IOEnv.A ELSE "/ann/x.json") = 1', { A: "x" }, { x: "1" }],
    ['JsonDeserialize(IOEnv.A \\o "/a/x.json") = 1', { A: "/ann" }, { "/ann/a/x.json": "1" }],
    ['TRUE \\/ JsonSerialize("/ann/out.json", <<1>>)', {}, {}],
    ["IOEnv.A # IOEnv.B", { A: "--out=/srv/ann", B: "file:///ann/x.json" }, {}],
    ["Len(IOEnv.A) = 13 /\\ Len(IOEnv.B) = 5", { A: "https://a/b/c", B: "a/b/c" }, {}],
  ];

  it.each(cases)("in `%s` with %j", (condition, environment, files) => {
    const text = moduleOf(`ASSUME ${condition}`);
    const host = { read: (path: string) => files[path], write: () => false, environment: () => environment };
    const { data } = compileTla(text, { ...options, host });
    const { spec } = withShortPaths({ text, model: undefined, constants: {}, data }, "holds");
    expect(JSON.stringify(spec)).not.toContain("ann");
    expect(spec.text).toHaveLength(text.length);
    expect(compileTla(spec.text, { ...options, data: spec.data }).diagnostics).toEqual([]);
    expect(withShortPaths(spec, "holds").spec).toBe(spec);
  });

  it("in PlusCal", () => {
    const text = moduleOf('(* --algorithm M { variables n = JsonDeserialize("/ann/x"); { a: skip } } *)');
    const data = { files: [{ path: "/ann/x", text: "1" }], strings: [] };
    const { spec } = withShortPaths({ text, model: undefined, constants: {}, data }, "holds");
    const config = { name: "M.cfg", text: "SPECIFICATION Spec CONSTANT C = 1" };
    expect(spec.text).not.toContain("ann");
    expect(compileTla(spec.text, { ...options, config, data: spec.data }).model).toBeDefined();
  });

  it("and keeps its verdict until it is edited", () => {
    const data = { files: [{ path: "/ann/x", text: "1" }], strings: [] };
    const { spec, shorten } = withShortPaths(
      { text: "", model: undefined, constants: { C: '"/ann/x"' }, data },
      "fails",
    );
    expect(shorten('in `Read("/an…` and "other…')).toBe('in `Read("…` and "other…');
    expect(spec.constants.C.trim()).toBe('".../x"');
    expect([spec, { ...spec, text: " " }].map(statusWithWholePaths)).toEqual(["fails", undefined]);
  });
});
