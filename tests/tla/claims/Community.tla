---- MODULE Community ----
(* Claims about the modules that only a current TLC has, with the community modules. *)
EXTENDS Integers, Sequences, FiniteSets, TLC, TLCExt, Json, Randomization, Folds, Functions,
        FiniteSetsExt, SequencesExt, BagsExt, Relation, Bitwise, Combinatorics, DyadicRationals,
        VectorClocks, Bags, IOUtils, SVG
CONSTANTS m1, m2
G == INSTANCE Graphs
U == INSTANCE UndirectedGraphs
Push(e, s) == Append(s, e)
Big(n) == n > 1

\* The order of folds
ASSUME FoldSet(Push, <<>>, 1..3) = <<1, 2, 3>> /\ ReduceSet(Push, 1..2, <<>>) = <<1, 2>>
ASSUME FoldFunction(Push, <<>>, <<5, 6>>) = <<5, 6>> /\ FoldSeq(Push, <<>>, <<5, 6>>) = <<5, 6>>
ASSUME FoldFunctionOnSet(Push, <<>>, <<5, 6, 7>>, {1, 3}) = <<5, 7>>
ASSUME MapThenFoldSet(Push, <<>>, LAMBDA n : -n, Min, 1..3) = <<-3, -2, -1>>
ASSUME FoldLeft(Append, <<>>, <<5, 6>>) = <<5, 6>> /\ FoldRight(Push, <<5, 6>>, <<>>) = <<6, 5>>
ASSUME FoldLeftDomain(Append, <<>>, <<5, 6>>) = <<1, 2>>
ASSUME FoldRightDomain(Push, <<5, 6>>, <<>>) = <<2, 1>>
ASSUME FoldBag(Append, <<>>, <<2, 1>>) = <<1, 1, 2>>
ASSUME MapThenFoldBag(+, 0, LAMBDA n : 10 * n, Min, <<2, 1>>) = 40

\* Functions
ASSUME Range(<<5, 5>>) = {5} /\ Restrict(<<5, 6>>, {2}) = (2 :> 6) /\ IsRestriction(<<5>>, <<5, 6>>)
ASSUME RestrictDomain(<<5, 6>>, Big) = (2 :> 6) /\ RestrictValues(<<5, 0>>, Big) = <<5>>
ASSUME Pointwise(<<1, 2>>, <<3, 4>>, +) = <<4, 6>> /\ AntiFunction(<<2, 3, 1>>) = <<3, 1, 2>>
ASSUME Inverse(<<2, 2>>, 1..2, 1..2) = <<1, 1>> /\ IsInjective(<<1, 2>>) /\ ~IsInjective(<<1, 1>>)
ASSUME Injection({1}, 1..2) = {<<1>>, <<2>>} /\ Surjection(1..2, {1}) = {<<1, 1>>}
ASSUME Bijection(1..2, 1..2) = Permutations(1..2) /\ ExistsBijection({}, {})
ASSUME ExistsInjection({}, {1}) /\ ~ExistsSurjection({1}, {}) /\ ExistsSurjection(1..2, {1})

\* FiniteSetsExt
ASSUME SumSet(1..4) = 10 /\ ProductSet(1..4) = 24 /\ MapThenSumSet(LAMBDA n : 2, 1..4) = 8
ASSUME FlattenSet({{1}, {2}}) = 1..2 /\ SymDiff(1..2, 2..3) = {1, 3} /\ Quantify(1..4, Big) = 3
ASSUME kSubset(2, 1..3) = {{1, 2}, {1, 3}, {2, 3}} /\ Max(1..3) = 3 /\ Min(1..3) = 1
ASSUME Choices({{1, 2}, {2}}) = {{1, 2}, {2}} /\ ChooseUnique(1..2, Big) = 2

\* SequencesExt
ASSUME SetToSeq({3, 1, 2}) = <<1, 2, 3>> /\ SetToSortSeq(1..2, >) = <<2, 1>> /\ ToSet(<<1, 1>>) = {1}
ASSUME SetToSeqs(1..2) = {<<1, 2>>, <<2, 1>>} /\ SetToAllKPermutations({1}) = {<<>>, <<1>>}
ASSUME TupleOf({1}, 2) = {<<1, 1>>} /\ SeqOf({1}, 1) = {<<>>, <<1>>} /\ <<1>> \in BoundedSeq(1..2, 3)
ASSUME Contains(<<1>>, 1) /\ Reverse(<<1, 2>>) = <<2, 1>> /\ Remove(<<1, 2, 1>>, 1) = <<2>>
ASSUME ReplaceAll(<<1, 2, 1>>, 1, 3) = <<3, 2, 3>> /\ ReplaceAt(<<1>>, 1, 2) = <<2>>
ASSUME SelectInSeq(<<1, 2, 3>>, Big) = 2 /\ SelectLastInSeq(<<1, 2, 3>>, Big) = 3
ASSUME SelectInSubSeq(<<2, 1, 2>>, 2, 3, Big) = 3 /\ SelectLastInSubSeq(<<2, 1, 2>>, 2, 2, Big) = 0
ASSUME InsertAt(<<1, 3>>, 2, 2) = <<1, 2, 3>> /\ RemoveAt(<<1, 2>>, 1) = <<2>>
ASSUME RemoveFirst(<<1, 2, 1>>, 1) = <<2, 1>> /\ RemoveFirstMatch(<<1, 2, 3>>, Big) = <<1, 3>>
ASSUME Cons(1, <<2>>) = Snoc(2, <<1>>) /\ Front(<<1, 2>>) = <<1>> /\ Front(<<>>) = <<>>
ASSUME Last(<<1, 2>>) = 2 /\ SeqMod(4, 2) = 2 /\ FlattenSeq(<< <<1>>, <<2>> >>) = <<1, 2>>
ASSUME IsPrefix("a", "ab") /\ ~IsStrictPrefix(<<1>>, <<1>>) /\ IsSuffix(<<2>>, <<1, 2>>)
ASSUME IsStrictSuffix(<<>>, <<1>>) /\ Prefixes(<<1>>) = Suffixes(<<1>>)
ASSUME CommonPrefixes({<<1, 2>>, <<1, 3>>}) = {<<>>, <<1>>} /\ LongestCommonPrefix({"ab", "ac"}) = "a"
ASSUME Zip(<<1, 2>>, <<3>>) = << <<1, 3>> >> /\ Interleave(<<1>>, <<2>>) = << <<1>>, <<2>> >>
ASSUME AllSubSeqs(<<1, 2, 3>>) \ SubSeqs(<<1, 2, 3>>) = {<<1, 3>>}
ASSUME IndexFirstSubSeq(<<2>>, <<1, 2, 2>>) = 2 /\ ReplaceSubSeqAt(2, <<>>, <<2>>, <<1, 2>>) = <<1>>
ASSUME ReplaceFirstSubSeq("x", "a", "aba") = "xba" /\ ReplaceAllSubSeqs("x", "", "ab") = "xaxb"
ASSUME ReplaceAllSubSeqs(<<0>>, <<1>>, <<1, 2, 1>>) = <<0, 2, 0>>

\* BagsExt
ASSUME BagAdd(<<1>>, 1) = <<2>> /\ BagRemove(<<2, 1>>, 2) = <<2>> /\ BagRemoveAll(<<2>>, 1) = <<>>
ASSUME BagOfAll(Big, <<2, 1, 1>>) = (FALSE :> 2) @@ (TRUE :> 2)
ASSUME SumBag(<<2, 3>>) = 8 /\ ProductBag(<<2, 3>>) = 8

\* Relation
S == 1..3
Less == [p, q \in S |-> p < q]
AtMost == [p, q \in S |-> p <= q]
Succ == [p, q \in S |-> q = p + 1]
ASSUME IsReflexive(AtMost, S) /\ IsIrreflexive(Less, S) /\ ~IsSymmetric(Less, S)
ASSUME IsAntiSymmetric(AtMost, S) /\ ~IsAsymmetric(AtMost, S) /\ ~IsTransitive(Succ, S)
ASSUME IsPartiallyOrdered(AtMost, S) /\ IsStrictlyPartiallyOrdered(Less, S)
ASSUME IsTotallyOrdered(AtMost, S) /\ IsStrictlyTotallyOrdered(Less, S)
ASSUME IsReflexiveUnder(=, S) /\ IsIrreflexiveUnder(<, S) /\ IsSymmetricUnder(#, S)
ASSUME IsAntiSymmetricUnder(<=, S) /\ IsAsymmetricUnder(<, S) /\ ~IsTransitiveUnder(#, S)
ASSUME IsPartiallyOrderedUnder(=, S) /\ IsStrictlyPartiallyOrderedUnder(<, S)
ASSUME ~IsTotallyOrderedUnder(=, S) /\ IsStrictlyTotallyOrderedUnder(>, S)
ASSUME TransitiveClosure(Succ, S) = Less /\ ReflexiveTransitiveClosure(Succ, S) = AtMost
ASSUME ~IsConnected(Succ, S)

\* Graphs
Chain == [node |-> S, edge |-> {<<1, 2>>, <<2, 3>>}]
Pair == [node |-> 1..2, edge |-> {{1, 2}}]
ASSUME G!IsDirectedGraph(Chain) /\ ~G!IsUndirectedGraph(Chain) /\ <<2, 1>> \in G!Transpose(Chain).edge
ASSUME Cardinality(G!DirectedSubgraph(Chain)) = 13 /\ Cardinality(G!UndirectedSubgraph(Chain)) = 8
ASSUME <<1, 2>> \in G!Path(Chain) /\ Cardinality(G!SimplePath(Chain)) = 6
ASSUME G!AreConnectedIn(1, 3, Chain) /\ ~G!IsStronglyConnected(Chain)
ASSUME G!IsTreeWithRoot(Chain, 3) /\ ~G!IsTreeWithRoot(Chain, 1)
ASSUME U!IsUndirectedGraph(Pair) /\ U!IsLoopFreeUndirectedGraph(Pair) /\ <<2, 1>> \in U!Path(Pair)
ASSUME Cardinality(U!UndirectedSubgraph(Pair)) = 5 /\ Cardinality(U!SimplePath(Pair)) = 4
ASSUME U!AreConnectedIn(2, 1, Pair) /\ U!ConnectedComponents(Pair) = {1..2}
ASSUME U!IsStronglyConnected(Pair)

\* Numbers
ASSUME (6 & 3) = 2 /\ (6 | 3) = 7 /\ (6 ^^ 3) = 5 /\ Not(6) = 1 /\ shiftR(6, 1) = 3
ASSUME factorial[5] = 120 /\ choose(5, 2) = 10
ASSUME Add(Half(One), Half(One)) = One /\ IsDyadicRational(Zero) /\ PrettyPrint(Half(One)) = "1/2"

\* VectorClocks
Sent == [at |-> 1, clock |-> <<1, 0>>]
Received == [at |-> 2, clock |-> <<1, 1>>]
ASSUME ~IsCausalOrder(<<Received, Sent>>, LAMBDA e : e.clock)
ASSUME CausalOrder(<<Received, Sent>>, LAMBDA e : e.clock, LAMBDA e : e.at, LAMBDA c : DOMAIN c)
         = <<Sent, Received>>

\* Text
ASSUME ToJson([k |-> <<1, TRUE, {m1}>>]) = "{\"k\":[1,true,[\"m1\"]]}"
ASSUME ToJsonArray({2, 1}) = "[1,2]" /\ ToJsonObject(<<5>>) = "{\"0\":5}"
ASSUME atoi("-12") = -12 /\ "PATH" \in DOMAIN IOEnv
ASSUME \E name \in DOMAIN IOEnv : name = "PATH"
ASSUME Line(1, 2, 3, 4, <<>>).attrs.y2 = "4" /\ Circle(1, 2, 3, [r |-> "9"]).attrs.r = "3"
ASSUME Rect(1, 2, 3, 4, <<>>).name = "rect" /\ Text(1, 2, "t", <<>>).innerText = "t"
ASSUME Svg(<<>>, <<>>).name = "svg" /\ NodeOfRingNetwork(0, 0, 10, 0, 4) = [x |-> 10, y |-> 0]
ASSUME PointOnLine([x |-> 0, y |-> 0], [x |-> 4, y |-> 6], 2) = [x |-> 2, y |-> 3]

\* TLCExt and Randomization
ASSUME AssertEq(1, 1) /\ ~AssertError("", 1) /\ TLCNoOp(1) = 1 /\ TLCCache(0 + 1, {}) = 1
ASSUME TLCGetOrDefault(7, 1) = 1 /\ TLCGetAndSet(7, +, 2, 1) = 1 /\ TLCGet(7) = 3
ASSUME ToString(TLCModelValue("m3")) = "m3" /\ TLCFP({1, 2}) = TLCFP(1..2)
ASSUME LET R == RandomSubset(3, [1..30 -> BOOLEAN]) IN Cardinality(R) = 3
ASSUME RandomSetOfSubsets(2, 3, S) = {S} /\ TestRandomSetOfSubsets(2, 3, S) = <<1, 1, 1, 1, 1>>
====
