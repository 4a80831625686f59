---- MODULE Recursion ----
EXTENDS Integers, Sequences
VARIABLES x, y

RECURSIVE IsEven(_), IsOdd(_)
IsEven(n) == IF n = 0 THEN TRUE ELSE IsOdd(n - 1)
IsOdd(n) == IF n = 0 THEN FALSE ELSE IsEven(n - 1)
factorial[n \in Nat] == IF n = 0 THEN 1 ELSE n * factorial[n - 1]
paths[a, b \in 0..4] == IF a = 0 \/ b = 0 THEN 1 ELSE paths[a - 1, b] + paths[a, b - 1]
Fold(Op(_, _), start, s) ==
    LET RECURSIVE From(_)
        From(i) == IF i > Len(s) THEN start ELSE Op(s[i], From(i + 1))
    IN From(1)
RECURSIVE Outer(_)
Outer(n) == LET inner[k \in 0..n] == IF k = 0 THEN 1 ELSE inner[k - 1] + Outer(n - 1)
            IN inner[n]

ASSUME IsEven(10) /\ IsOdd(7) /\ factorial[5] = 120 /\ paths[2, 2] = 6
ASSUME DOMAIN paths = (0..4) \X (0..4)
ASSUME \A k \in 1..3 : Fold(LAMBDA a, b : k * a + b, k, <<1, 2>>) = 4 * k
ASSUME Outer(3) = 16

RECURSIVE Scaled(_)
Scaled(n) == IF n = 0 THEN 0 ELSE x + Scaled(n - 1)
RECURSIVE Advance(_)
Advance(n) == IF n = 0 THEN FALSE ELSE x' = (x + n) % 5 \/ Advance(n - 1)

Init == x = 0 /\ y = 0
Next == Advance(2) /\ y' = Scaled(3)'
Spec == Init /\ [][Next]_<<x, y>>
Tripled == y = 3 * x
====
