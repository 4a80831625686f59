---- MODULE Quorum ----
\* The families of subsets of a set that have a member, intersect pairwise, and are closed upwards.
QuorumSystem(__all) ==
    {__family \in (SUBSET SUBSET __all) \ {{}} :
        \A __quorum \in __family :
            /\ \A __other \in __family : __quorum \cap __other # {}
            /\ \A __added \in __all : __quorum \cup {__added} \in __family}
====
