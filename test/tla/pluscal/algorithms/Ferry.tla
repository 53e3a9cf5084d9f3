---- MODULE Ferry ----
EXTENDS Naturals, Sequences, TLC
(* --algorithm Ferry
variables waitingOnTheBank = {1, 2} \cup {3}, passengersOnBoard = {}, log = [trips |-> 0, fares |-> 0];
macro Require(condition) begin assert condition end macro;
procedure PayTheFare(amount = 0) variable change = amount; begin
  countTheCoins:+ log.fares := amount || log.trips := 0;
  takeTheTicket:- return;
end procedure;
procedure FindASeat() begin sit: call PayTheFare(1); return end procedure;
procedure WaveGoodbye() begin wave: return end procedure;
fair process Passenger \in 1..3
variables coins = 2, tip \in 0..coins;
begin
  queue:- while self \in waitingOnTheBank do
    if coins > 1 then
      if tip = 0 then haggle:- skip end if;
      board:+ passengersOnBoard := passengersOnBoard \cup {self};
    else
      beg: tip := 0; await tip = 0 /\ \/ coins = 1
                                      \/ coins = 2;
    end if;
    leave: waitingOnTheBank := waitingOnTheBank \ {self};
  end while;
  call FindASeat();
end process;
process Skipper = 0 begin
  sail: Require(pc[1] # "Error"); call WaveGoodbye(); goto sail;
end process;
end algorithm *)
====
