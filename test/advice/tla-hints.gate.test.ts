import { describe, expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import { listRemarks } from "../../src/core/contracts/remark.js";
import { check } from "../../src/features/assembly/check.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";

/* Hints on TLA+ modules. Each module has a bug, which shows once the hint is obeyed. */

function compile(body: string, config: string) {
  const text = `---- MODULE M ----\nEXTENDS Integers, Sequences\n${body}\n====`;
  return compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: `${config} INVARIANT Safe` } });
}

async function listFailing(body: string, config: string): Promise<string[]> {
  const { claims } = await check(present(compile(body, config).model));
  return claims.flatMap(({ name, status }) => (status === "fails" ? name : []));
}

describe("a name that PlusCal declares too late", () => {
  const CONFIG = "SPECIFICATION Spec";
  const moduleOf = ({ above = "", define = "One == 1", below = "" }) => String.raw`${above}
(* --algorithm Tally {
  variables total = 0;
  define { ${define} }
  process (W \in 1..2) variables mine = 0; { get: mine := total + 1; put: total := mine }
} *)
${below}`;
  const hintOn = (body: string) => compile(body, CONFIG).diagnostics[0]?.hint;

  it.each([
    ["define", "Safe == mine[1] < 2", /^`define` cannot use the locals of a process.*put this definition below/],
    ["define", String.raw`Safe == \A w \in ProcSet : total < 2`, /^put this definition below/],
    ["above", "Safe == total < 2", /^put this definition below/],
    ["above", "Safe == mine[1] < 2", /^put this definition below/],
  ])("sends a definition below the algorithm: %s, %s", async (place, definition, hint) => {
    expect(hintOn(moduleOf({ [place]: definition }))).toMatch(hint);
    expect(await listFailing(moduleOf({ below: definition }), CONFIG)).toEqual(["Safe"]);
  });

  it.each([
    { define: "Safe == total < Most\n           Most == 2" },
    { define: "Safe == total < Most", below: "Most == 2" },
  ])("is no reason to keep a definition from moving up: %j", (parts) =>
    expect(hintOn(moduleOf(parts))).toMatch(/^move the declaration up/),
  );
});

describe("a set that cannot be enumerated", () => {
  const CONFIG = "INIT Init NEXT Next";
  const moduleOf = (set: string) => String.raw`VARIABLE x
SmallNat == 0..3
SmallInt == -3..3
Init == x \in ${set}
Next == UNCHANGED x
Safe == \A y \in ${set} : x = y`;

  async function messageOn(set: string): Promise<string> {
    const { faults } = await check(present(compile(moduleOf(set), CONFIG).model));
    return present(faults[0]).fault.message;
  }

  it.each([
    ["Nat", "Nat <- SmallNat"],
    [String.raw`SUBSET {n \in Nat : n < 2}`, "Nat <- SmallNat"],
    [String.raw`[a : {1}, b : Int \ {0}]`, "Int <- SmallInt"],
    [String.raw`[{1} -> {0} \cup Int]`, "Int <- SmallInt"],
  ])("%s gets the replacement %s", async (set, replacement) => {
    expect(await messageOn(set)).toContain(`\`CONSTANT ${replacement}\`. A bound can hide a bug`);
    expect(await listFailing(moduleOf(set), `${CONFIG} CONSTANT ${replacement}`)).toEqual(["Safe"]);
  });

  it("gets a bound on the length of sequences", async () => {
    const set = String.raw`LET S == {"u", "d"} IN {w \in Seq(S) : Len(w) <= 3}`;
    const message = await messageOn(set);
    const [, bounded = ""] = /such as `(.*)` for `Seq\(S\)`/.exec(message) ?? [];
    expect(message).not.toContain("Nat");
    expect(await listFailing(moduleOf(set.replace("Seq(S)", bounded)), CONFIG)).toEqual(["Safe"]);
  });

  it("gets no replacement for `STRING`", async () => {
    expect(await messageOn("STRING")).toContain("use a finite set here. A bound");
  });
});

describe("a fair action that omits a variable which its caller assigns", () => {
  /** The bug: no step leaves the van, unless the parcel is on its second trip. */
  const courier = (fairness: string, subscript = "<<parcel, trips>>") => String.raw`VARIABLES parcel, trips
vars == ${subscript}
Init == parcel = "depot" /\ trips = 0
Load == parcel = "depot" /\ parcel' = "van"
Drop == parcel = "van" /\ trips = 2 /\ parcel' = "door" /\ UNCHANGED trips
Next == (Load /\ trips' = trips + 1) \/ Drop
Spec == Init /\ [][Next]_<<parcel, trips>> /\ WF_vars(Drop) /\ ${fairness}
Safe == TRUE
Leaves == <>(parcel # "depot")
Arrives == <>(parcel = "door")`;
  const CONFIG = "SPECIFICATION Spec PROPERTIES Leaves Arrives CHECK_DEADLOCK FALSE";
  const run = (body: string) => check(present(compile(body, CONFIG).model), { continue: true });
  const adviceOn = async (body: string) =>
    listRemarks("finding", await run(body)).flatMap((each) => (each.details?.unassigned ? each.message : []));

  it.each(["WF_vars(Load)", "SF_vars(Load)", "([]<>~ENABLED <<Load>>_vars \\/ []<><<Load>>_vars)"])(
    "gets a subscript, and no `UNCHANGED`: %s",
    async (fairness) => {
      expect(await adviceOn(courier(fairness))).toEqual([
        expect.stringMatching(/; only here, use a subscript without `trips`, such as `parcel`, or conjoin the action/),
      ]);
    },
  );

  it("gets no example if the subscript is more than its variables", async () => {
    const advice = await adviceOn(courier("WF_vars(Load)", '<<parcel = "door", trips>>'));
    expect(advice).toEqual([expect.stringContaining("without `trips`, or conjoin")]);
  });

  it.each(["WF_parcel(Load)", "WF_vars(Load /\\ trips' = trips + 1)"])(
    "keeps its states and its bug: %s",
    async (fairness) => {
      expect(await adviceOn(courier(fairness))).toEqual([]);
      const { counts, claims } = await run(courier(fairness));
      expect(counts.states).toBe(2);
      expect(claims.slice(-2).map(({ name, status }) => `${name} ${status}`)).toEqual([
        "Leaves holds",
        "Arrives fails",
      ]);
    },
  );
});
