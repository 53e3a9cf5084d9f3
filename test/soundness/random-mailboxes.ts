import { oneOf, seeded } from "../support/mutations.js";

/** Returns a small ring of processes. Most of their steps are private, and some break a condition of that. */
export function randomRing(seed: number): string {
  const random = seeded(seed);
  const pick = (...texts: readonly string[]): string => oneOf(random, texts);
  const rarely = (usual: string, ...others: readonly string[]): string => (random(8) === 0 ? pick(...others) : usual);
  const labels = ["a", "b", "d"];
  let names = 0;
  const statement = (self: string, depth: number): string => {
    const inner = (): string => statement(self, depth + 1);
    const key = (own: string): string => rarely(own, "0", "t", `${self} + 1`, self);
    const name = `v${names++}`;
    const send = () => `send ${rarely(pick("t", "1 - t", "1"), "g")} to c[${key(`next(${self})`)}]`;
    const receive = () => `receive ${name} from c[${key(self)}]  t := ${name}`;
    const simple = [
      ...[send, send, receive, receive],
      () => rarely(`Pass(${self}, t)`, `for ${name} in 0..1 { ${send()} }`, `receive 1 from c[${self}]`),
      () => rarely("t := 1 - t", "when t == 1", "assert t == 0", "when len(c[1]) == 0", "when not (P(0) at b)"),
      () => pick("g := t", "g := 1 - g", "when g == t", `pick ${name} in 0..1 { t := ${name} }`),
    ];
    const compound = [
      () => `either { ${inner()} } or { ${inner()} }`,
      () => `if t == 0 { ${inner()} } else { ${inner()} }`,
      () => `${inner()}  ${inner()}`,
    ];
    return oneOf(random, depth > 0 ? simple : [...simple, ...compound])();
  };
  const jump = (): string => pick("", "", "", `if t == 1 { goto ${pick(...labels)} }`);
  const body = (self: string): string =>
    `var t: 0..1 = 0\n${labels.map((label) => `${label}: ${statement(self, 0)}  ${jump()}\n`).join("")}${pick("", "goto a")}`;
  const fact = (): string => rarely(pick("g == 1", "g == 0", "Q at done"), "P(1) at b", "Q.t == 1", "len(c[0]) == 1");
  return `spec Ring
channel c: 0..2 of 0..1 max ${pick("1", "1", "2")}, fifo${rarely("", ", lossy", ", duplicating")}
var g: 0..1 = 0
def next(k: 0..2): 0..2 = (k + 1) mod 3
def Pass(k: 0..2, m: 0..1) { send m to c[next(k)] }
process P(i in 0..1) { ${body("i")} }
process Q { ${body("2")} }
${rarely("", "action A { g := 1 }", "action A { receive _ from c[1] }", "action A { send 0 to c[2] }")}
${rarely("", `constraint C: not (${fact()} and g == 1)`)}
${pick("", "done when Q.t == 0", "done when true")}
invariant I: not (${fact()} and ${fact()})
reachable R: ${fact()} and ${fact()}`;
}
