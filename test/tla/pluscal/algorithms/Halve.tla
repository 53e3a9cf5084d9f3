---- MODULE Halve ----
EXTENDS Naturals, Sequences
(* --algorithm Halve
variables n = 6, steps = 0;
procedure Count(by) begin
  steps := steps + by;
  return;
end procedure;
begin
  while n > 1 do
	if n % 2 = 0 /\	n > 0
       /\ TRUE then n := n \div 2; n := n + 0;
    elsif n = 3 then call Count(1); n := 2;
    else with d \in {1} do n := n - d end with;
    end if;
    steps := steps + 1;
  end while;
end algorithm *)
====
