/* Peterson's filter lock, with the steps of ../models/filter.steps. N comes from the command line. */
byte level[N], victim[N];
/* The number of processes at cs. It follows from their labels, so it adds no states. */
byte inside;

active [N] proctype P() {
  byte l = 1, k;
ncs:
  l = 1;
climb:
  if
  :: d_step { l < N -> level[_pid] = l }
  :: d_step { l == N -> inside++; assert(inside == 1) } goto cs
  fi;
yield:
  d_step { victim[l] = _pid; k = 0 }
scan:
  if
  :: k < N && k != _pid && level[k] >= l
  :: d_step { k < N && (k == _pid || level[k] < l) -> k++ } goto scan
  :: d_step { k == N -> l++ } goto climb
  fi;
  if
  :: victim[l] == _pid -> goto scan
  :: d_step { victim[l] != _pid -> l++ } goto climb
  fi;
cs:
  inside--;
  level[_pid] = 0;
  goto ncs
}

#ifdef Served
ltl served { [] (P[0]@yield -> <> P[0]@cs) }
#endif
