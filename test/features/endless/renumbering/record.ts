import { textOf } from "../../../support/models.js";

export const CLOCKS = `spec Clocks  type Node = 1..6
  var clock: Node -> int = [_: 0]
  var seen: Node -> int = [_: 0]
  action Tick(n in Node) { clock[n] += 1 }
  action Hear(n, m in Node) { when n != m  seen[n] := clock[m]  clock[n] := max(clock[n], clock[m]) + 1 }
  invariant Later: forall n in Node: seen[n] <= clock[n]`;
export const BAKERY = textOf("bench/models/renumbering/as_printed.steps").replace("N = 2", "N = 3");
