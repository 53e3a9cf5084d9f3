import { modelOf } from "./modules.js";

/** Paths of several lengths lead to a state, and the same `y` occurs in all levels. */
export function bounded(bound: string, config = "", processes = "a, b") {
  const body = `CONSTANT P VARIABLES c, y
    Init == c = [p \\in P |-> 0] /\\ y \\in {0, 1}
    Next == \\/ \\E p \\in P, d \\in {1, 2} : c' = [c EXCEPT ![p] = @ + d] /\\ y' = y
            \\/ y' = 1 - y /\\ c' = c
    Level == TLCGet("level")
    Below(n) == Level < n
    Bound == ${bound}
    Low == \\A p \\in P : c[p] < 9
    Rises == y' >= y
    Seen == <<{c[p] : p \\in P}, y>>
    Perms == Permutations(P)
    Live == <>(y = 2)`;
  return modelOf(body, `CONSTANT P = {${processes}} CONSTRAINT Bound ${config}`);
}
