const ROOM = `spec Room
const N = 2
assume N >= 1
var inside: set of 1..N = {}
action Enter(i in 1..N) { inside += {i} }
invariant AtMostTwo: size(inside) <= 2
`;

const MODULE = String.raw`---- MODULE Room ----
EXTENDS Naturals, FiniteSets
CONSTANT N
ASSUME N >= 1
VARIABLE inside
Init == inside = {}
Next == \E i \in 1..N : inside' = inside \cup {i}
AtMostTwo == Cardinality(inside) <= 2
====`;

const CONFIG = "INIT Init NEXT Next INVARIANT AtMostTwo";

/** In both languages, N = 0 is excluded, and the claim fails from N = 3. */
export const files = {
  "room.steps": ROOM,
  "sizes.steps": `${ROOM}model sizes with N in 0..4 { holds AtMostTwo }\nmodel few with N in 1..2 { }\n`,
  "none.steps": `${ROOM}model empty with N in -1..0 { }\n`,
  "Room.tla": MODULE,
  "Room.cfg": `${CONFIG} CONSTANT N = 0`,
  "sizes.cfg": `\\* @everystep module Room\n\\* @everystep with N in 0..4; holds AtMostTwo\n${CONFIG}`,
  "few.cfg": `\\* @everystep module Room\n\\* @everystep with N \\in {2, 1}\n${CONFIG}`,
  "none.cfg": `\\* @everystep module Room\n\\* @everystep with N in {0}\n${CONFIG}`,
};
