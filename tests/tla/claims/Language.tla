---- MODULE Language ----
(* Claims about the language and the standard modules. Every TLC confirms them. *)
EXTENDS Integers, Sequences, FiniteSets, Bags, TLC
CONSTANTS m1, m2
Fails == 1 \div 0 = 0

\* Logic stops at the first answer
ASSUME ~(FALSE /\ Fails) /\ (TRUE \/ Fails) /\ (FALSE => Fails) /\ (FALSE <=> FALSE)
ASSUME (\E n \in {1, 2} : n = 1 \/ Fails) /\ ~\A n \in {1, 2} : n # 1 /\ Fails
ASSUME (IF 1 < 2 THEN 3 ELSE Fails) = 3
ASSUME (CASE 1 > 2 -> 1 [] 2 > 1 -> 2 [] 3 > 1 -> 3) = 2 /\ (CASE FALSE -> 1 [] OTHER -> 2) = 2
ASSUME \E <<p, q>> \in {1, 2} \X {3}, r \in {5} : p + q = r

\* Numbers
ASSUME (-7) \div 2 = -4 /\ 7 \div (-2) = -4 /\ (-7) % 3 = 2 /\ 2^10 = 1024 /\ (-1)^101 = -1
ASSUME 2147483646 + 1 - 2 * 3 = 2147483641 /\ 3 >= 3 /\ 3 <= 3 /\ 3..2 = {}
ASSUME 5 \in Nat /\ -5 \notin Nat /\ -5 \in Int /\ m1 \notin Int /\ "s" \in STRING
ASSUME 1000000 \in 1..2000000000 /\ Cardinality(1..2000000000) = 2000000000

\* Sets
ASSUME {1, 2} \cup {3} = 1..3 /\ {1, 2} \cap Nat = {2, 1, 1} /\ {1, 2} \ {2} = {1}
ASSUME {n * n : n \in -1..1} = {0, 1} /\ {p + q : p \in 1..2, q \in {10}} = {11, 12}
ASSUME {n \in 1..5 : n % 2 = 0} = {2, 4} /\ 4 \in {n \in Nat : n % 2 = 0} /\ 0 \notin Nat \ {0}
ASSUME UNION {{1}, 2..3} = 1..3 /\ SUBSET {1} = {{}, {1}} /\ {1, 7} \in SUBSET Nat
ASSUME {1} \subseteq Nat /\ m1 \in Nat \cup {m1} /\ BOOLEAN = {TRUE, FALSE}
ASSUME <<1, 2, 3>> \in Nat \X Nat \X Nat /\ <<1, 2>> \notin Nat \X Nat \X Nat
ASSUME Cardinality([1..3 -> BOOLEAN]) = 8 /\ [{} -> {}] = {<<>>} /\ [{1} -> {}] = {}
ASSUME [n \in 1..40 |-> n] \in [1..40 -> Nat] /\ <<1>> \notin [1..2 -> Nat]
ASSUME [u |-> 1] \in [u : Nat] /\ [u |-> 1, w |-> 1] \notin [u : Nat] /\ [u : {1}] = {[u |-> 1]}
ASSUME <<1, 2>> \in UNION {[1..n -> 1..100] : n \in {2}} /\ {SUBSET {1}} = {{{}, {1}}}
ASSUME Nat = Nat /\ Nat # Int /\ Seq({1}) # Seq({2}) /\ ~IsFiniteSet([u : Nat])
ASSUME IsFiniteSet(SUBSET {1}) /\ ~IsFiniteSet(Nat) /\ 1 \in Any

\* Functions, records and sequences are one kind
ASSUME <<5>> = (1 :> 5) /\ [u |-> 1] = ("u" :> 1) /\ <<>> = [n \in {} |-> n]
ASSUME (1 :> 1) @@ (1 :> 2) @@ (2 :> 3) = <<1, 3>> /\ DOMAIN [u |-> 1] = {"u"}
ASSUME [p \in 1..2, q \in 1..2 |-> p - q][2, 1] = 1 /\ [n \in Nat |-> n + 1][5] = 6
ASSUME [<<1, 2>> EXCEPT ![1] = @ + 5, ![1] = @ * 2] = <<12, 2>>
ASSUME [<<1>> EXCEPT ![2] = Fails] = <<1>>
ASSUME [[u |-> <<1>>] EXCEPT !.u[1] = 2].u = <<2>>
ASSUME LET f == [[n \in Nat |-> n] EXCEPT ![1] = 7] IN f[1] = 7 /\ f[2] = 2
ASSUME Len(<<1, 2>>) = 2 /\ Head(<<1, 2>>) = 1 /\ Tail(<<1, 2>>) = <<2>>
ASSUME Append(<<1>>, 2) \o <<3>> = [n \in 1..3 |-> n] /\ SubSeq(<<1, 2, 3>>, 2, 3) = <<2, 3>>
ASSUME SubSeq(<<>>, 5, 4) = <<>> /\ SelectSeq(<<1, 2, 3>>, LAMBDA n : n # 2) = <<1, 3>>
ASSUME "a" \o "b" = "ab" /\ Len("abc") = 3 /\ SubSeq("abc", 2, 2) = "b" /\ <<1>> \in Seq(Nat)

\* A model value equals only itself
ASSUME m1 = m1 /\ m1 # m2 /\ m1 # 1 /\ m1 # <<>> /\ m1 # {} /\ m1 \notin {1}

\* CHOOSE takes the least element
Least(S) == CHOOSE e \in S : TRUE
ASSUME Least({3, -1, 2}) = -1 /\ Least(BOOLEAN) = FALSE /\ Least({m2, m1}) = m1
ASSUME Least({{1, 2}, {3}}) = {3} /\ Least({<<1, 1>>, <<2>>}) = <<2>> /\ Least({0, m1}) = m1
ASSUME Least({"zebra", "ant"}) = "zebra"
ASSUME Least({[zz |-> 2, aa |-> 1], [zz |-> 1, aa |-> 2]}).zz = 1

\* Recursion, and arguments by need
RECURSIVE Depth(_), Skip(_, _), Even(_), Odd(_)
Depth(n) == IF n = 0 THEN 0 ELSE 1 + Depth(n - 1)
Skip(n, unused) == IF n = 0 THEN 0 ELSE Skip(n - 1, unused)
Even(n) == n = 0 \/ Odd(n - 1)
Odd(n) == n # 0 /\ Even(n - 1)
Fib[n \in Nat] == IF n < 2 THEN n ELSE Fib[n - 1] + Fib[n - 2]
Rows[i \in 0..3] == [j \in 0..3 |-> IF j = 0 THEN i ELSE Rows[i][j - 1] + 1]
ASSUME Depth(50) = 50 /\ Skip(3, Fails) = 0 /\ Even(10) /\ Fib[15] = 610
ASSUME Rows[2][3] = 5 /\ Rows[1] = [j \in 0..3 |-> j + 1]

\* TLC
ASSUME Permutations({1, 2}) = {<<1, 2>>, <<2, 1>>} /\ SortSeq(<<2, 3, 1>>, <) = <<1, 2, 3>>
ASSUME SortSeq(<<1, 3, 2, 4>>, LAMBDA p, q : p % 2 <= q % 2) = <<4, 2, 3, 1>>
ASSUME ToString(<<1, "a", {TRUE}, m1>>) = "<<1, \"a\", {TRUE}, m1>>"
ASSUME TLCSet(1, 5) /\ TLCGet(1) = 5 /\ TLCEval(1) = 1 /\ Assert(TRUE, "no")
ASSUME Print("text", 1) = 1 /\ PrintT("text") /\ JavaTime > 0 /\ RandomElement({4}) = 4

\* Bags
Two == SetToBag({1}) (+) SetToBag({1, 2})
ASSUME Two = <<2, 1>> /\ IsABag(Two) /\ ~IsABag(<<0>>) /\ BagToSet(Two) = {1, 2}
ASSUME BagIn(2, Two) /\ CopiesIn(1, Two) = 2 /\ CopiesIn(3, Two) = 0 /\ BagCardinality(Two) = 3
ASSUME Two (-) <<1, 5>> = <<1>> /\ EmptyBag \sqsubseteq Two /\ ~(Two \sqsubseteq <<2>>)
ASSUME BagUnion({Two, <<1>>}) = <<3, 1>>
ASSUME SubBag(<<2>>) = {<<>>, <<1>>, <<2>>}
ASSUME ToString(-1..1 + 99) = "-1..100" /\ ToString(2..2) = "2..2" /\ ToString(2..1) = "{}"

\* A function that is only applied may be undefined elsewhere
RECURSIVE AddUp(_, _), AddRow(_, _)
AddUp(f, n) == IF n = 0 THEN 0 ELSE f[n] + AddUp(f, n - 1)
AddRow(r, n) == IF n = 0 THEN 0 ELSE r.row[n] + AddRow(r, n - 1)
ASSUME AddUp([i \in 0..3 |-> 6 \div i], 3) = 11
ASSUME AddRow([row |-> [i \in 0..3 |-> 6 \div i]], 2) = 9
ASSUME [row |-> [i \in 0..3 |-> 6 \div i]].row[2] = 3
ASSUME <<[i \in 0..3 |-> 6 \div i]>>[1][2] = 3
ASSUME [[i \in 0..3 |-> 6 \div i] EXCEPT ![1] = 0][2] = 3
====
