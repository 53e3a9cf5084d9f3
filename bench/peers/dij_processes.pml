/* Dijkstra's mutual exclusion as a user of SPIN would write it: a process each, with its own control flow and its own
   variables. dij.pml is a single process, in which partial-order reduction finds nothing to leave out. Here too, a step
   touches at most one variable of the algorithm that others see. spin -DN=3 -a dij_processes.pml */

#define ALL ((1 << N) - 1)
#define BIT(p) (1 << (p))

bool b[N] = true;
bool c[N] = true;
byte k;
byte inside;

inline look(j) {
  atomic {
    unseen & BIT(j) ->
    if
    :: c[j] -> unseen = unseen & ~BIT(j)
    :: else -> unseen = 0; goto Li1
    fi
  }
}

proctype Process(byte p) {
  byte owner, unseen;
Li0:
  b[p] = false;
Li1:
  if
  :: k != p ->
     c[p] = true;
     owner = k;
     if
     :: b[owner] -> k = p
     :: else
     fi;
     goto Li1
  :: else
  fi;
  c[p] = false;
  unseen = ALL & ~BIT(p);
  do
  :: look(0)
  :: look(1)
#if N > 2
  :: look(2)
#endif
#if N > 3
  :: look(3)
#endif
  :: unseen == 0 -> break
  od;
  inside++;
  d_step { assert(inside == 1); inside-- };
  c[p] = true;
  b[p] = true;
  goto Li0
}

init {
  byte p;
  atomic {
    select(k : 0 .. N - 1);
    for (p : 0 .. N - 1) { run Process(p) }
  }
}
