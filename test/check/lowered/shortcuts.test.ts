import { describe, expect, test } from "vitest";
import { compareLowered, modelOf } from "../../tla/random/compare-lowered.js";

/* Each spec breaks an assumption of interned code. No guard runs: the code must agree with the evaluator in each state. */

function compare(body: string, { countsWitnesses = false, config = "" } = {}) {
  const files = {
    "M.tla": `---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\nCONSTANTS a, b, c, d\n${body}\n====`,
    "M.cfg": `CONSTANTS a = a b = b c = c d = d INIT Init NEXT Next ${config}`,
  };
  return compareLowered(modelOf(files, { countsWitnesses }), true);
}

const agreeing = (states: number, error = 0) => ({ states, failures: { error, warning: 0, result: 0 } });

describe("a row", () => {
  /** One place in the code reads each function at each key. */
  const reading = (functions: string, keys: string) =>
    compare(String.raw`VARIABLES f, k, y
      Init == \E i \in DOMAIN ${functions}, j \in DOMAIN ${keys} : f = ${functions}[i] /\ k = ${keys}[j] /\ y = 0
      Next == y = 0 /\ y' = f[k] /\ f' = [f EXCEPT ![k] = 0] /\ UNCHANGED k`);

  test("gives way to a domain with a gap, another start, another kind or another length", () => {
    const domains = ["0..2", "{0, 2, 3}", "1..3", "1..2", "-1..1", "{a, b, c}", "{a, c, d}", "{b, c}", "{0, 1, a}"];
    const functions = `<<${domains.map((keys) => String.raw`[e \in ${keys} |-> <<e>>]`)}>>`;
    const result = compare(String.raw`VARIABLES f, y
      Init == \E i \in 1..9 : f = ${functions}[i] /\ y = <<>>
      Next == \E k \in DOMAIN f : y = <<>> /\ y' = f[k] /\ f' = [f EXCEPT ![k] = <<>>]`);
    expect(result).toMatchObject(agreeing(9 + 25));
  });

  test.each([
    ["numbers", String.raw`<<[e \in 0..2 |-> e + 1], <<5, 6>>, <<5>>, {0, 1}, 3>>`, "<<0, 1, 2, 3, -1, a>>", 24],
    ["names", String.raw`<<[e \in {b, c} |-> 1], [e \in {b, c, d} |-> 2]>>`, "<<b, a, c, d, 0, <<b>> >>", 7],
  ])("of %s has no key beside it", (_, functions, keys, errors) => {
    expect(reading(functions, keys)).toMatchObject({ failures: { error: errors, result: 0 } });
  });
});

test("a field has its own place in each kind of record", () => {
  const kinds = Array.from({ length: 150 }, (_, at) => `[${at % 2 ? "u" : "z"}${at} |-> 0, v |-> ${at}]`);
  const result = compare(String.raw`VARIABLES r, y
    Init == y = -1 /\ \E i \in 1..151 : r = <<[u1 |-> 0, v |-> 1], ${kinds}>>[i]
    Next == y < 0 /\ y' = r.v /\ r' = [w |-> 0]`);
  expect(result).toMatchObject(agreeing(300));
});

describe("a gate", () => {
  const processes = (first: string, second: string, values: string) =>
    compare(String.raw`VARIABLES pc, q, y
      Init == pc \in [{a, b} -> ${values}] /\ q \in {<<>>, <<1>>, <<2>>} /\ y = 0
      One(p) == ${first} /\ y' = 1 /\ UNCHANGED <<pc, q>>
      Two(p) == ${second} /\ y' = 2 /\ UNCHANGED <<pc, q>>
      Next == \E p \in {a, b} : One(p) \/ Two(p)`);

  test("belongs to one process and one label", () => {
    expect(processes('pc[p] = "x"', 'pc[p] = "y"', '{"x", "y", "z"}')).toMatchObject(agreeing(27 + 15 + 15));
  });

  test("of an instance may lack the operands for which there is no room", () => {
    const result = compare(String.raw`VARIABLES x, y
      Init == x \in 1..200 /\ y = 0
      Ok(n) == x = n /\ y + n = n /\ n % 2 = y + 1
      Next == \E n \in 1..200 : (Ok(n) /\ y' = 1 /\ x' = x) \/ (Ok(n) /\ y' = 2 /\ x' = x)`);
    expect(result).toMatchObject(agreeing(200 + 100 + 100));
  });

  test("is open if its operand has another kind", () => {
    const result = compare(String.raw`VARIABLE pc
      Init == pc = "x" \/ pc = 3 \/ pc = a
      Next == (pc = "x" /\ pc' = "y") \/ (pc = "y" /\ pc' = "x")`);
    expect(result).toMatchObject(agreeing(4, 1));
  });

  test("is open if an operand fails, also for the guards after it", () => {
    const [first, second] = ['q[1] = 1 /\\ pc[p] = "x"', 'q[1] = 1 /\\ pc[p] = "y"'];
    expect(processes(first, second, '{"z"}')).toMatchObject(agreeing(3, 2));
  });

  test.each(["s # SUBSET (1..k)", "Cardinality((SUBSET (1..k)) \\ {{}}) > 0", "x < 2^(k + 10)"])(
    "leaves out the constant of an instance that never runs: %s",
    (guard) => {
      const result = compare(String.raw`VARIABLES x, s
        Init == x = 1 /\ s = {}
        Ok(k) == x = k /\ ${guard} /\ UNCHANGED s
        Next == \E k \in 1..26 : (Ok(k) /\ x' = 2) \/ (Ok(k) /\ x' = 3)`);
      expect(result).toMatchObject(agreeing(3));
    },
  );

  test("depends on the guards before it", () => {
    const result = compare(String.raw`VARIABLES pc, q, y
      Init == pc \in [{a} -> 1..2] /\ q \in {<<>>, <<1>>, <<2>>} /\ y = 0
      Set(n) == q # <<>> /\ q[1] = 1 /\ y' = n /\ UNCHANGED <<pc, q>>
      Next == \E n \in 1..2 : (pc[a] = 1 /\ Set(n)) \/ (pc[a] = 2 /\ Set(n))`);
    expect(result).toMatchObject(agreeing(6 + 4));
  });
});

describe("a selection", () => {
  const receiving = (sets: string, guard: string) =>
    compare(String.raw`VARIABLES s, t, y
      Init == s \in {${sets}} /\ t \in 0..1 /\ y = -1
      Next == \E m \in s : ${guard} /\ y = -1 /\ y' = m /\ UNCHANGED <<s, t>>`);

  test("has a block for each 30 elements, and depends on what its guards read", () => {
    const result = receiving("{}, 0..29, 0..30, 0..64", "m % 7 = t /\\ m # 35");
    expect(result).toMatchObject(agreeing(8 + 10 + 10 + 19));
  });

  test("hides no error", () => {
    expect(receiving("0..3", "6 \\div m = 7")).toMatchObject(agreeing(2, 2));
  });

  test("stops before a guard with branches, whose later ones can fail", () => {
    const result = compare(
      String.raw`VARIABLE s
      Init == s = {0}
      Next == \E m \in s : (m = 0 \/ 1 \div m = 1) /\ m = 1 /\ s' = {}`,
      { countsWitnesses: true },
    );
    expect(result).toMatchObject(agreeing(1, 1));
  });
});

test.each([
  [String.raw`\A p \in s : p > 0 \/ p > 1 \/ p < 3`, 16],
  [String.raw`\A p \in s : \E q \in s : q >= p`, 16],
  [String.raw`\E p \in s : \A q \in s : q # 3 /\ (p <= q \/ p >= q)`, 7],
  [String.raw`(\E p \in s : p > 0) /\ (\A p \in s : p # 0) = (0 \notin s)`, 14],
])("a step has a branch for each witness of %s", (guard, sets) => {
  const body = String.raw`VARIABLES s, y
    Init == s \in SUBSET (0..3) /\ y = 0
    Next == \/ (${guard}) /\ y' \in {0, 1} /\ UNCHANGED s
            \/ y' = 1 /\ UNCHANGED s /\ (${guard})`;
  expect(compare(body, { countsWitnesses: true })).toMatchObject(agreeing(16 + sets));
});

test("a comparison with a constant still finds a clash", () => {
  const result = compare(
    String.raw`VARIABLE x
    Init == x = 1 \/ x = "x" \/ x = a \/ x = TRUE \/ x = <<1>>
    Next == UNCHANGED x
    Number == x # 2
    Text == x \notin {"y", "z"}
    Name == x # b`,
    { config: "INVARIANTS Number Text Name" },
  );
  expect(result).toMatchObject(agreeing(5, 6));
});

test("each conjunct of an invariant follows its own variables", () => {
  const result = compare(
    String.raw`VARIABLES s, t
    Init == s = {} /\ t = {}
    Next == \E n \in 1..3 : (s' = s \cup {n} /\ UNCHANGED t) \/ (t' = t \cup {n} /\ UNCHANGED s)
    Inv == s \subseteq 1..2 /\ t \subseteq 2..3 /\ s \subseteq t \cup {1}`,
    { config: "INVARIANT Inv" },
  );
  expect(result).toMatchObject(agreeing(64));
});
