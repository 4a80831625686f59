---- MODULE Library ----
(* The built-in operators that are compiled from a definition: `M_Op` stands for `Op` of module M.

   The reference evaluator has its own code for each, and takes over where a definition fails. So a
   definition may fail more often than that code, but if it has a value, it must be the same one.
   `CASE test -> value` fails if the test does. A recursive operator must not use an argument
   that is an operator. *)
EXTENDS Integers, SequencesExt, BagsExt, Graphs, Bitwise, Json

\* Unlike Len, this fails for a string.
Count(s) == CASE IsFiniteSet(DOMAIN s) -> Len(s)
Positions(s) == [i \in 1..Count(s) |-> i]
Drop(s, n) == SubSeq(s, n + 1, Len(s))

---- \* Functions and FiniteSetsExt
Functions_Restrict(f, S) == [k \in S |-> f[k]]
Functions_RestrictDomain(f, P(_)) == Restrict(f, {k \in DOMAIN f : P(k)})
Functions_RestrictValues(f, P(_)) == Restrict(f, {k \in DOMAIN f : P(f[k])})
Functions_IsRestriction(f, g) == DOMAIN f \subseteq DOMAIN g /\ \A k \in DOMAIN f : f[k] = g[k]
Functions_Pointwise(f, g, F(_, _)) == [k \in DOMAIN f |-> F(f[k], g[k])]
Functions_Inverse(f, S, T) ==
    CASE IsFiniteSet(Range(f)) -> [t \in T |-> CHOOSE s \in S : t \in Range(f) => f[s] = t]
Functions_AntiFunction(f) == CASE IsInjective(f) -> Inverse(f, DOMAIN f, Range(f))
Functions_IsInjective(f) == Cardinality(Range(f)) = Cardinality(DOMAIN f)
Functions_Injection(S, T) == {f \in [S -> T] : IsInjective(f)}
Functions_Surjection(S, T) == {f \in [S -> T] : Range(f) = T}
Functions_Bijection(S, T) == {f \in Injection(S, T) : Range(f) = T}
Functions_ExistsInjection(S, T) == Cardinality(S) <= Cardinality(T)
Functions_ExistsSurjection(S, T) == ExistsInjection(T, S) /\ (T = {} => S = {})
Functions_ExistsBijection(S, T) == Cardinality(S) = Cardinality(T)
Functions_FoldFunctionOnSet(F(_, _), base, f, S) == FoldSet(LAMBDA k, r : F(f[k], r), base, S)
Functions_SumFunction(f) == FoldFunction(+, 0, f)
Functions_SumFunctionOnSet(f, S) == FoldFunctionOnSet(+, 0, f, S)
FiniteSetsExt_SumSet(S) == FoldSet(+, 0, S)
FiniteSetsExt_ProductSet(S) == FoldSet(LAMBDA e, r : e * r, 1, S)
FiniteSetsExt_ReduceSet(F(_, _), S, base) == FoldSet(F, base, S)
FiniteSetsExt_MapThenSumSet(F(_), S) == FoldSet(LAMBDA e, r : F(e) + r, 0, S)
FiniteSetsExt_SymDiff(S, T) == (S \ T) \cup (T \ S)
FiniteSetsExt_ChooseUnique(S, P(_)) == CASE Quantify(S, P) = 1 -> CHOOSE e \in S : P(e)
FiniteSetsExt_Choices(sets) ==
    FoldSet(LAMBDA S, R : UNION {{r \cup {e} : r \in R} : e \in S}, {{}}, sets)
RECURSIVE Colexical(_, _)
Colexical(k, s) ==
    IF k = 0 THEN <<{}>> ELSE IF k < 0 \/ k > Len(s) THEN <<>>
    ELSE LET fewer == Colexical(k - 1, Front(s))
         IN Colexical(k, Front(s)) \o [i \in DOMAIN fewer |-> fewer[i] \cup {Last(s)}]
FiniteSetsExt_kSubset_in_order(k, S) == CASE IsFiniteSet(S) -> Colexical(k, SetToSeq(S))
FiniteSetsExt_kSubset_with(k, S, R) ==
    IF R = {} THEN kSubset(k, S) ELSE {s \cup R : s \in kSubset(k, S)}
TLC_Permutations(S) ==
    LET at == AntiFunction(SetToSeq(S))
    IN {[k \in S |-> SetToSeq(S)[p[at[k]]]] : p \in SetToSeqs(1..Cardinality(S))}

---- \* SequencesExt and VectorClocks
RECURSIVE Orderings(_)
Orderings(S) ==
    IF S = {} THEN {<<>>} ELSE UNION {{<<e>> \o s : s \in Orderings(S \ {e})} : e \in S}
SequencesExt_SetToSeqs(S) ==  \* a memo has the orderings of each size
    {[i \in DOMAIN p |-> SetToSeq(S)[p[i]]] : p \in Orderings(1..Cardinality(S))}
SequencesExt_SetToAllKPermutations(S) == UNION {Orderings(T) : T \in SUBSET S}
SequencesExt_TupleOf(S, n) == [1..n -> S]
SequencesExt_SeqOf(S, n) == UNION {[1..size -> S] : size \in 0..n}
SequencesExt_BoundedSeq(S, n) == SeqOf(S, n)
SequencesExt_ToBag(s) == [e \in Range(s) |-> Quantify(DOMAIN s, LAMBDA i : s[i] = e)]
SequencesExt_Contains(s, e) == SelectInSeq(s, LAMBDA item : item = e) # 0
SequencesExt_IsSorted(s, P(_, _)) == \A i \in 1..Count(s) : \A j \in (i + 1)..Len(s) : P(s[i], s[j])
Shift(position, low) == IF position = 0 THEN 0 ELSE position + low - 1
SequencesExt_SelectInSubSeq(s, low, high, P(_)) == Shift(SelectInSeq(SubSeq(s, low, high), P), low)
SequencesExt_SelectLastInSubSeq(s, low, high, P(_)) ==
    Shift(SelectLastInSeq(SubSeq(s, low, high), P), low)
SequencesExt_Cons(e, s) == <<e>> \o s
SequencesExt_Snoc(e, s) == Append(s, e)
SequencesExt_Front(s) == SubSeq(s, 1, Len(s) - 1)
SequencesExt_SeqMod(n, size) == IF n % size = 0 THEN size ELSE n % size
SequencesExt_Remove(s, e) == SelectSeq(s, LAMBDA item : item # e)
SequencesExt_ReplaceAll(s, old, new) == [i \in 1..Count(s) |-> IF s[i] = old THEN new ELSE s[i]]
SequencesExt_InsertAt(s, i, e) == Append(SubSeq(s, 1, i - 1), e) \o Drop(s, i - 1)
SequencesExt_ReplaceAt(s, i, e) == [s EXCEPT ![i] = e]
SequencesExt_RemoveAt(s, i) == SubSeq(s, 1, i - 1) \o Drop(s, i)
SequencesExt_RemoveFirstMatch(s, P(_)) == RemoveAt(s, SelectInSeq(s, P))
SequencesExt_RemoveFirst(s, e) == RemoveFirstMatch(s, LAMBDA item : item = e)
SequencesExt_IsStrictPrefix(s, t) == IsPrefix(s, t) /\ Len(s) < Len(t)
SequencesExt_IsSuffix(s, t) == IsPrefix(Reverse(s), Reverse(t))
SequencesExt_IsStrictSuffix(s, t) == IsSuffix(s, t) /\ Len(s) < Len(t)
SequencesExt_Prefixes(s) == {SubSeq(s, 1, n) : n \in 0..Len(s)}
SequencesExt_Suffixes(s) == {Drop(s, n) : n \in 0..Count(s)}
SequencesExt_CommonPrefixes(S) ==
    IF S = {} THEN {}
    ELSE FoldSet(LAMBDA s, R : R \cap Prefixes(s), Prefixes(CHOOSE s \in S : TRUE), S)
SequencesExt_LongestCommonPrefix(S) ==
    CHOOSE s \in CommonPrefixes(S) : Len(s) = Cardinality(CommonPrefixes(S)) - 1
SequencesExt_SubSeqs(s) == UNION {{SubSeq(s, i + 1, j) : i \in 0..j} : j \in 0..Len(s)}
SequencesExt_AllSubSeqs(s) == FoldLeft(LAMBDA R, e : R \cup {Append(r, e) : r \in R}, {<<>>}, s)
Occurrences(part, s) ==
    {i \in 1..(Count(s) - Count(part) + 1) : \A j \in DOMAIN part : s[i + j - 1] = part[j]}
SequencesExt_IndexFirstSubSeq(part, s) == Min(Occurrences(part, s))
SequencesExt_ReplaceSubSeqAt(i, new, old, s) ==
    LET before == SubSeq(s, 1, i - 1)
        after == SubSeq(s, i + Len(old), Len(s))
    IN CASE Len(before) + Len(after) >= 0 -> before \o new \o after
SequencesExt_ReplaceFirstSubSeq(new, old, s) ==
    IF Occurrences(old, s) = {} THEN s ELSE ReplaceSubSeqAt(Min(Occurrences(old, s)), new, old, s)
RECURSIVE Replaced(_, _, _)
Replaced(new, old, s) ==
    LET i == Min(Occurrences(old, s)) IN
    IF Occurrences(old, s) = {} THEN s
    ELSE SubSeq(s, 1, i - 1) \o new \o Replaced(new, old, Drop(s, i + Len(old) - 1))
SequencesExt_ReplaceAllSubSeqs(new, old, s) ==
    CASE Count(new) >= 0 /\ Count(old) > 0 -> Replaced(new, old, s)
SequencesExt_FoldRight(F(_, _), s, base) == FoldSeq(F, base, Reverse(s))
SequencesExt_FoldLeftDomain(F(_, _), base, s) == FoldLeft(F, base, Positions(s))
SequencesExt_FoldRightDomain(F(_, _), s, base) == FoldRight(F, Positions(s), base)
SequencesExt_Zip(s, t) == [i \in 1..Min({Count(s), Count(t)}) |-> <<s[i], t[i]>>]
SequencesExt_Interleave(s, t) ==
    CASE Count(s) = Count(t) ->
        IF s = <<>> THEN <<s, t>>
        ELSE [i \in 1..(2 * Len(s)) |-> <<(IF i % 2 = 1 THEN s ELSE t)[(i + 1) \div 2]>>]
VectorClocks_IsCausalOrder(log, Clock(_)) ==
    LET Behind(old, new) == {n \in DOMAIN new : new[n] > CopiesIn(n, old)}
    IN CASE \A i \in 1..Count(log) : IsFiniteSet(DOMAIN Clock(log[i])) ->
        IsSorted(log, LAMBDA old, new : Behind(Clock(old), Clock(new)) # {})
\* The body gets a value that is computed once.
With(value, Body(_)) == CHOOSE result \in {Body(known) : known \in {value}} : TRUE
\* In each round, each node gives its next entry if all that it has heard of are out.
\* The rounds are halved, since a fold would leave each prefix of the order in memory.
RECURSIVE TakeRounds(_, _, _)
TakeRounds(queues, taken, rounds) ==
    LET Take(done, node) ==
            LET n == done.taken[node] + 1
                heard == queues[node][n][3]
            IN IF /\ n <= Len(queues[node])
                  /\ \A other \in DOMAIN heard : heard[other] <= CopiesIn(other, done.taken)
               THEN [taken |-> [done.taken EXCEPT ![node] = n],
                     order |-> Append(done.order, queues[node][n][2])]
               ELSE done
        Continue(done) ==
            IF done.order = <<>> THEN done
            ELSE [TakeRounds(queues, done.taken, rounds - rounds \div 2)
                      EXCEPT !.order = done.order \o @]
    IN IF rounds <= 1
       THEN FoldLeft(Take, [taken |-> taken, order |-> <<>>], SetToSeq(DOMAIN queues))
       ELSE With(TakeRounds(queues, taken, rounds \div 2), Continue)
OrderEntries(log, Clock(_), Node(_), Nodes(_)) ==
    LET Heard(entry) == [other \in Nodes(Clock(entry)) \ {Node(entry)} |-> Clock(entry)[other] + 0]
        \* A set is sorted, so a queue is in the order of time, and then of the log.
        Queue(node) ==
            SetToSeq({<<Clock(log[i])[node] + 0, i, Heard(log[i])>> :
                          i \in {i \in DOMAIN log : Node(log[i]) = node}})
        owners == {Node(log[i]) : i \in DOMAIN log}
        Arrange(order) == CASE Len(order) = Len(log) -> [i \in DOMAIN order |-> log[order[i]]]
        done == TakeRounds([node \in owners |-> Queue(node)], [node \in owners |-> 0], Count(log))
    IN With(done.order, Arrange)
VectorClocks_CausalOrder(log, Clock(_), Node(_), Nodes(_)) ==
    With(log, LAMBDA entries : OrderEntries(entries, Clock, Node, Nodes))

---- \* Bags and BagsExt
Bags_IsABag(B) == \A e \in DOMAIN B : B[e] > 0
Bags_BagCardinality(B) == CASE IsABag(B) -> SumFunction(B)
Bags_BagUnion(S) == FoldSet((+), <<>>, S)
Bags_sqsubseteq(A, B) == A (-) B = <<>>
Bags_SubBag(B) ==
    LET More(e, R) == R \cup {(e :> n) @@ r : n \in 1..B[e], r \in R}
    IN CASE IsABag(B) -> FoldSet(More, {<<>>}, DOMAIN B)
Bags_BagOfAll(F(_), B) == FoldSet(LAMBDA e, r : r (+) (F(e) :> B[e]), <<>>, DOMAIN B)
BagsExt_BagAdd(B, e) == (e :> CopiesIn(e, B) + 1) @@ B
BagsExt_BagRemove(B, e) ==
    IF e \in DOMAIN B /\ B[e] # 1 THEN [B EXCEPT ![e] = @ - 1] ELSE BagRemoveAll(B, e)
BagsExt_BagRemoveAll(B, e) == CASE CopiesIn(e, B) \in Int -> Restrict(B, DOMAIN B \ {e})
Repeat(F(_, _), base, e, times) == CASE times > 0 -> FoldSet(LAMBDA n, r : F(r, e), base, 1..times)
BagsExt_FoldBag(F(_, _), base, B) == FoldSet(LAMBDA e, r : Repeat(F, r, e, B[e]), base, DOMAIN B)
BagsExt_MapThenFoldBag(F(_, _), base, Image(_), Choose(_), B) ==
    FoldRight(LAMBDA e, r : F(Repeat(F, base, Image(e), B[e]), r), SetToSeq(DOMAIN B), base)
BagsExt_SumBag(B) == FoldBag(+, 0, B)
BagsExt_ProductBag(B) == FoldBag(LAMBDA r, e : r * e, 1, B)

---- \* Relation
Always(P(_, _), S) == \A a \in S : \A b \in S : P(a, b)
IsConnex(R(_, _), S) == Always(LAMBDA a, b : a = b \/ R(a, b) \/ R(b, a), S)
Relation_IsReflexiveUnder(R(_, _), S) == \A a \in S : R(a, a)
Relation_IsIrreflexiveUnder(R(_, _), S) == \A a \in S : ~R(a, a)
Relation_IsSymmetricUnder(R(_, _), S) == Always(LAMBDA a, b : R(a, b) <=> R(b, a), S)
Relation_IsAntiSymmetricUnder(R(_, _), S) == Always(LAMBDA a, b : R(a, b) /\ R(b, a) => a = b, S)
Relation_IsAsymmetricUnder(R(_, _), S) == Always(LAMBDA a, b : R(a, b) => ~R(b, a), S)
Relation_IsTransitiveUnder(R(_, _), S) ==
    Always(LAMBDA a, b : R(a, b) => \A c \in S : R(b, c) => R(a, c), S)
IsOrder(R(_, _), S) == IsAntiSymmetricUnder(R, S) /\ IsTransitiveUnder(R, S)
Relation_IsPartiallyOrderedUnder(R(_, _), S) == IsReflexiveUnder(R, S) /\ IsOrder(R, S)
Relation_IsStrictlyPartiallyOrderedUnder(R(_, _), S) == IsIrreflexiveUnder(R, S) /\ IsOrder(R, S)
Relation_IsTotallyOrderedUnder(R(_, _), S) == IsPartiallyOrderedUnder(R, S) /\ IsConnex(R, S)
Relation_IsStrictlyTotallyOrderedUnder(R(_, _), S) ==
    IsStrictlyPartiallyOrderedUnder(R, S) /\ IsConnex(R, S)
Relation_IsReflexive(R, S) == IsReflexiveUnder(LAMBDA a, b : R[a, b], S)
Relation_IsIrreflexive(R, S) == IsIrreflexiveUnder(LAMBDA a, b : R[a, b], S)
Relation_IsSymmetric(R, S) == IsSymmetricUnder(LAMBDA a, b : R[a, b], S)
Relation_IsAntiSymmetric(R, S) == IsAntiSymmetricUnder(LAMBDA a, b : R[a, b], S)
Relation_IsAsymmetric(R, S) == IsAsymmetricUnder(LAMBDA a, b : R[a, b], S)
Relation_IsTransitive(R, S) == IsTransitiveUnder(LAMBDA a, b : R[a, b], S)
Relation_IsPartiallyOrdered(R, S) == IsPartiallyOrderedUnder(LAMBDA a, b : R[a, b], S)
Relation_IsStrictlyPartiallyOrdered(R, S) ==
    IsStrictlyPartiallyOrderedUnder(LAMBDA a, b : R[a, b], S)
Relation_IsTotallyOrdered(R, S) == IsTotallyOrderedUnder(LAMBDA a, b : R[a, b], S)
Relation_IsStrictlyTotallyOrdered(R, S) == IsStrictlyTotallyOrderedUnder(LAMBDA a, b : R[a, b], S)

\* A table maps each node to its successors. Reach adds to S all that its nodes lead to.
Table(R(_, _), S) == [a \in S |-> {b \in S : R(a, b)}]
RECURSIVE Reach(_, _)
Reach(table, S) ==
    LET more == FoldSet(LAMBDA a, T : T \cup table[a], S, S)
    IN IF more = S THEN S ELSE Reach(table, more)
Connections(table, S) == [pair \in S \X S |-> pair[2] \in Reach(table, {pair[1]})]
IsConnecting(table, S) == \A a \in S : Reach(table, {a}) = S
TableOf(R, S) == Table(LAMBDA a, b : R[a, b], S)
Relation_TransitiveClosure(R, S) ==
    [pair \in S \X S |-> pair[2] \in Reach(TableOf(R, S), TableOf(R, S)[pair[1]])]
Relation_ReflexiveTransitiveClosure(R, S) == Connections(TableOf(R, S), S)
Relation_IsConnected(R, S) == IsConnecting(TableOf(R, S), S)

---- \* Graphs and UndirectedGraphs
Nodes(G) == CASE IsFiniteSet(G.node) /\ IsFiniteSet(G.edge) -> G.node
Forwards(G) == Table(LAMBDA a, b : <<a, b>> \in G.edge, Nodes(G))
Backwards(G) == Table(LAMBDA a, b : <<b, a>> \in G.edge, Nodes(G))
EitherWay(G) == Table(LAMBDA a, b : {a, b} \in G.edge, Nodes(G))
Links(S) == {{a, b} : a, b \in S}
IsGraph(G, edges) == IsFiniteSet(Nodes(G)) /\ Cardinality(DOMAIN G) = 2 /\ G.edge \subseteq edges
Subgraphs(G, Ends(_)) ==
    UNION {[node : {S}, edge : SUBSET {e \in G.edge : Ends(e) \subseteq S}] : S \in SUBSET Nodes(G)}
Paths(G, table) ==
    {p \in Seq(Nodes(G)) : p # <<>> /\ \A i \in 2..Len(p) : p[i] \in table[p[i - 1]]}
RECURSIVE Extensions(_, _)
Extensions(table, p) ==
    {p} \cup UNION {Extensions(table, Append(p, a)) : a \in table[Last(p)] \ Range(p)}
Graphs_IsDirectedGraph(G) == IsGraph(G, G.node \X G.node)
Graphs_IsUndirectedGraph(G) == IsDirectedGraph(G) /\ Transpose(G) = G
Graphs_DirectedSubgraph(G) == Subgraphs(G, LAMBDA e : Range(<<>> \o e))
Graphs_UndirectedSubgraph(G) == {H \in DirectedSubgraph(G) : IsUndirectedGraph(H)}
Graphs_Transpose(G) == [node |-> Nodes(G), edge |-> {<<e[2], e[1]>> : e \in G.edge}]
Graphs_GraphUnion(G, H) == [node |-> G.node \cup H.node, edge |-> G.edge \cup H.edge]
Graphs_Graphs(S) == [node : {S}, edge : SUBSET (S \X S)]
Graphs_Path(G) == Paths(G, Forwards(G))
Graphs_SimplePath(G) == UNION {Extensions(Forwards(G), <<a>>) : a \in Nodes(G)}
Graphs_AreConnectedIn(a, b, G) == a \in Nodes(G) /\ b \in Reach(Forwards(G), {a})
Graphs_IsStronglyConnected(G) == IsConnecting(Forwards(G), Nodes(G))
Graphs_ConnectionsIn(G) == Connections(Forwards(G), Nodes(G))
Beyond(table, a) == IF DOMAIN table = {} THEN {} ELSE Reach(table, table[a])
Graphs_Descendants(G, a) == Beyond(Forwards(G), a)
Graphs_Ancestors(G, a) == Beyond(Backwards(G), a)
Graphs_HasCycle(G) == \E a \in Nodes(G) : a \in Descendants(G, a)
Graphs_IsDag(G) == IsDirectedGraph(G) /\ ~HasCycle(G)
Graphs_IsTreeWithRoot(G, root) ==
    /\ IsDirectedGraph(G) /\ root \in G.node
    /\ Cardinality(G.edge) = Cardinality(G.node) - 1 /\ Ancestors(G, root) = G.node \ {root}
Graphs_IsBipartiteWithPartitions(G, S, T) ==
    S \cap T = {} /\ G.node \subseteq S \cup T /\ G.edge \subseteq (S \X T) \cup (T \X S)
Graphs_AllSuccessors(G, S) == G.node \cap {e[2] : e \in {e \in G.edge : e[1] \in S}}
Graphs_AllPredecessors(G, S) == AllSuccessors(Transpose(G), S)
Graphs_Successors(G, a) == AllSuccessors(G, {a})
Graphs_Predecessors(G, a) == AllPredecessors(G, {a})
Graphs_OutDegree(G, a) == Cardinality(Successors(G, a))
Graphs_InDegree(G, a) == Cardinality(Predecessors(G, a))
Graphs_Roots(G) == G.node \ AllSuccessors(G, G.node)
Graphs_Leaves(G) == G.node \ AllPredecessors(G, G.node)
Components(G) == {Reach(EitherWay(G), {a}) : a \in Nodes(G)}
UndirectedGraphs_IsUndirectedGraph(G) == IsGraph(G, Links(G.node))
UndirectedGraphs_IsLoopFreeUndirectedGraph(G) == IsGraph(G, kSubset(2, G.node))
UndirectedGraphs_UndirectedSubgraph(G) == Subgraphs(G, LAMBDA e : e)
UndirectedGraphs_UndirectedGraphs(S) == [node : {S}, edge : SUBSET Links(S)]
UndirectedGraphs_Path(G) == Paths(G, EitherWay(G))
UndirectedGraphs_SimplePath(G) == UNION {Extensions(EitherWay(G), <<a>>) : a \in Nodes(G)}
UndirectedGraphs_AreConnectedIn(a, b, G) == a \in Nodes(G) /\ b \in Reach(EitherWay(G), {a})
UndirectedGraphs_ConnectedComponents(G) == Components(G)
UndirectedGraphs_IsStronglyConnected(G) == Cardinality(Components(G)) = 1

---- \* Json
Json_ToJsonArray(f) == CASE IsFiniteSet(DOMAIN f) -> ToJson(f)
Json_ToJsonObject(f) == CASE \E key \in DOMAIN f : key \in STRING -> ToJson(f)

---- \* numbers
Bitwise_Not(n) ==
    IF n <= 0 THEN 0 ELSE FoldSet(LAMBDA k, r : r | shiftR(r, k), n, {1, 2, 4, 8, 16}) - n
Combinatorics_factorial_at(n) == CASE n \in 0..12 -> ProductSet(1..n)
Combinatorics_choose(n, k) ==
    CASE n >= 0 /\ k \in 0..64 ->
        IF k > n THEN 0 ELSE FoldSet(LAMBDA i, r : (r * (n - k + i)) \div i, 1, 1..k)
RECURSIVE Divisor(_, _)
Divisor(a, b) == IF a % b = 0 THEN b ELSE Divisor(b, a % b)
Fraction(a, b) == [num |-> a \div Divisor(a, b), den |-> b \div Divisor(a, b)]
DyadicRationals_IsDyadicRational(q) == q.den > 0 /\ (q.den & (q.den - 1)) = 0
DyadicRationals_Half(q) == Fraction(q.num, 2 * q.den)
DyadicRationals_Add(p, q) ==
    LET den == CASE p.den > 0 /\ q.den > 0 -> Max({p.den, q.den})
    IN IF p.num = 0 /\ p.den = 1 THEN q
       ELSE Fraction(p.num * (den \div p.den) + q.num * (den \div q.den), den)
DyadicRationals_PrettyPrint(q) ==
    CASE q.den = 1 /\ q.num \in 0..1 -> ToString(q.num)
      [] q.den > 0 /\ q.num \in Int -> ToString(q.num) \o "/" \o ToString(q.den)
====
