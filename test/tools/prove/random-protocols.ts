import { present } from "../../../src/core/base/present.js";
import { Random } from "../../../src/speed/search/walk/random-walk.js";

/** Returns a small election over `1..N`, with a channel, broadcasts and counts. Some of its claims are true. */
export function randomProtocol(seed: number): string {
  const random = new Random(seed);
  const oneOf = (...texts: string[]): string => present(texts[random.below(texts.length)]);
  const others = () => oneOf("P", "P \\ {p}", "p..N", "{r in P: vote[r] == none}", "P \\ got[p]", "got[p] union {1}");
  const isQuorum = (set: string) =>
    `size(${set}) ${oneOf("* 2 > N", "* 2 > N", "* 2 >= N", "> N div 2", "* 3 > 2 * N", "+ 2 > N")}`;
  const effect = () =>
    oneOf(
      "Post(q, Ask(p))",
      "send Ask(q) to c[p]",
      "send Yes(q) to c[p]",
      "mark[q] := not mark[q]",
      "pick b in {true, q == p} { mark[q] := b }",
      "let r = q  mark[r] := vote[r] == none",
      "log := log union {Ask(q)}",
      "log := log union {Yes(r) for r in got[q]}",
      "assert q < 4",
      "when q == p or vote[q] != p",
    );
  const statement = () =>
    oneOf(effect(), `if q ${oneOf("<", "==", "!=")} p { ${effect()} }`, `either { ${effect()} } or { ${effect()} }`);
  const quorum = isQuorum("got[p]");
  const claims = [
    "forall p in P, Yes(q) in c[p]: vote[q] == p",
    "forall p in P, q in got[p]: vote[q] == p",
    `forall p in won: ${quorum}`,
    "forall p, q in won: p == q",
    oneOf("forall p in P, Ask(q) in c[p]: q in began", "forall p in P: Ask(p) not in range(c[p])"),
    oneOf(
      "forall p, q in P: sum(1 for Ask(== q) in c[p]) <= (if q in began then 1 else 0)",
      "forall p, q in P: sum(1 for Yes(== q) in c[p]) + (if q in got[p] then 1 else 0) <= 1",
      "forall p in P: began == {} => c[p] == []",
      "forall p in P: len(c[p]) <= 2",
    ),
    oneOf("forall Yes(q) in log: vote[q] != none", "forall Ask(q) in log: q in began", "mark[1] => mark[N]"),
  ];
  return `spec Random  const N = 3  assume N >= 2  type P = 1..N  type M = Ask(p: P) | Yes(p: P)
    var began: set of P = {}  var won: set of P = {}  var log: set of M = {}
    var vote: P -> P? = [_: none]  var got: P -> set of P = [_: {}]  var mark: P -> bool = [_: false]
    channel c: P of M${oneOf("", "", ", lossy", ", duplicating")}
    def Post(q: P, m: M) { send m to c[q] }
    action Begin(p in P) {
      when p not in began and p <= 2
      began := began union {p}
      for q in ${others()} { send Ask(p) to c[q]  ${statement()} }
    }
    action Vote(p in P) {
      receive Ask(q) from c[p]
      when ${oneOf("vote[p] == none", "vote[p] == none", "vote[p] != q")}
      vote[p] := q
      Post(q, Yes(p))
    }
    action Count(p in P) {
      receive Yes(q) from c[p]
      got[p] := got[p] union {q}
      if ${quorum} { won := won union {p} }
    }
    done when true
    ${claims.map((claim, at) => `invariant I${at}: ${claim}`).join("\n")}`;
}
