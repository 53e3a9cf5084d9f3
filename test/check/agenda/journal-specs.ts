/** No variant decides this spec, because it keeps all that was heard. */
export const ROUNDS = `spec Rounds  var round: int = 0  var heard: 1..2 -> set of int = [_: {}]
  channel air: 1..2 of int, lossy
  action Rise { round += 1 }
  action Call(l in 1..2) { send round to air[l] }
  action Hear(l in 1..2) { receive r from air[l]  heard[l] += {r} }
  invariant NotAhead: forall l in 1..2: forall r in heard[l]: r <= round`;
