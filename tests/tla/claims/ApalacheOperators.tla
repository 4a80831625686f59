---- MODULE ApalacheOperators ----
EXTENDS Integers, Sequences, TLC, Option

Digits(total, digit) == 10 * total + digit
Pets == {Variant("Cat", 1), Variant("Cat", 2), Variant("Dog", UNIT)}
Halve(n) == IF n % 2 = 0 THEN Some(n \div 2) ELSE None

ASSUME (1 := 1) /\ ~(1 := 2)
ASSUME Skolem(\E n \in 1..2 : n > 1) /\ Expand(SUBSET {1}) = {{}, {1}} /\ ~ConstCardinality(1 > 2)
ASSUME Gen(3) = {} /\ Guess({7, 3, 5}) = 3
ASSUME SetAsFun({<<2, 9>>, <<2, 8>>, <<5, 1>>}) = (2 :> 8 @@ 5 :> 1) /\ SetAsFun({}) = <<>>
ASSUME MkSeq(3, LAMBDA n : n * n) = <<1, 4, 9>> /\ MkSeq(0, LAMBDA n : n) = <<>>
ASSUME FunAsSeq([n \in 0..5 |-> -n], 2, 4) = <<-1, -2>>
ASSUME ApaFoldSet(Digits, 9, {3, 1, 2}) = 9123 /\ ApaFoldSet(Digits, 9, {}) = 9
ASSUME ApaFoldSeqLeft(Digits, 9, <<3, 1, 3>>) = 9313 /\ ApaFoldSeqLeft(Digits, 9, <<>>) = 9
ASSUME ApaFoldSet(LAMBDA a, n : a + ApaFoldSet(Digits, 0, 1..n), 0, 1..3) = 136
ASSUME ApaFoldSet(LAMBDA a, n : IF a > n THEN a ELSE a + 1, 0, 1..60) = 60
ASSUME Repeat(Digits, 3, 9) = 9123 /\ Repeat(Digits, -1, 9) = 9

ASSUME Variant("Cat", 1) = [Cat |-> 1] /\ UNIT = "U_OF_UNIT"
ASSUME {VariantTag(pet) : pet \in Pets} = {"Cat", "Dog"}
ASSUME VariantFilter("Cat", Pets) = {1, 2} /\ VariantFilter("Cow", Pets) = {}
ASSUME {VariantGetOrElse("Cat", pet, 0) : pet \in Pets} = 0..2
ASSUME VariantGetUnsafe("Cat", Variant("Cat", 4)) = 4

ASSUME Some(1) = Variant("Some", 1) /\ None = Variant("None", UNIT)
ASSUME IsSome(Some(1)) /\ ~IsSome(None) /\ IsNone(None) /\ ~IsNone(Some(1))
ASSUME OptionCase(Some(1), LAMBDA n : n + 1, LAMBDA u : 0) = 2
ASSUME OptionCase(None, LAMBDA n : "some", LAMBDA u : u) = UNIT
ASSUME OptionMap(Halve, Some(3)) = Some(None) /\ OptionMap(Halve, None) = None
ASSUME OptionFlatMap(Halve, Some(4)) = Some(2) /\ OptionFlatMap(Halve, None) = None
ASSUME OptionGetOrElse(Some(1), 2) = 1 /\ OptionGetOrElse(None, 2) = 2
ASSUME OptionToSeq(Some(1)) = <<1>> /\ OptionToSeq(None) = <<>>
ASSUME OptionToSet(Some(1)) = {1} /\ OptionToSet(None) = {}
ASSUME OptionGuess({4, 2}) = Some(2) /\ OptionGuess({}) = None
ASSUME OptionFunApp(<<5, 6>>, Some(2)) = Some(6) /\ OptionFunApp(<<5, 6>>, None) = None
ASSUME OptionPartialFun(<<5, 6>>, {2, 3}) = <<Some(5), None, None>>
====
