import { oneOf, seeded } from "../../../../support/mutations.js";

/*
 * Finite specs with channels that have no `max`: each step that sends uses up fuel. In a template, `$` is a message,
 * `@` a mailbox, `%` a condition, and `#` a suffix that makes a name unique.
 */

const OPTIONS = [", lossy, duplicating", ", lossy, duplicating", ", lossy", ", duplicating", "", ", lossy, fifo"];
const MESSAGES = ["0", "1", "2", "x"];
const CONDITIONS = ["x == $", "x != $", "y", "not y", "x < 2"];
const SENDS = [
  "send $ to @",
  "send $ to @  send $ to @",
  "either { send $ to @ } or { send $ to @  y := not y }",
  "receive m# from @  send (m# + 1) mod 3 to @",
  "send $ to c  receive m# from c  x := m#",
  "send $ to c  receive _ from c  receive m# from c  x := m#",
];
const OTHERS = [
  "receive m# from @  x := m#",
  "receive m# from @  when m# != x  y := not y",
  "receive m# from @  receive n# from @  x := (m# + n#) mod 3",
  "receive m# from @  x := (x + m#) mod 3",
  "receive == $ from @  y := true",
  "receive m# from @  when 2 div (m# + x) == 1  y := true",
  "receive m# from @  assert m# != 2 or %",
  "for i# in 1..2 { receive _ from @ }  y := true",
  "when %  y := not y",
  "when %  x := $",
];
const RARE = ["when @ == []  y := true", "when len(@) < 2  x := $"];
const ENDS = ["", "done when true", "done when %", "done when % or %", "done when fuel == 0", "done when @ == []"];
const CLAIMS = [
  "invariant I#: % or %",
  "invariant I#: fuel > 0 or % or %",
  "invariant I#: @ != [] => % or %",
  "invariant I#: @ == [] => fuel > 0 or %",
  "invariant I#: forall m# in range(@): m# != $ or %",
  "invariant I#: fuel > 0 or (exists m# in range(@): m# != $)",
  "invariant I#: $ not in range(@) or %",
  "invariant I#: fuel > 0 or $ in range(@) or %",
  "step invariant I#: x' != $ or % or x' == x",
  "step invariant I#: fuel > 0 or x' != x or y' != y",
];

export function randomSpec(seed: number): string {
  const random = seeded(seed);
  let count = 0;
  const pick = (templates: readonly string[]): string =>
    oneOf(random, templates)
      .replaceAll("#", String(count++))
      .replaceAll("%", () => oneOf(random, CONDITIONS))
      .replaceAll("@", () => oneOf(random, ["c", "c", "c", "d[y]", "d[true]"]))
      .replaceAll("$", () => oneOf(random, MESSAGES));
  const sending = (): string => `when fuel > 0  fuel -= 1  ${pick(SENDS)}`;
  const other = (): string => pick(random(16) === 0 ? RARE : OTHERS);
  const crash = random(2) === 0 ? `on crash { when not y  y := true  goto a }` : "";
  return [
    "spec Random",
    `channel c of 0..2${pick(OPTIONS)}`,
    `channel d: bool of 0..2${pick(OPTIONS)}`,
    "var x: 0..2 = 0\nvar y: bool = false\nvar fuel: 0..3 = 3",
    // A larger state is stored in chunks.
    random(2) === 0 ? "var wide: (int, int) = (0, 0)" : "",
    random(4) === 0 ? "init { send 1 to c  send 1 to c }" : "",
    ...Array.from({ length: 1 + random(2) }, (_, at) => `action Send${at} { ${sending()} }`),
    ...Array.from({ length: 1 + random(3) }, (_, at) => `action Other${at} { ${other()} }`),
    random(3) === 0 ? `process P {\na: ${sending()}\nb: ${other()}\n${crash}\n}` : "",
    pick(ENDS),
    ...Array.from({ length: 3 }, () => pick(CLAIMS)),
  ].join("\n");
}
