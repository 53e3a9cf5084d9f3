import { describe, expect, it } from "vitest";
import { useSmallBatches } from "../../../../support/small-batches.js";
import { type Sample, sampleOf } from "./compare.js";
import { compareSeed } from "./compare-seed.js";
import { type Program, type Statement, statementsIn, takesStep } from "./program.js";
import { constant } from "./terms.js";

useSmallBatches();

/* `SEED` and `SPECS` set the first seed and the number of specs, for a longer run. */
const FIRST = Number(process.env.SEED ?? 1);
const COUNT = Number(process.env.SPECS ?? 100);

/** Lists what the interpreter has executed. Code that no state reaches does not count. */
function constructsOf({ interpreter, graph, text, distances }: Sample): readonly string[] {
  const ofStatements = [...interpreter.executed].flatMap((position) => {
    const { statement: s, routine } = position;
    if (s === undefined) return [];
    const around = interpreter.around(position);
    const surroundings = around.map(({ statement, previous }) => {
      if (statement?.kind === "while") return previous?.statement?.kind === "label" ? "labelled while" : "while";
      if (statement?.kind !== "for") return statement?.kind;
      return statementsIn([statement]).some(takesStep) ? "for with steps" : "for";
    });
    const isInCrash = statementsIn(routine.crash ?? []).includes(s);
    const kind = s.kind === "value" ? s.sink.kind : s.kind === "call" && !takesStep(s) ? "macro" : s.kind;
    const places = [isInCrash ? "crash" : routine.kind, ...surroundings];
    return [kind, ...places.map((place) => `${kind} in ${place}`), ...detailsOf(s)];
  });
  const facts = {
    error: graph.error !== undefined,
    deadlock: graph.deadlock !== undefined,
    symmetry: interpreter.program.isSymmetric,
    "two processes": text.includes("process Q"),
    "claim that holds": Object.values(distances).includes(undefined),
    "numbered path": /at \S*\[2\]/.test(text),
    "labelled path": /at l\d+\.f/.test(text),
    "claim on a local": /P\(i\)\.f\d\.v/.test(text),
    "claim on a parameter": /P\(i\)\.f\d\.p/.test(text),
  };
  return [...ofStatements, ...Object.entries(facts).flatMap(([name, isTrue]) => (isTrue ? name : []))];
}

const FORMS_OF_FOR = { range: /\.\./, set: / in \{/, sequence: / in \[/, when: / when /, pattern: /^\(/ };

function detailsOf(s: Statement): readonly string[] {
  if (s.kind === "while") return [`while ${s.condition.text}`];
  if (s.kind === "value" && s.sink.kind === "local")
    return [/^\d$/.test(s.term.text) ? "constant local" : "computed local"];
  if (s.kind === "for" && statementsIn([s]).some(takesStep))
    return Object.entries(FORMS_OF_FOR).flatMap(([name, form]) => (form.test(s.binder.text) ? `for: ${name}` : []));
  if (s.kind !== "call" || !takesStep(s)) return [];
  const places = s.args.filter((_, at) => /var|own/.test(s.callee.parameters[at]?.kind ?? "")).map(({ text }) => text);
  return [
    `call: ${s.sink.kind}`,
    ...(new Set(places).size < places.length ? ["aliases"] : []),
    ...(places.some((text) => /\[[ghxy]\]/.test(text)) ? ["stored key"] : []),
    ...(places.some((text) => text.startsWith("p")) ? ["var passed on"] : []),
  ];
}

function pairs(kinds: readonly string[], places: readonly string[]): readonly string[] {
  return kinds.flatMap((kind) => places.map((place) => `${kind} in ${place}`));
}

const CONSTRUCTS = [
  ...pairs(["break", "continue", "goto", "return"], ["for", "for with steps", "while", "labelled while"]),
  ...pairs(["call", "label"], ["procedure", "pick", "match", "either", "crash", "for with steps", "while"]),
  ...pairs(["var", "typed var"], ["process", "procedure", "action", "def", "init"]),
  ...["drop", "assign", "let", "var", "return"].map((sink) => `call: ${sink}`),
  ...Object.keys(FORMS_OF_FOR).map((form) => `for: ${form}`),
  ...["while true", "constant local", "computed local", "aliases", "stored key", "var passed on", "send", "receive"],
  ...["error", "deadlock", "symmetry", "two processes", "claim that holds", "numbered path", "labelled path"],
  ...["claim on a local", "claim on a parameter"],
];

function withLeadingLoops(program: Program): Program {
  const routines = program.routines.map((routine) => {
    const loop: Statement = { kind: "while", condition: constant(true), blocks: [routine.body] };
    return routine.kind === "process" ? { ...routine, body: [loop] } : routine;
  });
  return { ...program, routines };
}

describe("a random spec means what an interpreter with a stack makes of it", () => {
  it("with loops over symmetric values", { timeout: COUNT * 4000 }, async () => {
    const outcomes: string[] = [];
    for (let seed = FIRST; seed < FIRST + COUNT / 20; seed++)
      outcomes.push(await compareSeed(seed, sampleOf(seed, seed % 5 === 0, undefined, true), seed % 2 === 0));
    expect(outcomes.filter((each) => each === "accepted").length).toBeGreaterThan(outcomes.length / 2);
  });

  it("with `while true` around each process", { timeout: COUNT * 4000 }, async () => {
    for (let seed = FIRST; seed < FIRST + COUNT / 10; seed++)
      await compareSeed(seed, sampleOf(seed, false, withLeadingLoops), seed % 4 === 0);
  });

  it("with a crash that reads the stack", { timeout: COUNT * 4000 }, async () => {
    for (let seed = FIRST; seed < FIRST + COUNT / 4; seed++)
      await compareSeed(seed, sampleOf(seed, true), seed % 4 === 0);
  });

  it("with each construct, in both engines, and under both reductions", { timeout: COUNT * 4000 }, async () => {
    const seen = new Set<string>();
    const counts = { accepted: 0, refused: 0 };
    for (let seed = FIRST; seed < FIRST + COUNT; seed++) {
      const sample = sampleOf(seed);
      const outcome = await compareSeed(seed, sample, seed % 4 === 0);
      counts[outcome]++;
      if (outcome === "accepted") for (const construct of constructsOf(sample)) seen.add(construct);
    }
    if (process.env.SEED !== undefined) return;
    expect(counts.accepted).toBeGreaterThan(0.6 * COUNT);
    expect(counts.refused).toBeGreaterThan(0.1 * COUNT);
    expect(CONSTRUCTS.filter((construct) => !seen.has(construct))).toEqual([]);
  });
});
