/** An algorithm without a translation. With two processes, one addition can be lost. */
export const RACE = String.raw`---- MODULE Race ----
EXTENDS Naturals
CONSTANT N
(* Each process adds one, if it is lucky.
--algorithm Race {
  variable x = 0;
  process (P \in 1..N) variable got = 0; {
    read: got := x;
    write: x := got + 1; \* too late
  }
} and then it ends *)
Counted == (\A p \in 1..N : pc[p] = "Done") => x = N
====
`;

export function raceConfig(processes: number): string {
  return `SPECIFICATION Spec\nCONSTANT N = ${processes}\nINVARIANT Counted\n`;
}
