---- MODULE Ballot_lemmas ----
EXTENDS Ballot

\* Found by `spectrace prove --find-lemmas`.
Lemma1 == \A n \in Node : n \in granted => n \in asked
====
