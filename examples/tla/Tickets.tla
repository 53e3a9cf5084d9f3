\* PlusCal: two buyers get the last seat.
---- MODULE Tickets ----
EXTENDS Integers
CONSTANT Buyers

(* --algorithm Tickets
variable seats = 1;

define
  NotOversold == seats >= 0
end define;

process Buyer \in Buyers
begin
  Look: if seats > 0 then
    Buy: seats := seats - 1;
  end if;
end process;
end algorithm; *)
====
