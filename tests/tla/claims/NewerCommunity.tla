---- MODULE NewerCommunity ----
(* Claims about operators that the community modules gained after 2024. *)
EXTENDS Integers, Graphs, IOUtils, SVG
U == INSTANCE UndirectedGraphs
Chain == [node |-> 1..3, edge |-> {<<1, 2>>, <<2, 3>>}]
Ring == GraphUnion(Chain, [node |-> {1, 3}, edge |-> {<<3, 1>>}])

ASSUME ToBag(<<1, 2, 1>>) = <<2, 1>> /\ IsSorted(<<1, 1>>, <=) /\ ~IsSorted(<<1, 1>>, <)
ASSUME ConnectionsIn(Chain) = [p, q \in 1..3 |-> p <= q]
ASSUME HasCycle(Ring) /\ IsDag(Chain) /\ IsBipartiteWithPartitions(Chain, {1, 3}, {2})
ASSUME Successors(Chain, 1) = {2} /\ AllSuccessors(Chain, 1..2) = 2..3 /\ OutDegree(Chain, 3) = 0
ASSUME Predecessors(Ring, 1) = {3} /\ AllPredecessors(Chain, 1..2) = {1} /\ InDegree(Chain, 3) = 1
ASSUME Ancestors(Chain, 3) = 1..2 /\ Descendants(Ring, 1) = 1..3
ASSUME Roots(Chain) = {1} /\ Leaves(Chain) = {3}
ASSUME Graphs({}) = {EmptyGraph} /\ Cardinality(U!UndirectedGraphs(1..2)) = 8
ASSUME zeroPadN(7, 3) = "007" /\ Image(1, 2, 3, 4, "i", <<>>).attrs["xlink:href"] = "i"
ASSUME SVGDoc(Svg(<<>>, <<>>), 0, 0, 5, 6, <<>>).attrs.viewBox = "0 0 5 6"
ASSUME SumFunction(<<1, 2>>) = 3 /\ SumFunctionOnSet(<<1, 2>>, {2}) = 2
ASSUME SVGElemToString(Group(<<SVGElem("a", [b_c |-> "d"], <<>>, "<<")>>, <<>>))
         = "<g><a b-c='d'>&lt;&lt;</a></g>"
====
