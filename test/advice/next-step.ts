import type { InternalOptions } from "../../src/check/options.js";

/** Interrupts a check in the first pause after a given number of states. */
export function interruptAt(states: number): InternalOptions {
  const interrupt = new AbortController();
  return { signal: interrupt.signal, onPause: ({ counts }) => counts.states >= states && interrupt.abort() };
}

/** Endless, and no variant decides it. The faulty twin forgets its lead in round 40. */
export const rounds = (isFaulty: boolean) => `spec Rounds  var round: int = 0  var heard: set of int = {}
channel air of int, lossy
action Rise { round := ${isFaulty ? "if round mod 41 == 40 then 0 else" : ""} round + 1 }
action Call { send round to air }
action Hear { receive r from air  heard += {r} }
invariant NotAhead: forall r in heard: r <= round`;
