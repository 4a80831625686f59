`Op_` in the module `M_` is expanded for `Op` of M if the configuration replaces something that it
uses. So it must name the operators that uses.txt lists for `Op`, import them as M does, and depend
on them as `Op` does in TLC.

---- MODULE Functions_ ----
EXTENDS Functions
RestrictDomain_(f, P(_)) == Restrict(f, {k \in DOMAIN f : P(k)})
RestrictValues_(f, P(_)) == Restrict(f, {k \in DOMAIN f : P(f[k])})
Inverse_(f, keys, values) ==
    LET Fits(key, value) == IF value \in Range(f) THEN f[key] = value ELSE TRUE
    IN [value \in values |-> CHOOSE key \in keys : Fits(key, value)]
Injection_(S, T) == {f \in [S -> T] : IsInjective(f)}
Bijection_(S, T) == Injection(S, T) \cap Surjection(S, T)
ExistsInjection_(S, T) == Injection(S, T) # {}
ExistsSurjection_(S, T) == Surjection(S, T) # {}
ExistsBijection_(S, T) == Bijection(S, T) # {}
====

---- MODULE SequencesExt_ ----
EXTENDS SequencesExt
ToBag_(s) == [e \in Range(s) |-> Cardinality({i \in DOMAIN s : s[i] = e})]
SetToSortSeq_(S, Before(_, _)) == SortSeq(SetToSeq(S), Before)
SetToAllKPermutations_(S) == UNION {SetToSeqs(T) : T \in SUBSET S}
BoundedSeq_(S, n) == SeqOf(S, n)
Cons_(e, s) == <<e>> \o s
Snoc_(e, s) == Append(s, e)
Last_(s) == s[Len(s)]
IsStrictPrefix_(s, t) == IsPrefix(s, t) /\ s # t
IsSuffix_(s, t) == IsPrefix(Reverse(s), Reverse(t))
IsStrictSuffix_(s, t) == IsSuffix(s, t) /\ s # t
====

---- MODULE Relation_ ----
EXTENDS Relation
TransitiveClosure_(R, S) ==
    LET Double(E) == E \cup {p \in S \X S : \E c \in S : <<p[1], c>> \in E /\ <<c, p[2]>> \in E}
        pairs[n \in Nat] == IF n = 0 THEN {p \in S \X S : R[p]} ELSE Double(pairs[n - 1])
    IN [p \in S \X S |-> p \in pairs[Cardinality(S)]]
ReflexiveTransitiveClosure_(R, S) == [p \in S \X S |-> p[1] = p[2] \/ TransitiveClosure(R, S)[p]]
IsConnected_(R, S) == \A p \in S \X S : ReflexiveTransitiveClosure(R, S)[p]
====

---- MODULE Graphs_ ----
EXTENDS Graphs
Path_(G) ==
    LET Gaps(walk) == {k \in 1..(Len(walk) - 1) : <<walk[k], walk[k + 1]>> \notin G.edge}
    IN {walk \in Seq(G.node) : IF walk = <<>> THEN FALSE ELSE Gaps(walk) = {}}
Closure(G) == TransitiveClosure([p \in G.node \X G.node |-> p \in G.edge], G.node)
Ancestors_(G, a) == {b \in G.node : Closure(G)[b, a]}
Descendants_(G, a) == {b \in G.node : Closure(G)[a, b]}
AllSuccessors_(G, S) == UNION {Successors(G, a) : a \in S}
AllPredecessors_(G, S) == UNION {Predecessors(G, a) : a \in S}
OutDegree_(G, a) == Cardinality(Successors(G, a))
InDegree_(G, a) == Cardinality(Predecessors(G, a))
Leaves_(G) == {a \in G.node : Successors(G, a) = {}}
Roots_(G) == {a \in G.node : Predecessors(G, a) = {}}
====

---- MODULE UndirectedGraphs_ ----
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences
Path_(G) ==
    LET Gaps(walk) == {k \in 1..(Len(walk) - 1) : {walk[k], walk[k + 1]} \notin G.edge}
    IN {walk \in Seq(G.node) : IF walk = <<>> THEN FALSE ELSE Gaps(walk) = {}}
====
