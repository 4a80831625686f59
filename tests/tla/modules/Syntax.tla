Text before the module is ignored: (* "
---- MODULE Syntax ----
(* Comments (* nest *), and may hold ==== or a broken --algorithm { x := *)
EXTENDS Integers, Sequences, TLC

a ++ b == <<a, b>>
a (+) b == a + 2 * b
a ^+ == a + 1
Twice(F(_), v) == F(F(v))
Combine(_ ** _, a) == a ** a

ASSUME \b101 + \o17 + \hFF = 275
ASSUME "(*" \o "\\*" # "" \* neither is a comment
ASSUME Len("a\"\n\\") = 4
ASSUME 10 - 3 - 2 = 5 /\ 10 + 3 - 2 = 11 /\ -2 ^ 2 = -4 /\ -7 % 2 = 1 /\ -7 \div 2 = -3
ASSUME 1 ++ 2 ++ 3 = <<<<1, 2>>, 3>>
ASSUME 1 \oplus 2 = 5 /\ 2^+ = 3
ASSUME <<1, 2, 3>> \in {1} \X {2} \X {3} /\ <<<<1, 2>>, 3>> \in ({1} \X {2}) \X {3}
ASSUME DOMAIN <<5>> \cup {2} = {1, 2}
ASSUME ~ 1 = 2
ASSUME /\ \/ FALSE
          \/ /\ TRUE
             /\ IF FALSE THEN FALSE
                         ELSE TRUE
       /\ ~ /\ TRUE
            /\ FALSE
ASSUME Twice(LAMBDA n : n * n, 3) = 81 /\ Combine(+, 4) = 8 /\ Combine(\cup, {1}) = {1}
ASSUME SelectSeq(<<1, 2, 3>>, LAMBDA n : n # 2) = <<1, 3>>
ASSUME (CASE 1 = 2 -> "a" [] 1 = 1 -> "b" [] OTHER -> "c") = "b"
ASSUME [[a |-> <<1, 2>>] EXCEPT !.a[2] = @ + 1, !.a = Append(@, 4)] = [a |-> <<1, 3, 4>>]
ASSUME [<<<<1>>>> EXCEPT ![1] = [@ EXCEPT ![1] = @ + 1]] = <<<<2>>>>
ASSUME {a + b + c : a \in {1, 2}, <<b, c>> \in {<<10, 20>>}} = {31, 32}
ASSUME {<<a, b>> \in (1..2) \X (1..2) : a < b} = {<<1, 2>>}
ASSUME [a, b \in 1..2, c \in {5} |-> a - b + c][2, 1, 5] = 6
ASSUME [n \in Nat |-> 6 \div n][2] = 3

Labelled(p) == \A n \in {1} : outer(n) :: <<p, n, inner :: p + n>>
ASSUME Labelled(5)!outer(2) = <<5, 2, 7>> /\ Labelled(5)!outer(2)!inner = 7
ASSUME Labelled(5)!1 = {1} /\ Labelled(5)!(3)!2 = 3
Local == LET Add(n) == n + 10 IN Add(1) - 2
ASSUME Local!:!Add(5) = 15 /\ Local!1!<< = 11 /\ Local!1!>> = 2

ASSUME Named == 1 < 2
THEOREM Proved == Named /\ 2 < 3
<1>1. 2 < 3
  OBVIOUS
<1> QED BY <1>1, Named
AXIOM FALSE
ASSUME Proved
====
So is text after it.
