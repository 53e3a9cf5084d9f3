/** Two processes that take the turn without looking. */
export const broken = `spec Race
type Proc = 1..2
var inside: 0..2 = 0
process P(i in Proc) {
  enter says "{i} enters": inside := inside + 1
  leave says "{i} leaves": inside := inside - 1
}
invariant Alone: inside <= 1
`;
